import { closes } from '../../../faults/effects.ts'
import { foldRole } from '../../../missions/election/claims/roles.ts'
import type { Roles } from '../../../missions/election/claims/roles.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { watchLinks } from '../link-watch.ts'
import type { OwnRound } from '../worksheet.ts'
import { ROWS } from './shape.ts'
import type { Moment, Reign } from './shape.ts'

/**
 * Finds the first moment of each kind in a round of `election`, and fills any remaining rows with other violated
 * invariants. Returns at most five, in chronological order. A node counts as leader from its first heartbeat until it
 * steps down or crashes.
 */
export function leaderMoments({ facts, header }: OwnRound): Moment[] {
  const ids = header.nodes
  const links = watchLinks(ids)
  const roles: Roles = {}
  const paused = new Set<NodeId>()
  const first = new Map<string, Moment>()
  const note = (moment: Moment): void => {
    const sort = moment.kind === 'breached' ? moment.invariant : moment.kind
    if (!first.has(sort)) first.set(sort, moment)
  }
  const reignOf = (node: NodeId): Reign[] => {
    const term = roles[node]?.leads ?? null
    return term === null ? [] : [{ node, term }]
  }
  let hasLed = false
  for (const fact of facts) {
    const { atMs } = fact
    links.take(fact)
    if (fact.kind === 'paused') paused.add(fact.node)
    if (fact.kind === 'resumed' || fact.kind === 'crashed') paused.delete(fact.node)
    if (fact.kind === 'paused' || fact.kind === 'crashed')
      for (const leader of reignOf(fact.node)) note({ kind: fact.kind, atMs, leader })
    if (fact.kind === 'breached') note({ kind: 'breached', atMs, invariant: fact.claim })
    if (fact.kind === 'expired' && hasLed) {
      const earlier = first.get('expired')
      if (earlier?.kind === 'expired') earlier.times++
      else note({ kind: 'expired', atMs, times: 1 })
    }
    const change = foldRole(roles, fact)
    if (change?.change !== 'led') continue
    hasLed = true
    const begun = { node: change.node, term: change.term }
    for (const other of ids.filter(id => id !== begun.node && !paused.has(id)).flatMap(reignOf)) {
      const [old, next] = other.term <= begun.term ? [other, begun] : [begun, other]
      note({ kind: 'two-leaders', atMs, old, next, isCut: links.effects(next.node, old.node).some(closes) })
    }
  }
  const moments = [...first.values()]
  const further = moments.filter(({ kind }) => kind === 'breached').slice(1)
  return [...moments.filter(moment => !further.includes(moment)), ...further]
    .slice(0, ROWS)
    .toSorted((a, b) => a.atMs - b.atMs)
}
