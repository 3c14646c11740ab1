import type { Knowledge } from '#shared/analysis/causality/causal-past.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * The causal past and future of one fact: of every node's life the past is a beginning and the future an end (Lamport,
 * 1978; Mattern's light cones, 1989), so two numbers a node say it all.
 */
export interface Lit {
  fact: FactNo
  /** By seat: the last fact in the past; -1 for none. */
  pastUntil: readonly FactNo[]
  /** By seat: the first fact in the future; Infinity for none. */
  futureFrom: readonly FactNo[]
}

/** The light cones of a fact; the fact itself belongs to both. Cheap: some binary searches a node. */
export function litBy(fact: FactNo, facts: readonly Fact[], nodes: readonly NodeId[], knowledge: Knowledge): Lit {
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
  return { fact, pastUntil, futureFrom: nodes.map(node => knowledge.firstKnew(node, fact) ?? Infinity) }
}

/** Whether a fact at a seat lies in either cone. */
export function isLit(lit: Lit, seat: number, fact: FactNo): boolean {
  return fact <= (lit.pastUntil[seat] ?? -1) || fact >= (lit.futureFrom[seat] ?? Infinity)
}

/**
 * Whether a message carried the past to the fact, or its news on: both ends in one cone. One that never arrived is
 * judged by where it left.
 */
export function isLineLit(lit: Lit, from: number, to: number, sent: FactNo, delivered: FactNo | null): boolean {
  if (lit.fact === sent || lit.fact === delivered) return true
  if (sent >= (lit.futureFrom[from] ?? Infinity)) return true
  return delivered !== null && delivered <= (lit.pastUntil[to] ?? -1) && sent <= (lit.pastUntil[from] ?? -1)
}
