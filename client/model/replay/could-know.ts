import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * Whether a node could have known of a fact. `path` is the causal path from the fact to the node, and is empty if there
 * is none or none is needed. `own`: it happened at the node. `came`, `never`: information did or did not reach the
 * node. `nobody`: it reached no node. `all`, `part`: for a violation, the whole witness or only `known` of its facts
 * reached the node.
 */
export type Awareness = { path: readonly FactNo[] } & (
  | { kind: 'own' | 'came' | 'never' | 'nobody' | 'all' }
  | { kind: 'part'; known: number; of: number }
)

/** Determines whether and how `node` could have learned of a fact. Returns null if the fact does not exist. */
export function traceAwareness(
  knowledge: CausalHistory,
  facts: readonly Fact[],
  nodes: readonly NodeId[],
  node: NodeId,
  about: FactNo,
): Awareness | null {
  const fact = facts[about]
  if (fact === undefined) return null
  // A violation happens at no node. A node could know of it once it knows of the whole witness.
  if (fact.kind === 'violated' && fact.because.length > 0) {
    const all = knowledge.firstAwareOfAll(node, fact.because)
    if (all !== null) return { kind: 'all', path: knowledge.causalPathTo(node, all.lastLearned) ?? [] }
    return {
      kind: 'part',
      path: [],
      known: fact.because.filter(item => knowledge.firstAwareAt(node, item) !== null).length,
      of: fact.because.length,
    }
  }
  if (fact.node === node) return { kind: 'own', path: [] }
  const path = knowledge.causalPathTo(node, about)
  if (path !== null) return { kind: 'came', path }
  return { kind: nodes.every(item => knowledge.firstAwareAt(item, about) === null) ? 'nobody' : 'never', path: [] }
}
