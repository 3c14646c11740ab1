import { sameJson } from '../../consistency/json.ts'
import type { Invariant } from '../../sim/model/invariant.ts'
import { drawBetween } from '../../sim/engine/random.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { exercisedByEach } from '../common/coverage.ts'
import { shortJson } from '../common/format.ts'

/**
 * A node's merge of a received state (`right`) into its own (`left`). `by` names the merge function that its team
 * chose.
 */
export interface MergeEvent {
  node: NodeId
  by: string
  left: Json
  right: Json
}

/** Merges two states without mutating either. */
export type Merge = (left: Json, right: Json) => Json

/** Maximum number of earlier states sampled for testing associativity. */
const SAMPLE_MAX = 8

interface SampledState {
  state: Json
  fact: FactNo
}
interface State {
  merges: JsonMap<{ count: number; states: SampledState[] }>
}

type Law = 'commutative' | 'idempotent' | 'inflationary' | 'associative'
/** A counterexample to a law: the input states, and the two results that should have been equal. */
interface Counterexample {
  law: Law
  states: readonly Json[]
  results: readonly [Json, Json]
}

/** Tests commutativity, idempotence and inflation on two states. Returns at most one counterexample per law. */
function checkBinaryLaws(merge: Merge, left: Json, right: Json): Counterexample[] {
  const merged = merge(left, right)
  const swapped = merge(right, left)
  const counterexamples: Counterexample[] = sameJson(merged, swapped)
    ? []
    : [{ law: 'commutative', states: [left, right], results: [merged, swapped] }]
  const twice = [left, right, merged].find(one => !sameJson(merge(one, one), one))
  if (twice !== undefined)
    counterexamples.push({ law: 'idempotent', states: [twice], results: [merge(twice, twice), twice] })
  // In a join semilattice, a <= b if and only if merge(a, b) = b.
  const outside = [left, right].find(one => !sameJson(merge(one, merged), merged))
  if (outside !== undefined)
    counterexamples.push({
      law: 'inflationary',
      states: [left, right, outside],
      results: [merged, merge(outside, merged)],
    })
  return counterexamples
}

/**
 * Tests associativity with `third` last and in the middle, which covers every order given commutativity. Returns a
 * counterexample, or null.
 */
function checkAssociativity(merge: Merge, left: Json, right: Json, third: Json): Counterexample | null {
  for (const [a, b, c] of [
    [left, right, third],
    [left, third, right],
  ] as const) {
    const one = merge(merge(a, b), c)
    const other = merge(a, merge(b, c))
    if (!sameJson(one, other)) return { law: 'associative', states: [a, b, c], results: [one, other] }
  }
  return null
}

/** Returns a state as JSON, or null if the law does not involve it or it is too long for a sentence. */
const quoteState = (value: Json | undefined): string | null => (value === undefined ? null : shortJson(value))

/**
 * Checks that a merge function is commutative, idempotent, inflationary and associative. These laws make it the join of
 * a semilattice, so that replicas converge (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data
 * types", 2011).
 *
 * The laws are tested on the states that occur in the run: the first three on the two inputs of each merge, and
 * associativity on those plus a deterministic, uniform sample of up to eight earlier states. Every reported violation
 * is real, but one that needs other combinations of states is missed. Reports each law once per function. Each observed
 * merge costs a bounded number of additional merges of states of similar size.
 */
export const mergeLaws = (
  extractor: Extractor<MergeEvent>,
  merges: { readonly [by: string]: Merge },
): Invariant<State> => ({
  name: 'Merge laws',
  statement: 'Merging is commutative, associative and idempotent, and loses nothing.',
  severity: 'severe',
  concept: 'merge',
  prevention:
    'Merge with a least upper bound: the union of sets, the maximum of each entry, the later of two ordered values.',
  init: () => ({ merges: {} }),
  folds: createEventHandlers(extractor, (state, { node, by, left, right }, fact, checker) => {
    const merge = Object.hasOwn(merges, by) ? merges[by] : undefined
    if (merge === undefined) return
    const violation = ({ law, states, results }: Counterexample, witness: readonly FactNo[]): void =>
      checker.reportViolation(`${by} ${law}`, witness, {
        by,
        law,
        node,
        a: quoteState(states[0]),
        b: quoteState(states[1]),
        c: quoteState(states[2]),
        one: quoteState(results[0]),
        other: quoteState(results[1]),
      })
    for (const one of checkBinaryLaws(merge, left, right)) violation(one, [fact.n])
    const sample = getOrCreate(state.merges, by, () => ({ count: 0, states: [] }))
    for (const third of [left, right]) {
      const counterexample = checkAssociativity(merge, left, right, third)
      if (counterexample !== null) violation(counterexample, [fact.n])
    }
    for (const { state: third, fact: earlier } of sample.states) {
      const counterexample = checkAssociativity(merge, left, right, third)
      if (counterexample !== null) violation(counterexample, [earlier, fact.n])
    }
    // Vitter's Algorithm R ("Random sampling with a reservoir", 1985). The draws depend only on the count.
    const slot =
      sample.count < SAMPLE_MAX ? sample.count : drawBetween(0, 'merge laws', 0, sample.count, 0, sample.count)
    if (slot < SAMPLE_MAX) sample.states[slot] = { state: right, fact: fact.n }
    sample.count++
  }),
  coverage: exercisedByEach(extractor),
  sentence(v) {
    const { by } = v
    const [a, b, c, one, other] = ['a', 'b', 'c', 'one', 'other'].map(name => v[name] ?? 'a long state')
    switch (v['law'] as Law) {
      case 'commutative':
        return `With ${by}, merging ${a} with ${b} gives ${one}, and the other way round it gives ${other}.`
      case 'idempotent':
        return `With ${by}, merging ${a} with itself gives ${one}.`
      case 'inflationary':
        return `With ${by}, merging ${a} with ${b} gives ${one}, but merging ${c} with that gives ${other}.`
      case 'associative':
        return `With ${by}, merging ${a} with ${b} and then with ${c} gives ${one}, but merging ${a} with what ${b} and ${c} give makes ${other}.`
    }
  },
})
