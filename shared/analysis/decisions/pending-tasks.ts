import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'
import type { Level, PendingRequest, Self, MissionTypes, NodeEvent, Trigger } from '../../sim/model/types.ts'
import type { Mission, Rule } from '../../sim/model/mission.ts'
import { messageKey, eventsAt } from './events.ts'
import { triggerOf } from '../../sim/model/types.ts'
import { getOrInsert } from '../../util/collections.ts'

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

type RuleEntry = [id: string, rule: Rule<MissionTypes>]

/** A cache of each mission's rules by trigger, because a card looks up every message of the inbox. */
const ruleIndexes = new WeakMap<Mission, Map<Trigger, RuleEntry[]>>()

function rulesOn(mission: Mission, trigger: Trigger): readonly RuleEntry[] {
  const index = getOrInsert(ruleIndexes, mission, () => new Map())
  return getOrInsert(index, trigger, () =>
    Object.entries(mission.protocol.rules).filter(([, { on }]) => on.includes(trigger)),
  )
}

/** Returns the rules that would act on an event but are not automated at this help level, in the mission's order. */
export function pendingRules(mission: Mission, level: Level, self: Self, event: NodeEvent): RuleEntry[] {
  const automated = mission.protocol.levels[level]
  return rulesOn(mission, triggerOf(event)).filter(([id, rule]) => !automated.includes(id) && rule.when(self, event))
}

/** Returns the actions of the pending rules. Rules use randomness only for delays, so a fixed draw is enough. */
export const pendingActions = (
  mission: Mission,
  level: Level,
  self: Self,
  event: NodeEvent,
): MissionTypes['action'][] =>
  pendingRules(mission, level, self, event).flatMap(([, rule]) => rule.act(self, event, ALWAYS_MIN_RNG))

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
