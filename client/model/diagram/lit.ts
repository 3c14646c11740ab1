import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * The causal past and future of a fact. At each node the past is a prefix of its events and the future a suffix
 * (Lamport, 1978; Mattern's light cones, 1989), so two numbers per node describe both.
 */
export interface Lit {
  fact: FactNo
  /** By seat: the last fact in the past, or -1. */
  pastUntil: readonly FactNo[]
  /** By seat: the first fact in the future, or Infinity. */
  futureFrom: readonly FactNo[]
}

/** Computes both cones with a few binary searches per node. The fact itself belongs to both. */
export function litBy(fact: FactNo, facts: readonly Fact[], nodes: readonly NodeId[], knowledge: CausalHistory): Lit {
  const pastUntil = nodes.map(() => -1)
  const take = (cause: FactNo): void => {
    const one = facts[cause]
    if (one === undefined) return
    if (one.node === null) {
      for (const earlier of one.before) take(earlier)
      return
    }
    for (const [seat, { fact: last }] of knowledge.horizon(one.node, cause).entries())
      pastUntil[seat] = Math.max(pastUntil[seat] ?? -1, last ?? -1)
  }
  take(fact)
  return { fact, pastUntil, futureFrom: nodes.map(node => knowledge.firstAwareAt(node, fact) ?? Infinity) }
}

/** Returns whether a fact at a seat lies in either cone. */
export function isLit(lit: Lit, seat: number, fact: FactNo): boolean {
  return fact <= (lit.pastUntil[seat] ?? -1) || fact >= (lit.futureFrom[seat] ?? Infinity)
}

/** Returns whether both ends of a message lie in the same cone. For an undelivered message, only the send counts. */
export function isLineLit(lit: Lit, from: number, to: number, sent: FactNo, delivered: FactNo | null): boolean {
  if (lit.fact === sent || lit.fact === delivered) return true
  if (sent >= (lit.futureFrom[from] ?? Infinity)) return true
  return delivered !== null && delivered <= (lit.pastUntil[to] ?? -1) && sent <= (lit.pastUntil[from] ?? -1)
}
