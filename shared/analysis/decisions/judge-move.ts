// Finds the card that a recorded press answered, and judges the press against it.
// Finds the event against which a mission's `judge` evaluates an action, for actions that no card offers.

import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { MissionTypes, NodeEvent, Self, Level } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import { messageKey } from './events.ts'
import { actionsOf, agreesWith, answersTo, completeAction, isSameMove, situationsOf } from './situations.ts'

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

/** The verdict on a press in one state of the node. */
export interface Verdict {
  self: Self
  /** Null if no card offered the move. */
  situation: Situation | null
  /** What the move was judged against. Undefined if nothing could have prompted it, as with a slider. */
  event: NodeEvent | undefined
  mistake: Mistake | null
}

/** Returns the mistake in one of the `answersTo` a card, or null. */
export const judgeAnswer = (
  mission: Mission,
  self: Self,
  { event }: Situation,
  answer: PartialAction,
): Mistake | null =>
  mission.protocol.judge(self, event, isWait(answer) ? 'nothing' : completeAction(mission, self, answer))

/** Returns whether a card can be answered wrongly. At L0 that includes the values that the student has to enter. */
export const hasWrongOption = (mission: Mission, level: Level, self: Self, situation: Situation): boolean =>
  answersTo(situation).some(answer => {
    const spec = mission.protocol.actions[answer.kind]
    if (spec?.refusal?.(self, completeAction(mission, self, answer))) return false
    return (level === 'L0' && spec?.autofill !== undefined) || judgeAnswer(mission, self, situation, answer) !== null
  })

/** Judges an action against the card that offers it. Of several such cards, the most favourable one applies. */
export function judgeAction(mission: Mission, level: Level, self: Self, action: Action): Verdict {
  const situations = situationsOf(mission, level, self)
  const offering = (matches: typeof isSameMove): Situation[] =>
    situations.filter(({ options }) => actionsOf(options).some(offered => matches(offered, action)))
  const exact = offering(agreesWith)
  const verdicts = (exact.length > 0 ? exact : offering(isSameMove)).map(situation => {
    const { event } = situation
    return { self, situation, event, mistake: mission.protocol.judge(self, event, action) }
  })
  const verdict = verdicts.find(({ mistake }) => mistake === null) ?? verdicts[0]
  if (verdict !== undefined) return verdict
  // A retransmission may have replaced the card's message while the student was pressing the button.
  const answered = self.inbox.find(({ n }) => n === action.message)
  const isAboutDuplicate = ({ event, options }: Situation): boolean =>
    answered !== undefined &&
    event.on === 'message' &&
    messageKey(mission, event.message) === messageKey(mission, answered) &&
    actionsOf(options).some(({ kind }) => kind === action.kind)
  return { self, situation: situations.find(isAboutDuplicate) ?? null, ...judgeUnprompted(mission, self, action) }
}

/** Returns the label of the button for an answer. */
export function labelOf({ protocol }: Mission, { self, situation }: Verdict, answer: PartialAction): string {
  const option = situation?.options.find(one =>
    isWait(answer) ? one.choice === 'wait' : actionsOf([one]).some(offered => agreesWith(offered, answer)),
  )
  return option?.label ?? protocol.actions[answer.kind]?.label(self) ?? ''
}
