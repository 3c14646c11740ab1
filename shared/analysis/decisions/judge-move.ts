// Finds the event against which a mission's `judge` evaluates an action, for actions that no card offers.

import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { MissionTypes, NodeEvent, Self } from '../../sim/model/types.ts'

type Action = MissionTypes['action']

/**
 * Returns the events that an unprompted action may respond to: the message or request that it names, or else the latest
 * event for each trigger of its rule.
 */
function candidateEventsFor(mission: Mission, self: Self, action: Action): NodeEvent[] {
  const message = self.inbox.find(({ n }) => n === action.message)
  const request = self.requests.find(({ n }) => n === action.request)
  if (message !== undefined) return [{ on: 'message', message }]
  if (request !== undefined) return [{ on: 'request', request }]
  const timers = mission.protocol.timers(self)
  return (mission.protocol.rules[action.kind]?.on ?? []).flatMap((trigger): NodeEvent[] => {
    const [on, name = ''] = trigger.split(' ')
    if (on === 'timer') {
      const dueMs = timers[name]
      return dueMs === undefined ? [] : [{ on: 'timer', name, dueMs: dueMs ?? self.clockMs }]
    }
    const latest = on === 'message' ? self.inbox.findLast(({ body }) => body.kind === name) : undefined
    return latest === undefined ? [] : [{ on: 'message', message: latest }]
  })
}

/**
 * Judges an action against the event that is most favourable to it. `event` is undefined if nothing could have
 * prompted the action, as when a student sets a parameter.
 */
export function judgeUnprompted(
  mission: Mission,
  self: Self,
  action: Action,
): { event: NodeEvent | undefined; mistake: Mistake | null } {
  const judge = (event?: NodeEvent) => ({
    event,
    mistake: mission.protocol.judge(self, event ?? { on: 'start', restarted: false }, action),
  })
  const verdicts = candidateEventsFor(mission, self, action).map(judge)
  return verdicts.find(({ mistake }) => mistake === null) ?? verdicts[0] ?? judge()
}

/** Returns the warning that precedes an action, or null. `event` is that of the card that offers it, if one does. */
export function warningFor(mission: Mission, self: Self, action: Action, event?: NodeEvent): string | null {
  const mistake =
    event === undefined ? judgeUnprompted(mission, self, action).mistake : mission.protocol.judge(self, event, action)
  return mistake && (mission.view.describeMistake(self.id, mistake).warning ?? null)
}
