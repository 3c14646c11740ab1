import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import type { Given } from './shape.ts'

/**
 * Ranks how bad a fact is, with 0 for harmless. A severe violation outranks a client timeout, which outranks other
 * violations. Anything that involves the student's node outranks everything that does not.
 */
function costOf(fact: Fact, { facts, node }: OwnRound): number {
  const own = 10
  if (fact.kind === 'expired') return fact.node === null ? 0 : 2 + (fact.node === node ? own : 0)
  if (fact.kind !== 'breached') return 0
  const isOwn = fact.node === node || fact.because.some(n => facts[n]?.node === node)
  return (fact.severity === 'severe' ? 3 : 1) + (isOwn ? own : 0)
}

/** Returns the node's state just before a fact, and how long ago it last heard from each peer. */
function knownAt({ header, facts, node }: OwnRound, moment: Fact): Pick<Given, 'was' | 'heard'> {
  const heardAtMs = new Map<NodeId, SimMs>()
  let was: Given['was'] = 'running'
  for (const fact of facts.slice(0, moment.n)) {
    if (fact.node !== node) continue
    if (fact.kind === 'delivered') heardAtMs.set(fact.from, fact.atMs)
    else if (fact.kind === 'crashed' || fact.kind === 'paused') was = fact.kind
    else if (fact.kind === 'restarted' || fact.kind === 'resumed') was = 'running'
  }
  const heard = header.nodes
    .filter(peer => peer !== node)
    .map(peer => {
      const atMs = heardAtMs.get(peer)
      return { peer, agoMs: atMs === undefined ? null : moment.atMs - atMs }
    })
  return { was, heard }
}

/**
 * Selects the student's worst moment, the earliest in a tie. Returns null if there was no violation or client timeout.
 */
export function givenOf(round: OwnRound): Given | null {
  let worst: { fact: Fact; cost: number } | null = null
  for (const fact of round.facts) {
    const cost = costOf(fact, round)
    if (cost > (worst?.cost ?? 0)) worst = { fact, cost }
  }
  if (worst === null) return null
  const { fact } = worst
  const { header, node } = round
  const what: Given['what'] =
    fact.kind === 'breached'
      ? { kind: 'breach', mission: header.scenario, invariant: fact.claim }
      : { kind: 'left', at: fact.node ?? node }
  return { atMs: fact.atMs, what, node, ...knownAt(round, fact) }
}
