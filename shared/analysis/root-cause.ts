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
// Violations that one node caused with one kind of action have the same root cause. `involvement.ts` finds its fault.

import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import { brokenAssumptionOf } from '../sim/model/results.ts'
import type { Blame, RootCause } from '../sim/model/results.ts'
import type { FactNo, NodeId, SimMs } from '../sim/model/types.ts'
import { VectorClocks } from './causality/vector-clocks.ts'
import { isLate, isWrongMove } from './decisions/decision-quality.ts'
import type { NodeDecision } from './decisions/decision.ts'
import { findExposure, incidentOf } from './involvement.ts'
import type { RoundTrace } from './round-trace.ts'

type Violation = FactOf<'violated'>

const isExcused = (violation: Pick<Violation, 'values'>): boolean => brokenAssumptionOf(violation) !== undefined

/** Returns whether a violation costs a star. Violations of liveness are listed, but do not. */
export const isUnsafe = (violation: Pick<Violation, 'values' | 'severity'>): boolean =>
  violation.severity !== 'liveness' && !isExcused(violation)

/** Orders causes for every list: those that cost a star first, and the earliest of them first. */
export const compareCauses = (a: Pick<RootCause, 'atMs' | 'effect'>, b: Pick<RootCause, 'atMs' | 'effect'>): number =>
  Number(isUnsafe(b.effect)) - Number(isUnsafe(a.effect)) || a.atMs - b.atMs

const SOON_MS = 30_000

/** Returns whether the harm followed the decision so soon that it is unlikely to have other causes too. */
export const harmsSoon = ({ atMs, effect }: Pick<RootCause, 'atMs' | 'effect'>): boolean =>
  effect.atMs - atMs <= SOON_MS

/** The number of violations that are listed under a cause. The replay lists all. */
const CONSEQUENCES_LISTED_MAX = 10

/** A root cause of bounded size: `violations` holds only the first few. */
export interface CauseSummary extends RootCause {
  violationCount: number
}

/** Returns a cause's earliest violation. Its `effect` may be a later one that a client saw. */
export const firstViolationOf = ({ violations, effect }: RootCause): Violation => violations[0] ?? effect

export const summarizeCause = (cause: RootCause): CauseSummary => ({
  ...cause,
  violations: cause.violations.slice(0, CONSEQUENCES_LISTED_MAX),
  violationCount: cause.violations.length,
})

const requestOf = (fact: Fact) => ('request' in fact ? fact.request : null)

const isSentBy = (fact: Fact, move: FactOf<'acted'>): boolean => fact.kind === 'sent' && fact.before.includes(move.n)

type WrongMove = Extract<Blame, { kind: 'wrong-move' }>

interface Traced {
  violation: Violation
  blame: Blame
  /** Computed when first needed. */
  exposure?: Pick<RootCause, 'fault' | 'interference'>
}

/** Finds the root causes of one cluster's violations. */
export class RootCauseFinder {
  readonly #mission: Mission
  readonly #nodes: readonly NodeId[]
  readonly #round: RoundTrace
  readonly #facts: readonly Fact[]
  readonly #clocks: VectorClocks
  readonly #untraced: Violation[] = []
  readonly #groups = new Map<string, Traced[]>()
  #causes: readonly RootCause[] = []

  constructor(mission: Mission, trace: RoundTrace) {
    this.#mission = mission
    this.#round = trace
    this.#nodes = trace.nodes
    this.#facts = trace.facts
    this.#clocks = new VectorClocks([], trace.nodes)
  }

  /** Call with every fact, in order from fact 0, after the trace has received it. */
  onFact(fact: Fact): void {
    this.#clocks.add(fact)
    if (fact.kind === 'violated') this.#untraced.push(fact)
  }

  /**
   * Returns the causes so far, in the order of `compareCauses`. The array is replaced only after a new violation, and
   * only then is `getDecisions` called.
   */
  causes(getDecisions: () => readonly NodeDecision[]): readonly RootCause[] {
    if (this.#untraced.length === 0) return this.#causes
    const decisions = getDecisions().toSorted((a, b) => a.atMs - b.atMs || a.fact - b.fact)
    const { actions } = this.#mission.protocol
    const wrongMoves = decisions
      .filter(decision => isWrongMove(decision) && actions[decision.choice]?.refuses !== true)
      .flatMap(({ fact, mistake }): WrongMove[] => {
        const move = this.#facts[fact]
        if (move?.kind !== 'acted' || mistake === null) return []
        return [{ kind: 'wrong-move', node: move.node, atMs: move.atMs, move, mistake }]
      })
    const lateDecisions = decisions.filter(isLate)
    for (const violation of this.#untraced.splice(0)) {
      const blame = this.#trace(violation, wrongMoves, lateDecisions)
      const key = groupKeyOf(violation, blame)
      const group = this.#groups.get(key) ?? []
      group.push({ violation, blame })
      this.#groups.set(key, group)
    }
    this.#causes = [...this.#groups.values()].flatMap(group => this.#toCause(group)).toSorted(compareCauses)
    return this.#causes
  }

  /** Returns every violation that `causes` has traced so far as a cause of its own, with its decision and fault. */
  occurrences(): RootCause[] {
    return [...this.#groups.values()].flat().flatMap(traced => this.#toCause([traced]))
  }

  #witnessOf({ before, because }: Violation): Fact[] {
    return [...new Set([...because, ...before])].flatMap(n => this.#facts[n] ?? [])
  }

  /** Returns whether `move` is `fact` or happened before it. */
  #precedes(move: FactOf<'acted'>, fact: FactNo): boolean {
    const seat = this.#nodes.indexOf(move.node)
    return move.n <= fact && (this.#clocks.clockOf(fact)[seat] ?? 0) >= (this.#clocks.clockOf(move.n)[seat] ?? Infinity)
  }

  #trace(violation: Violation, wrongMoves: readonly WrongMove[], lateDecisions: readonly NodeDecision[]): Blame {
    if (isExcused(violation)) return { kind: 'assumption' }
    const witness = this.#witnessOf(violation)
    const candidates = wrongMoves
      .filter(({ mistake }) => mistake.severity === 'unsafe' || !isUnsafe(violation))
      .filter(({ move, mistake }) => this.#mission.scoring.couldCause(move, violation, this.#facts, mistake))
      .filter(({ move }) => witness.some(({ n }) => this.#precedes(move, n)))
    const wrongMove =
      candidates.find(({ move }) => witness.some(fact => fact === move || isSentBy(fact, move))) ??
      candidates.find(({ move }) => move.request !== null && witness.some(fact => requestOf(fact) === move.request)) ??
      candidates.findLast(({ node }) => witness.some(fact => fact.node === node)) ??
      candidates.at(-1)
    if (wrongMove !== undefined) return wrongMove
    for (const { node, atMs, fact, mistake } of lateDecisions.toReversed()) {
      const trigger = this.#facts[fact]
      if (node !== violation.values['node'] || atMs > violation.atMs || mistake === null || trigger === undefined)
        continue
      if (this.#mission.scoring.couldDelayCause?.(trigger, violation, this.#facts, mistake) ?? true)
        return { kind: 'late', node, atMs, trigger, mistake }
    }
    return { kind: 'unknown' }
  }

  #toCause(group: readonly Traced[]): RootCause[] {
    const timeOf = ({ blame, violation }: Traced): SimMs => ('atMs' in blame ? blame.atMs : violation.atMs)
    // The chain explains the first decision that cost a star, if there is one.
    const unsafe = group.filter(({ violation }) => isUnsafe(violation))
    const ranked = (unsafe.length > 0 ? unsafe : group).toSorted((a, b) => timeOf(a) - timeOf(b))
    const [first] = ranked
    if (first === undefined) return []
    const atMs = timeOf(first)
    const chosen =
      ranked.find(
        traced => timeOf(traced) === atMs && this.#witnessOf(traced.violation).some(({ kind }) => kind === 'replied'),
      ) ?? first
    const violations = group.map(({ violation }) => violation)
    chosen.exposure ??= this.#findFault(chosen)
    return [{ atMs, decision: chosen.blame, ...chosen.exposure, effect: chosen.violation, violations }]
  }

  #findFault({ blame, violation }: Traced): Pick<RootCause, 'fault' | 'interference'> {
    const exposure = findExposure(this.#mission, this.#round, incidentOf(this.#facts, blame, violation))
    const fault = exposure?.fault?.start ?? null
    const fact = fault === null || fault.type === 'adversary' ? exposure?.disturbances[0]?.fact : undefined
    const isInterference = fact?.kind === 'lost' || fact?.kind === 'held' || fact?.kind === 'caught'
    return isInterference ? { fault, interference: fact } : { fault }
  }
}

function groupKeyOf(violation: Violation, blame: Blame): string {
  if (blame.kind === 'wrong-move') return `${blame.node} ${blame.move.action.kind}`
  if (blame.kind === 'late') return `${blame.node} late`
  return `${brokenAssumptionOf(violation) ?? blame.kind} ${violation.invariant}`
}
