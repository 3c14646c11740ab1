import { MIN_RNG } from '../../sim/engine/dice.ts'
import type { Level, NodeEvent, PendingRequest, Self, MissionTypes } from '../../sim/model/types.ts'
import type { Mission } from '../../sim/model/scenario.ts'
import { dueTimers } from './waiting.ts'
import { questionOf } from './offers.ts'
import { waitingRules } from './pending-rules.ts'

/** Something on a node's screen that awaits the student. */
export interface OpenQuestion {
  /** Stable while the task is pending, and the same for a duplicate of its message. */
  key: string
  /** What a correct rule would do. Null for a client request that it would leave waiting. */
  action: MissionTypes['action'] | null
  /** True if there is only one correct action, as for a routine or message handling. */
  isHandWork: boolean
}

/** Returns true if a request offers an action that the help level does not automate. */
const hasKeyFor = ({ actions, levels }: Mission, level: Level, self: Self, request: PendingRequest): boolean =>
  Object.entries(actions).some(
    ([kind, spec]) => 'request' in spec.fields && !levels[level].includes(kind) && spec.isOffered(self, request),
  )

/**
 * Returns each action that a manual rule would take now, and each request with a manual action. Uses only the node's
 * own state.
 */
export function openQuestions(mission: Mission, level: Level, self: Self): OpenQuestion[] {
  const found = new Map<string, OpenQuestion>()
  const events = [
    ...dueTimers(mission, self),
    ...self.inbox.map((message): NodeEvent => ({ on: 'message', letter: message })),
    ...self.requests.map((request): NodeEvent => ({ on: 'request', request })),
  ]
  for (const { n } of self.requests.filter(request => hasKeyFor(mission, level, self, request)))
    found.set(`request ${n}`, { key: `request ${n}`, action: null, isHandWork: false })
  for (const event of events)
    for (const [, rule] of waitingRules(mission, level, self, event))
      for (const action of rule.act(self, event, MIN_RNG)) {
        const message = self.inbox.find(({ n }) => n === action.letter)
        const request = self.requests.find(({ n }) => n === action.request)
        if (mission.actions[action.kind]?.isOffered(self, message ?? request ?? null) !== true) continue
        const key =
          message !== undefined
            ? `${action.kind} ${questionOf(mission, message)}`
            : request !== undefined
              ? `${action.kind} ${request.n}`
              : JSON.stringify(action)
        found.set(key, { key, action, isHandWork: rule.sort !== 'judgement' })
      }
  return [...found.values()]
}
