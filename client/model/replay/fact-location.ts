import type { Fact } from '#shared/sim/model/facts.ts'
import type { FaultPreview } from '../../stage/scene.ts'

/** Returns the nodes and links to highlight for a fact. */
export function locateFact(fact: Fact): FaultPreview {
  switch (fact.kind) {
    case 'sent':
      return { nodes: [fact.node], links: [[fact.node, fact.to]] }
    case 'delivered':
      return { nodes: [fact.node], links: [[fact.from, fact.node]] }
    case 'lost':
    case 'held':
    case 'released':
    case 'caught':
      return { nodes: [], links: [[fact.from, fact.to]] }
    case 'asked':
    case 'unreachable':
      return { nodes: [fact.to], links: [] }
    case 'fault-started':
    case 'fault-toggled':
      return { nodes: fact.nodes, links: fact.links }
    default:
      return { nodes: fact.node === null ? [] : [fact.node], links: [] }
  }
}
