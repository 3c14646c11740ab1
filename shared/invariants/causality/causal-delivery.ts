import type { InvariantCheck, FactHandlers, InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { combineFactHandlers, createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate, getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

/**
 * The creation of an operation at its origin node, which also applies it, or its application at another node. Repeated
 * applications are ignored.
 */
export interface DeliveryEvent {
  change: 'made' | 'applied'
  operation: string
  node: NodeId
}

interface LogEntry {
  operation: string
  fact: FactNo
  atMs: SimMs
}
interface Creation {
  node: NodeId
  logLength: number
  fact: FactNo
  atMs: SimMs
}
interface State {
  /** The operations that each node has created or applied, in order. */
  logs: JsonMap<LogEntry[]>
  applied: JsonMap<JsonMap<true>>
  /** For each operation, its origin and the length of the origin's log before it (`logLength`). */
  creations: JsonMap<Creation>
  /** Length of the prefix of each origin's log that a node has applied, by node and then by origin. */
  covered: JsonMap<JsonMap<number>>
}

const newState = (): State => ({ logs: {}, applied: {}, creations: {}, covered: {} })

/**
 * Returns the first operation that precedes `creation` in its origin's log and that `node` has not applied, or null.
 */
function firstUnapplied(state: State, node: NodeId, creation: Creation): LogEntry | null {
  const applied = getOrCreate(state.applied, node, () => ({}))
  const log = state.logs[creation.node] ?? []
  const covered = getOrCreate(state.covered, node, () => ({}))
  let index = getEntry(covered, creation.node) ?? 0
  while (index < creation.logLength && Object.hasOwn(applied, (log[index] as LogEntry).operation)) index++
  covered[creation.node] = index
  return index < creation.logLength ? (log[index] as LogEntry) : null
}

const createFactHandlers = (deliveries: Extractor<DeliveryEvent>): FactHandlers<State> =>
  createEventHandlers<State, DeliveryEvent>(deliveries, (state, event, fact, checker) => {
    const { operation, node } = event
    const log = getOrCreate(state.logs, node, () => [])
    const applied = getOrCreate(state.applied, node, () => ({}))
    const isNew = event.change === 'made' && !Object.hasOwn(state.creations, operation)
    if (isNew) setEntry(state.creations, operation, { node, logLength: log.length, fact: fact.n, atMs: fact.atMs })
    if (Object.hasOwn(applied, operation)) return
    const creation = getEntry(state.creations, operation)
    const missing = creation && firstUnapplied(state, node, creation)
    if (missing)
      checker.reportViolation(`${node} without ${missing.operation}`, [missing.fact, creation.fact, fact.n], {
        node,
        operation,
        atMs: fact.atMs,
        lacks: missing.operation,
        knownMs: missing.atMs,
        maker: creation.node,
        madeMs: creation.atMs,
      })
    setEntry(applied, operation, true)
    log.push({ operation, fact: fact.n, atMs: fact.atMs })
  })

/** `early` lists, for each operation, the nodes where applying it immediately would violate the invariant. */
interface CoverageData extends State {
  early: JsonMap<NodeId[]>
  exercisedCount: number
}

/**
 * Counts the invariant as exercised when a node applies an operation whose causal past it had not fully applied when
 * the operation was created. These are the cases in which applying operations in arrival order can go wrong.
 */
const reorderingCoverage = (deliveries: Extractor<DeliveryEvent>): InvariantCoverage =>
  defineCoverage<Omit<CoverageData, 'exercisedCount'>>({
    init: () => ({ ...newState(), early: {} }),
    folds: combineFactHandlers<CoverageData>(
      createFactHandlers(deliveries),
      createEventHandlers(deliveries, (state, { operation, node }, fact, _checker, cluster) => {
        const creation = getEntry(state.creations, operation)
        if (creation === undefined) return
        const early =
          creation.fact === fact.n
            ? cluster.nodes.filter(other => firstUnapplied(state, other, creation) !== null)
            : (getEntry(state.early, operation) ?? [])
        if (early.includes(node)) state.exercisedCount++
        const remaining = early.filter(other => other !== node)
        setEntry(state.early, operation, remaining)
      }),
    ),
  })

/**
 * Checks causal delivery: no node applies an operation before one in its causal past (Birman, Schiper and Stephenson,
 * "Lightweight causal and atomic group multicast", 1991). An operation's direct predecessors are those that its origin
 * had created or applied by then. Only direct predecessors are checked; the rest of the causal past follows by
 * induction.
 *
 * The predecessors at the origin are a prefix of the origin's log. The length of the applied prefix is stored per pair
 * of nodes and only grows, so for a fixed cluster size the check takes amortized O(1) per fact.
 * An applied operation stays applied, even after a crash. Only the first operation that a node lacks from an origin's
 * log is reported, and only once; the next can be reported after the node has applied it.
 */
export const causalDelivery = (deliveries: Extractor<DeliveryEvent>): InvariantCheck<State> => ({
  severity: 'severe',
  init: newState,
  folds: createFactHandlers(deliveries),
  coverage: reorderingCoverage(deliveries),
})
