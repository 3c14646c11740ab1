import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import type { Prefill } from './shape.ts'

/**
 * Ranks how bad a fact is, with 0 for harmless. A severe violation outranks a client timeout, which outranks other
 * violations. Anything that involves the student's node outranks everything that does not.
 */
function severityRank(fact: Fact, { facts, node }: OwnRound): number {
  const ownBonus = 10
  if (fact.kind === 'expired') return fact.node === null ? 0 : 2 + (fact.node === node ? ownBonus : 0)
  if (fact.kind !== 'breached') return 0
  const involvesOwnNode = fact.node === node || fact.because.some(n => facts[n]?.node === node)
  return (fact.severity === 'severe' ? 3 : 1) + (involvesOwnNode ? ownBonus : 0)
}

/** Returns the node's state just before a fact, and how long ago it last heard from each peer. */
function nodeKnowledgeAt({ header, facts, node }: OwnRound, moment: Fact): Pick<Prefill, 'nodeState' | 'lastHeard'> {
  const lastHeardAtMs = new Map<NodeId, SimMs>()
  let nodeState: Prefill['nodeState'] = 'running'
  for (const fact of facts.slice(0, moment.n)) {
    if (fact.node !== node) continue
    if (fact.kind === 'delivered') lastHeardAtMs.set(fact.from, fact.atMs)
    else if (fact.kind === 'crashed' || fact.kind === 'paused') nodeState = fact.kind
    else if (fact.kind === 'restarted' || fact.kind === 'resumed') nodeState = 'running'
  }
  const lastHeard = header.nodes
    .filter(peer => peer !== node)
    .map(peer => {
      const atMs = lastHeardAtMs.get(peer)
      return { peer, agoMs: atMs === undefined ? null : moment.atMs - atMs }
    })
  return { nodeState, lastHeard }
}

/**
 * Selects the student's worst moment, the earliest in a tie. Returns null if there was no violation or client timeout.
 */
export function prefillFromRound(round: OwnRound): Prefill | null {
  let worst: { fact: Fact; cost: number } | null = null
  for (const fact of round.facts) {
    const cost = severityRank(fact, round)
    if (cost > (worst?.cost ?? 0)) worst = { fact, cost }
  }
  if (worst === null) return null
  const { fact } = worst
  const { header, node } = round
  const incident: Prefill['incident'] =
    fact.kind === 'breached'
      ? { kind: 'breach', mission: header.scenario, invariant: fact.claim }
      : { kind: 'left', at: fact.node ?? node }
  return { atMs: fact.atMs, incident, node, ...nodeKnowledgeAt(round, fact) }
}
