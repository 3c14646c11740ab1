import type { Scenario } from '../../sim/model/scenario.ts'
import type { Level, NodeEvent, Self } from '../../sim/model/types.ts'
import { waitingRules } from './pending-rules.ts'

/** What waits for the student at a node. */
export interface Waits {
  /** Messages and customers on which a rule would act. */
  letters: number
  requests: number
  /** The first rule that would act, whose sentence says what could be done; null where nothing waits. */
  rule: string | null
}

/** Alarms that are due on the own clock, as events that a rule may be asked about. */
export const dueAlarms = (scenario: Scenario, self: Self): NodeEvent[] =>
  Object.entries(scenario.alarms(self)).flatMap(([name, dueMs]) =>
    dueMs !== null && dueMs <= self.clockMs ? [{ on: 'alarm', name, dueMs }] : [],
  )

/**
 * What a node waits for its student to do. Only what it would be wrong to let pass: who waits for good reason lets
 * nobody wait.
 */
export function waitsFor(scenario: Scenario, level: Level, self: Self): Waits {
  const waits: Waits = { letters: 0, requests: 0, rule: null }
  const events: NodeEvent[] = [
    ...dueAlarms(scenario, self),
    ...self.inbox.flatMap((letter): NodeEvent[] => (letter.handled ? [] : [{ on: 'message', letter }])),
    ...self.requests.map((request): NodeEvent => ({ on: 'request', request })),
  ]
  for (const event of events) {
    const found = waitingRules(scenario, level, self, event).find(
      ([, rule]) => rule.sort === 'chore' || !scenario.allows(self, event, 'nothing'),
    )
    if (found === undefined) continue
    waits.rule ??= found[0]
    if (event.on === 'message') waits.letters++
    if (event.on === 'request') waits.requests++
  }
  return waits
}
