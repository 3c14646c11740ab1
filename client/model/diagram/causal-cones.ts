import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * The causal past and future of a fact. At each node the past is a prefix of its events and the future a suffix
 * (Lamport, 1978; Mattern's light cones, 1989), so two numbers per node describe both.
 */
export interface CausalCones {
  fact: FactNo
  /** By seat: the last fact in the past, or -1. */
  pastUntil: readonly FactNo[]
  /** By seat: the first fact in the future, or Infinity. */
  futureFrom: readonly FactNo[]
}

/** Computes both cones with a few binary searches per node. The fact itself belongs to both. */
export function computeCausalCones(
  fact: FactNo,
  facts: readonly Fact[],
  nodes: readonly NodeId[],
  knowledge: CausalHistory,
): CausalCones {
  const pastUntil = nodes.map(() => -1)
  const addPast = (cause: FactNo): void => {
    const causeFact = facts[cause]
    if (causeFact === undefined) return
    if (causeFact.node === null) {
      for (const earlier of causeFact.before) addPast(earlier)
      return
    }
    for (const [seat, { fact: last }] of knowledge.horizon(causeFact.node, cause).entries())
      pastUntil[seat] = Math.max(pastUntil[seat] ?? -1, last ?? -1)
  }
  addPast(fact)
  return { fact, pastUntil, futureFrom: nodes.map(node => knowledge.firstAwareAt(node, fact) ?? Infinity) }
}

/** Returns whether a fact at a seat lies in either cone. */
export function isInCones(cones: CausalCones, seat: number, fact: FactNo): boolean {
  return fact <= (cones.pastUntil[seat] ?? -1) || fact >= (cones.futureFrom[seat] ?? Infinity)
}

/** Returns whether both ends of a message lie in the same cone. For an undelivered message, only the send counts. */
export function isLineInCones(
  cones: CausalCones,
  from: number,
  to: number,
  sent: FactNo,
  delivered: FactNo | null,
): boolean {
  if (cones.fact === sent || cones.fact === delivered) return true
  if (sent >= (cones.futureFrom[from] ?? Infinity)) return true
  return delivered !== null && delivered <= (cones.pastUntil[to] ?? -1) && sent <= (cones.pastUntil[from] ?? -1)
}
