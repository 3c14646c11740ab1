import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { OwnRound } from '../worksheet.ts'
import type { Given } from './shape.ts'

/**
 * How much a fact cost, as a rank; 0 for nothing. A severe breach weighs more than a customer who left, and that more
 * than any other breach. Whatever the student's node had a part in comes before all that it had none in.
 */
function costOf(fact: Fact, { facts, node }: OwnRound): number {
  const own = 10
  if (fact.kind === 'expired') return fact.node === null ? 0 : 2 + (fact.node === node ? own : 0)
  if (fact.kind !== 'breached') return 0
  const isOwn = fact.node === node || fact.because.some(n => facts[n]?.node === node)
  return (fact.severity === 'severe' ? 3 : 1) + (isOwn ? own : 0)
}

/** How a node was just before a fact, and how long ago it had heard from each peer. */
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

/** The student's most expensive moment, of equals the first; null where no promise broke and no customer left. */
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
      ? { kind: 'breach', mission: header.scenario, claim: fact.claim }
      : { kind: 'left', at: fact.node ?? node }
  return { atMs: fact.atMs, what, node, ...knownAt(round, fact) }
}
