import { LEAST } from '../../sim/engine/dice.ts'
import type { Level, NodeEvent, OpenRequest, Self, Shape } from '../../sim/model/types.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import { dueAlarms } from './waiting.ts'
import { questionOf } from './offers.ts'
import { waitingRules } from './pending-rules.ts'

/** Something that a node's screen asks of its student. */
export interface OpenQuestion {
  /** The same for as long as it is asked, and for a second copy of its letter. */
  key: string
  /** What a good rule would do; null for a customer whom it would let wait. */
  action: Shape['action'] | null
  /** There is only one right key: a chore, or the handling of a message. */
  isHandWork: boolean
}

/** Whether a student can do anything for a customer: one whom the level serves by itself asks nothing. */
const hasKeyFor = ({ actions, levels }: Scenario, level: Level, self: Self, request: OpenRequest): boolean =>
  Object.entries(actions).some(
    ([kind, spec]) => 'request' in spec.fields && !levels[level].includes(kind) && spec.offered(self, request),
  )

/** What is asked now, from the node's own record: each key that a rule would press, and each customer with a key. */
export function openQuestions(scenario: Scenario, level: Level, self: Self): OpenQuestion[] {
  const found = new Map<string, OpenQuestion>()
  const events = [
    ...dueAlarms(scenario, self),
    ...self.inbox.map((letter): NodeEvent => ({ on: 'message', letter })),
    ...self.requests.map((request): NodeEvent => ({ on: 'request', request })),
  ]
  for (const { n } of self.requests.filter(request => hasKeyFor(scenario, level, self, request)))
    found.set(`request ${n}`, { key: `request ${n}`, action: null, isHandWork: false })
  for (const event of events)
    for (const [, rule] of waitingRules(scenario, level, self, event))
      for (const action of rule.act(self, event, LEAST)) {
        const letter = self.inbox.find(({ n }) => n === action.letter)
        const request = self.requests.find(({ n }) => n === action.request)
        if (scenario.actions[action.kind]?.offered(self, letter ?? request ?? null) !== true) continue
        const key =
          letter !== undefined
            ? `${action.kind} ${questionOf(scenario, letter)}`
            : request !== undefined
              ? `${action.kind} ${request.n}`
              : JSON.stringify(action)
        found.set(key, { key, action, isHandWork: rule.sort !== 'judgement' })
      }
  return [...found.values()]
}
