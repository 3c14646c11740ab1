// What the card says between decisions: whom the node waits for, or how the latest silence turned out.

import type { PlayText } from '#text/missions/heartbeat'
import type { IdleStatus } from '../../../sim/model/view/play.ts'
import { isUnheardSinceSuspicion, peerState, silenceMs, suspects, timeoutMsFor } from '../protocol.ts'
import type { Self } from '../state.ts'
import { overduePeers } from './cards.ts'

/** How long the end of a silence is news. */
const NEWS_MS = 20_000

/** Returns the silences that have just ended, the latest first. A later suspicion of any peer supersedes them. */
function endedSilences(self: Self) {
  const suspicionsMs = self.peers.flatMap(peer => peerState(self, peer).suspectedAtMs ?? [])
  const sinceMs = Math.max(self.clockMs - NEWS_MS, ...suspicionsMs)
  return self.peers
    .flatMap(peer => {
      const { longGaps, restartGap, silenceEndedAtMs } = peerState(self, peer)
      const gap = [restartGap, ...longGaps].find(one => one?.endedAtMs === silenceEndedAtMs)
      return gap === undefined ? [] : { ...gap, peer, hasRestarted: gap === restartGap }
    })
    .filter(({ peer, endedAtMs }) => endedAtMs > sinceMs && !isUnheardSinceSuspicion(self, peer))
    .toSorted((a, b) => b.endedAtMs - a.endedAtMs)
}

/** Returns whether all peers' silences have just ended, so close together that they must have overlapped. */
function areAllBack(self: Self): boolean {
  const endsMs = self.peers.map(peer => peerState(self, peer).silenceEndedAtMs ?? -Infinity)
  const lastMs = Math.max(...endsMs)
  return self.clockMs - lastMs < NEWS_MS && lastMs - Math.min(...endsMs) < self.timings.normalGapMs
}

function describeOutcome(self: Self, t: PlayText['idle']): IdleStatus | null {
  if (areAllBack(self)) return t.allBack
  const [latest] = endedSilences(self)
  if (latest === undefined) return null
  const { peer, gapMs, hasRestarted } = latest
  const { facts, note } = hasRestarted ? t.restarted : gapMs <= timeoutMsFor(self, peer) ? t.slow : t.alive
  return { facts: facts({ peer, seconds: Math.ceil(gapMs / 1_000) }), note }
}

/** Returns the status of a node that has no card to answer. */
export function describeIdle(self: Self, { idle: t }: PlayText): IdleStatus {
  if (self.peers.every(peer => silenceMs(self, peer) >= self.timings.normalGapMs)) return t.allSilent
  const [peer] = overduePeers(self)
  if (peer !== undefined) return { ...t.overdue, facts: t.overdue.facts({ peer }) }
  const peers = self.peers.filter(other => suspects(self, other))
  return (
    describeOutcome(self, t) ?? (peers.length === 0 ? t.calm : { ...t.suspects, facts: t.suspects.facts({ peers }) })
  )
}
