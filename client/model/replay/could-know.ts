import type { Knowledge } from '#shared/analysis/causality/causal-past.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * Whether a node could have known of a fact, and by which way: from the fact to the first at which the node could know;
 * empty where no news came or none was needed. `own`: it happened at the node. `nobody`: it happened outside all nodes.
 * `all`, `part`: of a breach, whether of every fact that shows it, or only of `known`.
 */
export type News = { way: readonly FactNo[] } & (
  | { kind: 'own' | 'came' | 'never' | 'nobody' | 'all' }
  | { kind: 'part'; known: number; of: number }
)

/** What can be said of the news of a fact; null where there is no such fact. */
export function newsOf(
  knowledge: Knowledge,
  facts: readonly Fact[],
  nodes: readonly NodeId[],
  node: NodeId,
  about: FactNo,
): News | null {
  const fact = facts[about]
  if (fact === undefined) return null
  // A breach is the judge's, and happens at no node: who knows of its witness could know of it.
  if (fact.kind === 'breached' && fact.because.length > 0) {
    const all = knowledge.firstKnewAll(node, fact.because)
    if (all !== null) return { kind: 'all', way: knowledge.wayTo(node, all.last) ?? [] }
    return {
      kind: 'part',
      way: [],
      known: fact.because.filter(one => knowledge.firstKnew(node, one) !== null).length,
      of: fact.because.length,
    }
  }
  if (fact.node === node) return { kind: 'own', way: [] }
  const way = knowledge.wayTo(node, about)
  if (way !== null) return { kind: 'came', way }
  return { kind: nodes.every(one => knowledge.firstKnew(one, about) === null) ? 'nobody' : 'never', way: [] }
}
