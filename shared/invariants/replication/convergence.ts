import { hashOf } from '../../consistency/json.ts'
import { mixValue } from '../../sim/engine/digest.ts'
import { finalizeHash, hashText } from '../../sim/engine/hash.ts'
import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, Json, NodeId, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

/**
 * A replica's state and the names of all updates that it reflects, in any order. `state` must contain only the part on
 * which replicas should agree.
 */
export interface ReplicaSnapshot {
  node: NodeId
  updates: readonly string[]
  state: Json
}

interface FirstReplica {
  node: NodeId
  fact: FactNo
  atMs: SimMs
  state: string
  text: string | null
}
interface State {
  firstBySet: JsonMap<FirstReplica>
}

/**
 * Two hashes of an update's name. `set` numbers the `keyOf` call that last counted the name, so that a duplicate within
 * one set of updates is skipped.
 */
interface NameHashes {
  hash1: number
  hash2: number
  set: number
}
/** Cache of hashes, because the same names recur with every write. It is bounded and never affects a result. */
const hashCache = new Map<string, NameHashes>()
const HASH_CACHE_MAX = 4_096
let setCounter = 0

/** Returns an order-independent key for a set of updates: its size and two sums of the names' hashes. */
function keyOf(updates: readonly string[]): string {
  const set = ++setCounter
  let size = 0
  let hash1 = 0
  let hash2 = 0
  if (hashCache.size + updates.length > HASH_CACHE_MAX) hashCache.clear()
  for (const name of updates) {
    let hashes = hashCache.get(name)
    if (hashes === undefined) hashCache.set(name, (hashes = { hash1: hashText(name), hash2: hashOf(name), set: 0 }))
    // A duplicate update counts once.
    if (hashes.set === set) continue
    hashes.set = set
    size++
    hash1 = (hash1 + hashes.hash1) | 0
    hash2 = (hash2 + hashes.hash2) | 0
  }
  return `${size} ${hash1} ${hash2}`
}

const digestOf = (state: Json): string => `${finalizeHash(mixValue(0, state))} ${hashOf(state)}`

/** Maximum length of a state that a violation quotes, in characters. */
const STATE_CHARS_MAX = 60

/** Returns a state as JSON, or null if that is too long to quote. */
function shortJson(state: Json): string | null {
  const text = JSON.stringify(state)
  return text.length <= STATE_CHARS_MAX ? text : null
}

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
export const strongConvergence = (replicas: Extractor<ReplicaSnapshot>): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ firstBySet: {} }),
  folds: createEventHandlers(replicas, (state, { node, updates, state: replicaState }, fact, checker) => {
    const digest = digestOf(replicaState)
    const first = (state.firstBySet[keyOf(updates)] ??= {
      node,
      fact: fact.n,
      atMs: fact.atMs,
      state: digest,
      text: shortJson(replicaState),
    })
    if (first.state === digest) return
    checker.reportViolation(`${first.node}, ${node}`, [first.fact, fact.n], {
      first: first.node,
      firstMs: first.atMs,
      firstState: first.text,
      second: node,
      secondMs: fact.atMs,
      secondState: shortJson(replicaState),
      updates: [...new Set(updates)].toSorted(),
    })
  }),
  // Exercised when a node has a set of updates that was seen before, at any node. Counts once per set and node.
  coverage: defineCoverage<{ firstBySet: JsonMap<NodeId[]> }>({
    init: () => ({ firstBySet: {} }),
    folds: createEventHandlers(replicas, (state, { node, updates }) => {
      const key = keyOf(updates)
      const isFirst = !Object.hasOwn(state.firstBySet, key)
      const nodes = getOrCreate(state.firstBySet, key, () => [])
      if (isFirst || nodes.includes(node)) return
      nodes.push(node)
      state.exercisedCount++
    }),
  }),
})
