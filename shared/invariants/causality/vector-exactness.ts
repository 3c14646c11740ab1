import type { Invariant } from '../../sim/model/claim.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { foldsOf } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt, entryOf, setEntry } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { seconds } from '../common/words.ts'

/** Like `LamportEvent`, but with a vector timestamp: one entry per node, in cluster order. Missing entries are 0. */
export interface VectorStamped {
  name: string
  node: NodeId
  after: readonly string[]
  vector: readonly number[]
}

/**
 * A recorded event. `past` is its true vector timestamp (Fidge, Mattern): the number of events of each node in its
 * causal past, including the event itself.
 */
interface Mark {
  name: string
  fact: FactNo
  atMs: SimMs
  vector: readonly number[]
  past: number[]
}
interface State {
  /** The events of each node, in order. */
  logs: Table<Mark[]>
  /** The position in `logs` of the first event with each name. */
  named: Table<{ node: NodeId; at: number }>
}

/** Returns whether `a` < `b` in vector order: no entry is greater, and at least one is less. */
function vectorBelow(a: readonly number[], b: readonly number[]): boolean {
  let below = false
  for (let at = 0; at < a.length || at < b.length; at++) {
    const left = a[at] ?? 0
    const right = b[at] ?? 0
    if (left > right) return false
    if (left < right) below = true
  }
  return below
}

const formatVector = (vector: readonly number[]): string => `[${vector.join(', ')}]`

/**
 * Checks that vector clocks characterize causality: V(e) < V(f) if and only if e happened before f (Fidge, "Timestamps
 * in message-passing systems", 1988; Mattern, "Virtual time and global states", 1989). Only the order is checked, not
 * the values, so a node that increments by two is also correct.
 *
 * The checker maintains the true vectors to know each event's causal past. For each new event f, it requires:
 * 1. V(e) < V(f) for each direct predecessor e.
 * 2. Not V(e) < V(f), where e is another node's first event outside f's past.
 * 3. Not V(f) < V(e), where e is the last event of a node that has events outside f's past.
 *
 * These checks find a violating pair, if one exists, no later than its second event. By (1) and transitivity, all
 * events in f's past are less than f, and each node's vectors increase. So if any event outside f's past is less than
 * f, the first such event of its node is too; and if f is less than any event, it is less than that node's last. A
 * violation of (3) reports the earliest concurrent event that f is less than, because the later ones inherit its error.
 *
 * Time per fact depends only on the square of the cluster size and on the event's edges, plus a scan of one node's
 * events for a violation. Stores two vectors per event.
 */
export const vectorExactness = (events: Shows<VectorStamped>, own: TextOverrides = {}): Invariant<State> => ({
  statement: 'One vector is below another exactly when its event happened before the other.',
  severity: 'severe',
  concept: 'vector clocks',
  prevention:
    'Raise your own entry at every event, and of each other entry take the maximum of what you have and what you are told.',
  ...own,
  init: () => ({ logs: {}, named: {} }),
  folds: foldsOf(events, (state, { name, node, after, vector }, fact, judge, cluster) => {
    const seat = cluster.nodes.indexOf(node)
    if (seat < 0) return
    const log = entryAt(state.logs, node, () => [])
    const mark: Mark = { name, fact: fact.n, atMs: fact.atMs, vector, past: cluster.nodes.map(() => 0) }
    const violation = (
      first: Mark,
      firstNode: NodeId,
      happened: 'before' | 'apart',
      below: 'first' | 'second' | 'neither',
    ): void =>
      judge.reportViolation(`${first.name}, ${name}`, [first.fact, mark.fact], {
        first: first.name,
        firstNode,
        firstMs: first.atMs,
        firstVector: formatVector(first.vector),
        second: name,
        secondNode: node,
        secondMs: mark.atMs,
        secondVector: formatVector(vector),
        happened,
        below,
      })
    const follow = (cause: Mark, causeNode: NodeId): void => {
      cause.past.forEach((count, at) => {
        mark.past[at] = Math.max(mark.past[at] as number, count)
      })
      if (!vectorBelow(cause.vector, vector)) violation(cause, causeNode, 'before', 'neither')
    }
    const previous = log[log.length - 1]
    if (previous !== undefined) follow(previous, node)
    for (const one of after) {
      const place = entryOf(state.named, one)
      const cause = place === undefined ? undefined : state.logs[place.node]?.[place.at]
      if (place !== undefined && cause !== undefined) follow(cause, place.node)
    }
    mark.past[seat] = log.length + 1
    cluster.nodes.forEach((other, at) => {
      const theirs = other === node ? [] : (entryOf(state.logs, other) ?? [])
      const first = theirs[mark.past[at] as number]
      const last = theirs[theirs.length - 1]
      if (first === undefined || last === undefined) return
      if (vectorBelow(first.vector, vector)) violation(first, other, 'apart', 'first')
      if (vectorBelow(vector, last.vector))
        violation(
          theirs.find((one, place) => place >= (mark.past[at] as number) && vectorBelow(vector, one.vector)) ?? last,
          other,
          'apart',
          'second',
        )
    })
    if (!Object.hasOwn(state.named, name)) setEntry(state.named, name, { node, at: log.length })
    log.push(mark)
  }),
  // Exercised by every event after the first, because there is then a pair to compare.
  coverage: trials<{ first: boolean }>({
    init: () => ({ first: true }),
    folds: foldsOf(events, state => {
      if (!state.first) state.exercisedCount++
      state.first = false
    }),
  }),
  sentence(v) {
    const first = `"${v['first']}" at ${v['firstNode']} (${seconds(v['firstMs'])})`
    const second = `"${v['second']}" at ${v['secondNode']} (${seconds(v['secondMs'])})`
    if (v['happened'] === 'before')
      return `${first} happened before ${second}, yet its vector ${v['firstVector']} is not below ${v['secondVector']}.`
    const [low, high] = v['below'] === 'first' ? ['first', 'second'] : ['second', 'first']
    return `Neither of ${first} and ${second} happened before the other, yet the vector of the ${low}, ${v[`${low}Vector`]}, is below that of the ${high}, ${v[`${high}Vector`]}.`
  },
})
