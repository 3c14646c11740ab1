import type { Invariant, FactHandlers, Coverage } from '../../sim/model/claim.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt, entryOf, setEntry } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { seconds } from '../common/words.ts'

/**
 * The creation of an operation at its origin node, or its application at a node. Repeated applications are ignored.
 *
 * - `after`: causal dependencies that the origin may not know, such as an operation whose reply the client has seen.
 *   Names of operations that were never created are ignored.
 * - `held`: true if the origin has not applied the operation yet either.
 */
export type Delivery =
  | { change: 'made'; operation: string; node: NodeId; after: readonly string[]; held: boolean }
  | { change: 'applied'; operation: string; node: NodeId }

interface Known {
  operation: string
  fact: FactNo
  atMs: SimMs
}
interface Made {
  node: NodeId
  knew: number
  after: readonly string[]
  fact: FactNo
  atMs: SimMs
}
interface State {
  /** The operations that each node has created or applied, in order. */
  logs: Table<Known[]>
  applied: Table<Table<true>>
  /** For each operation, its origin and the length of the origin's log before it (`logLength`). */
  made: Table<Made>
  /** Length of the prefix of each origin's log that a node has applied, by node and then by origin. */
  covered: Table<Table<number>>
}

const newState = (): State => ({ logs: {}, applied: {}, made: {}, covered: {} })

/**
 * Returns the first operation that precedes `creation` in its origin's log and that `node` has not applied, or null.
 */
function firstLacking(state: State, node: NodeId, applied: Table<true>, made: Made): Known | null {
  const log = state.logs[made.node] ?? []
  const covered = entryAt(state.covered, node, () => ({}))
  let at = entryOf(covered, made.node) ?? 0
  while (at < made.knew && Object.hasOwn(applied, (log[at] as Known).operation)) at++
  covered[made.node] = at
  return at < made.knew ? (log[at] as Known) : null
}

const foldsFor = (deliveries: Shows<Delivery>): FactHandlers<State> =>
  foldsOf<State, Delivery>(deliveries, (state, event, fact, judge) => {
    const { operation, node } = event
    const log = entryAt(state.logs, node, () => [])
    const applied = entryAt(state.applied, node, () => ({}))
    const isNew = event.change === 'made' && !Object.hasOwn(state.made, operation)
    if (isNew)
      setEntry(state.made, operation, { node, knew: log.length, after: event.after, fact: fact.n, atMs: fact.atMs })
    const made = entryOf(state.made, operation)
    const applies = !(event.change === 'made' && event.held) && !Object.hasOwn(applied, operation)
    if (applies) {
      if (made !== undefined) {
        const lacks = (one: { fact: FactNo; atMs: SimMs }, name: string): void =>
          judge.reportViolation(
            `${node} without ${name}`,
            made.fact === fact.n ? [one.fact, fact.n] : [one.fact, made.fact, fact.n],
            {
              node,
              operation,
              atMs: fact.atMs,
              lacks: name,
              knownMs: one.atMs,
              maker: made.node,
              madeMs: made.atMs,
            },
          )
        const first = firstLacking(state, node, applied, made)
        if (first !== null) lacks(first, first.operation)
        for (const name of made.after) {
          const cause = entryOf(state.made, name)
          if (cause !== undefined && cause.fact < made.fact && !Object.hasOwn(applied, name)) lacks(cause, name)
        }
      }
      setEntry(applied, operation, true)
    }
    if (isNew || applies) log.push({ operation, fact: fact.n, atMs: fact.atMs })
  })

/** `early` lists, for each operation, the nodes where applying it immediately would violate the invariant. */
interface Risks extends State {
  early: Table<NodeId[]>
  exercisedCount: number
}

/**
 * Counts the invariant as exercised when a node applies an operation whose causal past it had not fully applied when
 * the operation was created. These are the cases in which applying operations in arrival order can go wrong.
 */
const overtakenTry = (deliveries: Shows<Delivery>): Coverage => {
  const lacks = (state: Risks, node: NodeId, made: Made): boolean => {
    const applied = entryAt(state.applied, node, () => ({}))
    return (
      firstLacking(state, node, applied, made) !== null ||
      made.after.some(name => Object.hasOwn(state.made, name) && !Object.hasOwn(applied, name))
    )
  }
  return trials<Omit<Risks, 'exercisedCount'>>({
    init: () => ({ ...newState(), early: {} }),
    folds: joined<Risks>(
      foldsFor(deliveries),
      foldsOf(deliveries, (state, event, fact, _judge, cluster) => {
        const { operation, node } = event
        const made = entryOf(state.made, operation)
        if (made === undefined) return
        if (made.fact === fact.n) {
          const others = cluster.nodes.filter(one => one !== node || (event.change === 'made' && event.held))
          setEntry(
            state.early,
            operation,
            others.filter(one => lacks(state, one, made)),
          )
          // The origin applies the operation immediately. That counts if it has explicit or unmet dependencies.
          if (others.length < cluster.nodes.length && (made.after.length > 0 || lacks(state, node, made)))
            state.exercisedCount++
          return
        }
        const early = entryOf(state.early, operation) ?? []
        if (!early.includes(node) || (event.change === 'made' && event.held)) return
        state.exercisedCount++
        setEntry(
          state.early,
          operation,
          early.filter(one => one !== node),
        )
      }),
    ),
  })
}

/**
 * Checks causal delivery: no node applies an operation before one in its causal past (Birman, Schiper and Stephenson,
 * "Lightweight causal and atomic group multicast", 1991). An operation's direct predecessors are those that its origin
 * had created or applied by then, and those in `after`. Only direct predecessors are checked; the rest of the causal
 * past follows by induction.
 *
 * The predecessors at the origin are a prefix of the origin's log. The length of the applied prefix is stored per pair
 * of nodes and only grows, so for a fixed cluster size the check takes amortized O(1) per fact and per name in `after`.
 * An applied operation stays applied, even after a crash. Only the first operation that a node lacks from an origin's
 * log is reported, and only once; the next can be reported after the node has applied it.
 */
export const causalDelivery = (deliveries: Shows<Delivery>, own: TextOverrides = {}): Invariant<State> => ({
  statement: 'No operation is applied at a node before one in its causal past.',
  severity: 'severe',
  concept: 'causal order',
  prevention: 'Hold an operation back until everything that its maker knew has been applied here.',
  ...own,
  init: newState,
  folds: foldsFor(deliveries),
  coverage: overtakenTry(deliveries),
  sentence: v =>
    `"${v['lacks']}" (${seconds(v['knownMs'])}) came before ${v['maker']} made "${v['operation']}" (${seconds(v['madeMs'])}), and ${v['node']} applied "${v['operation']}" at ${seconds(v['atMs'])} without having applied "${v['lacks']}".`,
})
