// What the card of `crdt` says between decisions.

import type { PlayText } from '#text/missions/crdt'
import type { IdleStatus } from '../../../sim/model/view/play.ts'
import { tagName } from '../or-set.ts'
import { isReadable } from '../protocol.ts'
import { itemsOf, silentPeersOf, stateOf } from '../state.ts'
import type { Self } from '../state.ts'

/** How long the card reports a change of the list. */
const RECENT_MS = 7_000

function latestChangeStatus({ disk, memory, clockMs }: Self, { idle: t, items }: PlayText): IdleStatus | undefined {
  const [latest] = itemsOf(disk)
    .flatMap(item => {
      const change = memory.changes[item]
      return change === undefined || clockMs - change.atMs > RECENT_MS ? [] : [{ item, ...change }]
    })
    .toSorted((a, b) => b.atMs - a.atMs)
  if (latest === undefined) return undefined
  const values = { ...items[latest.item], isPresent: stateOf(disk, latest.item).tags.length > 0 }
  const facts = latest.kind === 'merge' ? t.merge.facts({ ...values, from: latest.from }) : t[latest.kind].facts(values)
  return { facts, note: t[latest.kind].note }
}

/** Reports the first that applies: a client that waits, a recent change of the list, silent peers, or the gossip. */
export function describeIdleStatus(self: Self, t: PlayText): IdleStatus {
  const { read, silent, gossip } = t.idle
  for (const request of self.requests)
    if (request.operation.kind === 'read-own' && !isReadable(self, request))
      return { ...read, facts: read.facts({ tag: tagName(request.operation.tag) }) }
  const peers = silentPeersOf(self).map(({ peer }) => peer)
  return latestChangeStatus(self, t) ?? (peers.length > 0 ? { ...silent, facts: silent.facts({ peers }) } : gossip)
}
