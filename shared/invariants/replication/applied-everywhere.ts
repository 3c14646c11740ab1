import type {
  InvariantCheck,
  ClusterInfo,
  FactHandlers,
  InvariantReporter,
  InvariantCoverage,
} from '../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import type { DeliveryEvent } from '../causality/causal-delivery.ts'
import { combineFactHandlers, createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

interface PendingUpdate {
  operation: string
  node: NodeId
  fact: FactNo
  atMs: SimMs
  appliedAt: NodeId[]
}
interface State {
  /** Ids of the active faults. */
  active: string[]
  /** The latest fact that ended all faults (a heal), and its time. Both are null before the first heal. */
  healed: FactNo | null
  healedMs: SimMs | null
  /** Updates that some node has not applied. `done` holds the names of those that all nodes have applied. */
  pending: JsonMap<PendingUpdate>
  done: JsonMap<true>
  /** Nodes already reported since the last heal. */
  reported: JsonMap<true>
}

const newState = (): State => ({ active: [], healed: null, healedMs: null, pending: {}, done: {}, reported: {} })

/** Reports each node that lacks one of `updates`, naming the earliest that it lacks. */
function reportMissing(
  state: State,
  updates: readonly PendingUpdate[],
  withinMs: number,
  checker: InvariantReporter,
  cluster: ClusterInfo,
): void {
  const { healed, healedMs } = state
  for (const node of cluster.nodes) {
    if (Object.hasOwn(state.reported, node)) continue
    const missing = updates.filter(item => !item.appliedAt.includes(node)).toSorted((a, b) => a.fact - b.fact)[0]
    if (missing === undefined) continue
    state.reported[node] = true
    const predatesHeal = healed !== null && missing.fact < healed
    checker.reportViolation(
      `${node} lacks ${missing.operation} since ${predatesHeal ? healedMs : missing.atMs}`,
      predatesHeal ? [missing.fact, healed] : [missing.fact],
      {
        node,
        operation: missing.operation,
        maker: missing.node,
        madeMs: missing.atMs,
        healedMs: predatesHeal ? healedMs : null,
        withinMs,
      },
    )
  }
}

const createFactHandlers = (updates: Extractor<DeliveryEvent>, withinMs: number): FactHandlers<State> =>
  combineFactHandlers<State>(
    createEventHandlers(updates, (state, event, fact, checker, cluster) => {
      const { operation, node } = event
      if (Object.hasOwn(state.done, operation)) return
      let item = getEntry(state.pending, operation)
      if (item === undefined) {
        if (event.change === 'applied') return
        item = setEntry(state.pending, operation, { operation, node, fact: fact.n, atMs: fact.atMs, appliedAt: [] })
        checker.checkAt(fact.atMs + withinMs, `made ${operation}`)
      }
      if (!item.appliedAt.includes(node)) item.appliedAt.push(node)
      if (item.appliedAt.length < cluster.nodes.length) return
      delete state.pending[operation]
      setEntry(state.done, operation, true)
    }),
    {
      'fault-started'(state, fact) {
        state.active.push(fact.fault)
      },
      'fault-ended'(state, fact, checker) {
        state.active = state.active.filter(item => item !== fact.fault)
        if (state.active.length > 0) return
        state.healed = fact.n
        state.healedMs = fact.atMs
        state.reported = {}
        checker.checkAt(fact.atMs + withinMs, `healed ${fact.n}`)
      },
    },
  )

/** Counts the invariant as exercised once per update, when all nodes have applied it. */
const updateCoverage = (updates: Extractor<DeliveryEvent>, withinMs: number): InvariantCoverage =>
  defineCoverage<State & { wasPending: boolean }>({
    init: () => ({ ...newState(), wasPending: false }),
    folds: combineFactHandlers<State & { wasPending: boolean; exercisedCount: number }>(
      createEventHandlers(updates, (state, { operation }) => {
        state.wasPending = Object.hasOwn(state.pending, operation)
      }),
      createFactHandlers(updates, withinMs),
      createEventHandlers(updates, (state, { operation }) => {
        if (state.wasPending && !Object.hasOwn(state.pending, operation)) state.exercisedCount++
      }),
    ),
    pendingUntilMs: ({ pending, active, healedMs }) =>
      Object.values(pending).map(({ atMs }) =>
        active.length > 0 ? Infinity : Math.max(atMs, healedMs ?? atMs) + withinMs,
      ),
  })

/**
 * Checks a bounded form of eventual delivery (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data
 * types", 2011): every node applies every update within `withinMs` of its creation or, if a fault was active then or
 * later, of the last heal. Nothing is required while a fault is active; when none is, all nodes are running.
 *
 * `updates` is the same extractor as for `causalDelivery`. An applied update stays applied even if the node later loses
 * it; `strongConvergence` checks the state itself. A node is reported at most once between heals, with the earliest
 * update that it lacks. O(1) per fact for a fixed cluster size; a deadline check is linear in the number of pending
 * updates.
 */
export const appliedEverywhere = (updates: Extractor<DeliveryEvent>, withinMs: number): InvariantCheck<State> => ({
  severity: 'liveness',
  init: newState,
  folds: createFactHandlers(updates, withinMs),
  coverage: updateCoverage(updates, withinMs),
  onCheckDue(state, key, checker, cluster) {
    if (state.active.length > 0) return
    const { healed } = state
    // An update created before the last heal is checked at that heal's deadline instead.
    const checkKeyOf = ({ operation, fact }: PendingUpdate): string =>
      healed !== null && fact < healed ? `healed ${healed}` : `made ${operation}`
    const due = Object.values(state.pending).filter(update => checkKeyOf(update) === key)
    reportMissing(state, due, withinMs, checker, cluster)
  },
})
