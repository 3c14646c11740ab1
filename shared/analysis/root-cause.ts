// Traces each violation to the decision that caused it. The node that shows a symptom is often not the one that erred,
// and one wrong move can lead to dozens of violations.
//
// The candidates are the wrong moves in the causal past of the violation's witness (Lamport, 1978), except refusals,
// which cannot make anything unsafe, and those that the mission's `couldCause` rules out. Only an unsafe mistake can
// violate safety. The cause is the first of these that exists:
//   1. the first candidate that is in the witness or sent one of its messages, or else the first about a request in it;
//   2. the latest candidate at a node of the witness;
//   3. the latest candidate;
//   4. the latest late decision of the node that the violation names, unless `couldDelayCause` rules it out.
// Violations that one node caused with one kind of action have the same root cause.

import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import { brokenAssumptionOf } from '../sim/model/results.ts'
import type { Mistake } from '../sim/model/mistake.ts'
import type { FactNo, NodeId } from '../sim/model/types.ts'
import { VectorClocks } from './causality/vector-clocks.ts'
import { isLate, isWrongMove } from './decisions/decision-quality.ts'
import type { NodeDecision } from './decisions/decision.ts'
import type { RoundTrace } from './round-trace.ts'

type Violation = FactOf<'violated'>

const isExcused = (violation: Pick<Violation, 'values'>): boolean => brokenAssumptionOf(violation) !== undefined

/** Returns whether a violation counts against safety. Violations of liveness are listed, but do not. */
export const isUnsafe = (violation: Pick<Violation, 'values' | 'severity'>): boolean =>
  violation.severity !== 'liveness' && !isExcused(violation)

/** Returns the first violation of safety, or else the first of any kind. */
export const firstUnsafeOrAny = <V extends Pick<Violation, 'values' | 'severity'>>(
  violations: readonly V[],
): V | undefined => violations.find(isUnsafe) ?? violations[0]

const SUSPECTS_MAX = 40

const requestOf = (fact: Fact) => ('request' in fact ? fact.request : null)

const isSentBy = (fact: Fact, move: FactOf<'acted'>): boolean => fact.kind === 'sent' && fact.before.includes(move.n)

interface WrongMove {
  blamed: NodeDecision
  move: FactOf<'acted'>
  mistake: Mistake
}

/** A violation, and what it is attributed to. */
export interface TracedViolation {
  effect: Violation
  /** A wrong move or a late decision. Null if none was found, or if a fault broke an assumption of the algorithm. */
  blamed: NodeDecision | null
  /** The latest wrong moves that could have caused it. */
  suspects: readonly FactNo[]
}

/** Violations that the result counts as one cause. Screens explain them as incidents. */
export interface RootCause {
  /** The decision that is blamed for the first of them, if any. */
  blamed: NodeDecision | null
  /** All violations with this cause, in order. */
  violations: readonly Violation[]
}

/** Finds the root causes of one cluster's violations. */
export class RootCauseFinder {
  readonly #mission: Mission
  readonly #nodes: readonly NodeId[]
  readonly #facts: readonly Fact[]
  readonly #clocks: VectorClocks
  readonly #untraced: Violation[] = []
  readonly #causes = new Map<string, { blamed: NodeDecision | null; violations: Violation[] }>()
  readonly #traced: TracedViolation[] = []

  constructor(mission: Mission, trace: RoundTrace) {
    this.#mission = mission
    this.#nodes = trace.nodes
    this.#facts = trace.facts
    this.#clocks = new VectorClocks([], trace.nodes)
  }

  /** Call with every fact, in order from fact 0, after the trace has received it. */
  onFact(fact: Fact): void {
    this.#clocks.add(fact)
    if (fact.kind === 'violated') this.#untraced.push(fact)
  }

  /** Returns the causes so far, by their first violation. `getDecisions` is called only after a new violation. */
  causes(getDecisions: () => readonly NodeDecision[]): readonly RootCause[] {
    if (this.#untraced.length === 0) return [...this.#causes.values()]
    const decisions = getDecisions().toSorted((a, b) => a.atMs - b.atMs || a.fact - b.fact)
    const { actions } = this.#mission.protocol
    const wrongMoves = decisions
      .filter(decision => isWrongMove(decision) && actions[decision.choice]?.refuses !== true)
      .flatMap((blamed): WrongMove[] => {
        const { fact, mistake } = blamed
        const move = this.#facts[fact]
        if (move?.kind !== 'acted' || mistake === null) return []
        return [{ blamed, move, mistake }]
      })
    const lateDecisions = decisions.filter(isLate)
    for (const violation of this.#untraced.splice(0)) {
      const traced = { effect: violation, ...this.#trace(violation, wrongMoves, lateDecisions) }
      const key = groupKeyOf(traced)
      const cause = this.#causes.get(key) ?? { blamed: traced.blamed, violations: [] }
      cause.violations.push(violation)
      this.#traced.push(traced)
      this.#causes.set(key, cause)
    }
    return [...this.#causes.values()]
  }

  /** Returns every violation that `causes` has traced so far, in order. */
  occurrences(): readonly TracedViolation[] {
    return this.#traced
  }

  #witnessOf({ before, because }: Violation): Fact[] {
    return [...new Set([...because, ...before])].flatMap(n => this.#facts[n] ?? [])
  }

  /** Returns whether `move` is `fact` or happened before it. */
  #precedes(move: FactOf<'acted'>, fact: FactNo): boolean {
    const seat = this.#nodes.indexOf(move.node)
    return move.n <= fact && (this.#clocks.clockOf(fact)[seat] ?? 0) >= (this.#clocks.clockOf(move.n)[seat] ?? Infinity)
  }

  #trace(
    violation: Violation,
    wrongMoves: readonly WrongMove[],
    lateDecisions: readonly NodeDecision[],
  ): Omit<TracedViolation, 'effect'> {
    if (isExcused(violation)) return { blamed: null, suspects: [] }
    const witness = this.#witnessOf(violation)
    const latest = witness.reduce((max, { n }) => Math.max(max, n), -1)
    const candidates = wrongMoves
      .filter(({ mistake }) => mistake.severity === 'unsafe' || !isUnsafe(violation))
      .filter(({ move }) => move.n <= latest)
      .filter(({ move, mistake }) => this.#mission.scoring.couldCause(move, violation, this.#facts, mistake))
      .filter(({ move }) => witness.some(({ n }) => this.#precedes(move, n)))
    const wrongMove =
      candidates.find(({ move }) => witness.some(fact => fact === move || isSentBy(fact, move))) ??
      candidates.find(({ move }) => move.request !== null && witness.some(fact => requestOf(fact) === move.request)) ??
      candidates.findLast(({ move }) => witness.some(fact => fact.node === move.node)) ??
      candidates.at(-1)
    const suspects = candidates.slice(-SUSPECTS_MAX).map(({ move }) => move.n)
    if (wrongMove !== undefined) return { blamed: wrongMove.blamed, suspects }
    for (const blamed of lateDecisions.toReversed()) {
      const { node, atMs, fact, mistake } = blamed
      const trigger = this.#facts[fact]
      if (node !== violation.values['node'] || atMs > violation.atMs || mistake === null || trigger === undefined)
        continue
      if (this.#mission.scoring.couldDelayCause?.(trigger, violation, this.#facts, mistake) ?? true)
        return { blamed, suspects }
    }
    return { blamed: null, suspects }
  }
}

function groupKeyOf({ effect, blamed }: TracedViolation): string {
  if (blamed === null) return `${brokenAssumptionOf(effect) ?? 'unknown'} ${effect.invariant}`
  return `${blamed.node} ${isLate(blamed) ? 'late' : blamed.choice}`
}
