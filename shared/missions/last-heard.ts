import type { PeerView } from '../sim/model/view/screen.ts'
import type { ClockMs, NodeId } from '../sim/model/types.ts'

/** When each peer was last heard, by the own clock; without those that never were. */
export interface LastHeard {
  [peer: NodeId]: ClockMs
}

/** After so long without a word nothing is left of what a peer once said of itself. */
const PATIENCE_MS = 60_000
/** After so long a node does not call a peer alive any more. It only says when it heard the peer. */
const ALIVE_MS = 20_000

/** A peer on the screen of a node that suspects nobody: all that it knows is when it last heard of it. */
export const heardView = (heard: LastHeard, peer: NodeId, note: string | null = null): PeerView => ({
  belief: heard[peer] === undefined ? 'silent' : 'alive',
  lastHeardAtMs: heard[peer] ?? null,
  aliveMs: ALIVE_MS,
  suspectAfterMs: PATIENCE_MS,
  fill: 'empty',
  isLeader: false,
  note,
})
