import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'
import type { Level, PendingRequest, Self, MissionTypes } from '../../sim/model/types.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { messageKey, eventsAt } from './events.ts'
import { pendingRules } from './pending-rules.ts'

/** Something on a node's screen that awaits the student. */
export interface PendingTask {
  /** Stable while the task is pending, and the same for a duplicate of its message. */
  key: string
  /** What a correct rule would do. Null for a client request that it would leave waiting. */
  action: MissionTypes['action'] | null
  /** True if there is only one correct action, because the rule's category is not `decision`. */
  isMechanical: boolean
}

/** Returns true if a request offers an action that the help level does not automate. */
const hasManualActionFor = (
  { protocol: { actions, levels } }: Mission,
  level: Level,
  self: Self,
  request: PendingRequest,
): boolean =>
  Object.entries(actions).some(
    ([kind, spec]) => 'request' in spec.fields && !levels[level].includes(kind) && spec.isOffered(self, request),
  )

/**
 * Returns each action that a manual rule would take now, and each request with a manual action. Uses only the node's
 * own state.
 */
export function pendingTasks(mission: Mission, level: Level, self: Self): PendingTask[] {
  const tasks = new Map<string, PendingTask>()
  for (const { n } of self.requests.filter(request => hasManualActionFor(mission, level, self, request)))
    tasks.set(`request ${n}`, { key: `request ${n}`, action: null, isMechanical: false })
  for (const event of eventsAt(mission, self, self.inbox))
    for (const [, rule] of pendingRules(mission, level, self, event))
      for (const action of rule.act(self, event, ALWAYS_MIN_RNG)) {
        const message = self.inbox.find(({ n }) => n === action.message)
        const request = self.requests.find(({ n }) => n === action.request)
        if (mission.protocol.actions[action.kind]?.isOffered(self, message ?? request ?? null) !== true) continue
        const key =
          message !== undefined
            ? `${action.kind} ${messageKey(mission, message)}`
            : request !== undefined
              ? `${action.kind} ${request.n}`
              : JSON.stringify(action)
        tasks.set(key, { key, action, isMechanical: rule.category !== 'decision' })
      }
  return [...tasks.values()]
}
