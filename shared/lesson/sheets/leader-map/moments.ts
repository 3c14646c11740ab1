import { blocksLink } from '../../../faults/effects.ts'
import { foldRole } from '../../../missions/election/claims/roles.ts'
import type { Roles } from '../../../missions/election/claims/roles.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { watchLinks } from '../link-watch.ts'
import type { OwnRound } from '../worksheet.ts'
import { ROWS } from './shape.ts'
import type { LeaderMoment, Leadership } from './shape.ts'

/**
 * Finds the first moment of each kind in a round of `election`, and fills any remaining rows with other violated
 * invariants. Returns at most five, in chronological order. A node counts as leader from its first heartbeat until it
 * steps down or crashes.
 */
export function findLeaderMoments({ facts, header }: OwnRound): LeaderMoment[] {
  const ids = header.nodes
  const links = watchLinks(ids)
  const roles: Roles = {}
  const paused = new Set<NodeId>()
  const first = new Map<string, LeaderMoment>()
  const recordFirst = (moment: LeaderMoment): void => {
    const category = moment.kind === 'breached' ? moment.invariant : moment.kind
    if (!first.has(category)) first.set(category, moment)
  }
  const leadershipOf = (node: NodeId): Leadership[] => {
    const term = roles[node]?.leads ?? null
    return term === null ? [] : [{ node, term }]
  }
  let hasLed = false
  for (const fact of facts) {
    const { atMs } = fact
    links.onFact(fact)
    if (fact.kind === 'paused') paused.add(fact.node)
    if (fact.kind === 'resumed' || fact.kind === 'crashed') paused.delete(fact.node)
    if (fact.kind === 'paused' || fact.kind === 'crashed')
      for (const leader of leadershipOf(fact.node)) recordFirst({ kind: fact.kind, atMs, leader })
    if (fact.kind === 'breached') recordFirst({ kind: 'breached', atMs, invariant: fact.claim })
    if (fact.kind === 'expired' && hasLed) {
      const earlier = first.get('expired')
      if (earlier?.kind === 'expired') earlier.times++
      else recordFirst({ kind: 'expired', atMs, times: 1 })
    }
    const change = foldRole(roles, fact)
    if (change?.change !== 'led') continue
    hasLed = true
    const newLeader = { node: change.node, term: change.term }
    for (const other of ids.filter(id => id !== newLeader.node && !paused.has(id)).flatMap(leadershipOf)) {
      const [old, next] = other.term <= newLeader.term ? [other, newLeader] : [newLeader, other]
      recordFirst({
        kind: 'two-leaders',
        atMs,
        old,
        next,
        isPartitioned: links.effects(next.node, old.node).some(blocksLink),
      })
    }
  }
  const moments = [...first.values()]
  const extraViolations = moments.filter(({ kind }) => kind === 'breached').slice(1)
  return [...moments.filter(moment => !extraViolations.includes(moment)), ...extraViolations]
    .slice(0, ROWS)
    .toSorted((a, b) => a.atMs - b.atMs)
}
