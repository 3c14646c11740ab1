import { hashOf } from '../../consistency/json.ts'
import type { Invariant } from '../../sim/model/claim.ts'
import { mixValue } from '../../sim/engine/digest.ts'
import { finalizeHash, hashText } from '../../sim/engine/hash.ts'
import type { FactNo, Json, NodeId, SimMs } from '../../sim/model/types.ts'
import { foldsOf } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { briefly, few, seconds } from '../common/words.ts'

/**
 * A replica's state and the names of all updates that it reflects, in any order. `state` must contain only the part on
 * which replicas should agree.
 */
export interface Replica {
  node: NodeId
  updates: readonly string[]
  state: Json
}

interface Seen {
  node: NodeId
  fact: FactNo
  atMs: SimMs
  state: string
  text: string | null
}
interface State {
  seen: Table<Seen>
}

/** Two hashes of an update's name, and the number of the set in which it was last counted. */
interface Named {
  one: number
  other: number
  set: number
}
/** Cache of hashes, because the same names recur with every write. It is bounded and never affects a result. */
const known = new Map<string, Named>()
const KNOWN_MAX = 4_096
let sets = 0

/** Returns an order-independent key for a set of updates: its size and two sums of the names' hashes. */
function keyOf(updates: readonly string[]): string {
  const set = ++sets
  let size = 0
  let one = 0
  let other = 0
  if (known.size + updates.length > KNOWN_MAX) known.clear()
  for (const name of updates) {
    let named = known.get(name)
    if (named === undefined) known.set(name, (named = { one: hashText(name), other: hashOf(name), set: 0 }))
    // A duplicate update counts once.
    if (named.set === set) continue
    named.set = set
    size++
    one = (one + named.one) | 0
    other = (other + named.other) | 0
  }
  return `${size} ${one} ${other}`
}

const digestOf = (state: Json): string => `${finalizeHash(mixValue(0, state))} ${hashOf(state)}`

/**
 * Checks strong convergence: replicas that have applied the same updates, in any order, have the same state (Shapiro,
 * Preguiça, Baquero and Zawirski, "Conflict-free replicated data types", 2011). This includes one replica at two
 * different times, so a duplicate update must not count twice.
 *
 * Each replica is compared only with the first one that had the same set of updates, which is sufficient because
 * equality is transitive. Sets and states are compared by 64-bit hashes, so a wrong verdict requires a collision (about
 * one in 2^64 pairs). Reports one violation per pair of nodes. Time is linear in the size of the fact; stores one entry
 * per set.
 */
export const strongConvergence = (replicas: Shows<Replica>, own: TextOverrides = {}): Invariant<State> => ({
  statement: 'Nodes into which the same updates went have the same state.',
  severity: 'severe',
  concept: 'convergence',
  prevention: 'Merge so that neither the order of the updates, nor how often each arrives, makes a difference.',
  ...own,
  init: () => ({ seen: {} }),
  folds: foldsOf(replicas, (state, { node, updates, state: theirs }, fact, judge) => {
    const digest = digestOf(theirs)
    const first = (state.seen[keyOf(updates)] ??= {
      node,
      fact: fact.n,
      atMs: fact.atMs,
      state: digest,
      text: briefly(theirs),
    })
    if (first.state === digest) return
    judge.reportViolation(`${first.node}, ${node}`, [first.fact, fact.n], {
      first: first.node,
      firstMs: first.atMs,
      firstState: first.text,
      second: node,
      secondMs: fact.atMs,
      secondState: briefly(theirs),
      updates: few([...new Set(updates)].toSorted()),
    })
  }),
  // Exercised when a node has a set of updates that was seen before, at any node. Counts once per set and node.
  coverage: trials<{ seen: Table<NodeId[]> }>({
    init: () => ({ seen: {} }),
    folds: foldsOf(replicas, (state, { node, updates }) => {
      const key = keyOf(updates)
      const isFirst = !Object.hasOwn(state.seen, key)
      const again = entryAt(state.seen, key, () => [])
      if (isFirst || again.includes(node)) return
      again.push(node)
      state.exercisedCount++
    }),
  }),
  sentence(v) {
    const states =
      v['firstState'] === null || v['secondState'] === null
        ? 'but not the same state'
        : `but the states ${v['firstState']} and ${v['secondState']}`
    const who =
      v['first'] === v['second']
        ? `${v['first']} at ${seconds(v['firstMs'])} and again at ${seconds(v['secondMs'])}`
        : `${v['first']} at ${seconds(v['firstMs'])} and ${v['second']} at ${seconds(v['secondMs'])}`
    return `${who} had the same updates (${v['updates'] === '' ? 'none' : v['updates']}), ${states}.`
  },
})
