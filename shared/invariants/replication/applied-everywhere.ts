import type { Invariant, ClusterInfo, FactHandlers, Checker, Coverage } from '../../sim/model/claim.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import type { Delivery } from '../causality/causal-delivery.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryOf, setEntry } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { seconds } from '../common/words.ts'

interface Open {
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
  open: Table<Open>
  done: Table<true>
  /** Nodes already reported since the last heal. */
  late: Table<true>
}

const newState = (): State => ({ active: [], healed: null, healedMs: null, open: {}, done: {}, late: {} })

/** Reports each node that lacks one of `updates`, naming the earliest that it lacks. */
function look(state: State, updates: readonly Open[], withinMs: number, judge: Checker, cluster: ClusterInfo): void {
  const { healed, healedMs } = state
  for (const node of cluster.nodes) {
    if (Object.hasOwn(state.late, node)) continue
    const lacks = updates.filter(one => !one.appliedAt.includes(node)).toSorted((a, b) => a.fact - b.fact)[0]
    if (lacks === undefined) continue
    state.late[node] = true
    const waited = healed !== null && lacks.fact < healed
    judge.reportViolation(
      `${node} lacks ${lacks.operation} since ${waited ? healedMs : lacks.atMs}`,
      waited ? [lacks.fact, healed] : [lacks.fact],
      {
        node,
        operation: lacks.operation,
        maker: lacks.node,
        madeMs: lacks.atMs,
        healedMs: waited ? healedMs : null,
        withinMs,
      },
    )
  }
}

const foldsFor = (updates: Shows<Delivery>, withinMs: number): FactHandlers<State> =>
  joined<State>(
    foldsOf(updates, (state, event, fact, judge, cluster) => {
      const { operation, node } = event
      if (Object.hasOwn(state.done, operation)) return
      let one = entryOf(state.open, operation)
      if (one === undefined) {
        if (event.change === 'applied') return
        one = setEntry(state.open, operation, { operation, node, fact: fact.n, atMs: fact.atMs, appliedAt: [] })
        judge.checkAt(fact.atMs + withinMs, `made ${operation}`)
      }
      if (!(event.change === 'made' && event.held) && !one.appliedAt.includes(node)) one.appliedAt.push(node)
      if (one.appliedAt.length < cluster.nodes.length) return
      delete state.open[operation]
      setEntry(state.done, operation, true)
    }),
    {
      'fault-started'(state, fact) {
        state.active.push(fact.fault)
      },
      'fault-ended'(state, fact, judge) {
        state.active = state.active.filter(one => one !== fact.fault)
        if (state.active.length > 0) return
        state.healed = fact.n
        state.healedMs = fact.atMs
        state.late = {}
        judge.checkAt(fact.atMs + withinMs, `healed ${fact.n}`)
      },
    },
  )

/** Counts the invariant as exercised once per update, when all nodes have applied it. */
const updatesTry = (updates: Shows<Delivery>, withinMs: number): Coverage =>
  trials<State & { wasOpen: boolean }>({
    init: () => ({ ...newState(), wasOpen: false }),
    folds: joined<State & { wasOpen: boolean; exercisedCount: number }>(
      foldsOf(updates, (state, { operation }) => {
        state.wasOpen = Object.hasOwn(state.open, operation)
      }),
      foldsFor(updates, withinMs),
      foldsOf(updates, (state, { operation }) => {
        if (state.wasOpen && !Object.hasOwn(state.open, operation)) state.exercisedCount++
      }),
    ),
    pendingUntilMs: ({ open, active, healedMs }) =>
      Object.values(open).map(({ atMs }) =>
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
export const appliedEverywhere = (
  updates: Shows<Delivery>,
  withinMs: number,
  own: TextOverrides = {},
): Invariant<State> => ({
  statement: `Every node applies every update within ${seconds(withinMs)}, or within that time of the last heal.`,
  severity: 'liveness',
  concept: 'convergence',
  prevention:
    'Send an update again until each node has acknowledged it, or compare notes with the others from time to time.',
  ...own,
  init: newState,
  folds: foldsFor(updates, withinMs),
  coverage: updatesTry(updates, withinMs),
  onCheckDue(state, key, judge, cluster) {
    if (state.active.length > 0) return
    const { healed } = state
    if (key === `healed ${healed}`) {
      look(
        state,
        Object.values(state.open).filter(one => healed !== null && one.fact < healed),
        withinMs,
        judge,
        cluster,
      )
      return
    }
    const made = key.startsWith('made ') ? entryOf(state.open, key.slice('made '.length)) : undefined
    // An update created before the last heal is checked at that heal's deadline instead.
    if (made !== undefined && (healed === null || made.fact > healed)) look(state, [made], withinMs, judge, cluster)
  },
  sentence: v =>
    `${v['maker']} made "${v['operation']}" at ${seconds(v['madeMs'])}${v['healedMs'] === null ? '' : `, and all was healed at ${seconds(v['healedMs'])}`}; ${seconds(v['withinMs'])} later ${v['node']} had not applied it.`,
})
