import type { Mission } from '../../sim/model/mission.ts'
import type { Level, Self } from '../../sim/model/types.ts'
import { eventsAt } from './events.ts'
import { pendingRules } from './pending-rules.ts'

/** The work that awaits the student at a node. */
export interface Backlog {
  /** The numbers of messages and client requests on which a rule would act. */
  messages: number
  requests: number
  /** The first rule that would act, whose description serves as a hint. Null if nothing is pending. */
  rule: string | null
}

/**
 * Returns a node's backlog. An event counts only if a rule of the `routine` category would act on it, or if ignoring it
 * would be wrong. A student who is right to wait is therefore not reported as idle.
 */
export function backlogOf(mission: Mission, level: Level, self: Self): Backlog {
  const backlog: Backlog = { messages: 0, requests: 0, rule: null }
  const unhandled = self.inbox.filter(({ handled }) => !handled)
  for (const event of eventsAt(mission, self, unhandled)) {
    const match = pendingRules(mission, level, self, event).find(
      ([, rule]) => rule.category === 'routine' || mission.protocol.judge(self, event, 'nothing') !== null,
    )
    if (match === undefined) continue
    backlog.rule ??= match[0]
    if (event.on === 'message') backlog.messages++
    if (event.on === 'request') backlog.requests++
  }
  return backlog
}
