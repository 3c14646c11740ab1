// The geometry that the parts of the board share: one row for each peer, and a time axis that ends at "now".

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { nodeRadius } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { needsSecondOpinion } from '../quorum.ts'
import type { Self } from '../state.ts'

/** What really kept a peer silent, or might have. Only the coach and the debrief show it. */
export type Cause = keyof PlayText['causes']

export interface StripOptions extends PictureContext {
  /** The peer that the picture is about. */
  focus: NodeId | null
  causes?: { readonly [peer: NodeId]: Cause }
  /** Set if the causes are known to hold only now. They then mark the nodes, and no silence is labelled or hatched. */
  isInstant?: boolean
  /** Replaces the label on the silence of `focus`. It is omitted if it would cover a heartbeat. */
  focusLabel?: string | undefined
}

const WIDE = { left: 72, now: 1_040, top: 100, pitchMax: 88, ownY: 46, clientPx: 32, labelPx: 18, nameWidth: 124 }
const COMPACT = { left: 6, now: 250, top: 62, pitchMax: 52, ownY: 20, clientPx: 19, labelPx: 13, nameWidth: 44 }
/** The width of the column that says who suspects each peer. */
const OPINIONS_WIDTH = { wide: 190, compact: 58 }
/** The time that a strip spans, as a multiple of the longest adaptive timeout. */
const SPAN_IN_TIMEOUTS = 2

/** Returns the geometry of strips that end at or above `bottomMax`. */
export function layoutOf(self: Self, { size, names }: PictureContext, bottomMax: number) {
  const base = size.isCompact ? COMPACT : WIDE
  const nameWidth = self.peers.some(peer => names[peer] !== undefined) ? base.nameWidth : 0
  const opinionsWidth = needsSecondOpinion(self) ? OPINIONS_WIDTH[size.isCompact ? 'compact' : 'wide'] : 0
  // The strips give up the room that the opinions take and, in the wide size, that of the players' names.
  const now = base.now - opinionsWidth - (size.isCompact ? 0 : nameWidth)
  const nodeX = now + (size.isCompact ? 22 : 48)
  const ownX = nodeX + (size.isCompact ? 34 : 0)
  const pitch = Math.min(base.pitchMax, (bottomMax - base.top) / self.peers.length)
  const top = (base.top + bottomMax - pitch * self.peers.length) / 2
  const spanMs = SPAN_IN_TIMEOUTS * self.timings.adaptiveTimeoutMaxMs
  const pxPerMs = (now - base.left) / spanMs
  return {
    ...base,
    top,
    bottom: top + pitch * self.peers.length,
    pitch,
    stripHeight: Math.round(pitch * 0.78),
    now,
    nodeX,
    ownX,
    /** Returns the x at which a node's clients begin. */
    clientsXOf: (node: NodeId): number =>
      nodeX + nodeRadius(size) + base.clientPx / 2.2 + (node === self.id ? base.nameWidth : nameWidth),
    /** Where the clients end and the opinions begin. */
    opinionsX: size.width - opinionsWidth,
    spanMs,
    pxPerMs,
    /** Returns the x of the instant that lies `ageMs` in the past. */
    xOf: (ageMs: number): number => now - Math.min(ageMs, spanMs) * pxPerMs,
    yOf: (peer: NodeId): number => top + pitch * (self.peers.indexOf(peer) + 0.5),
  }
}

export type Layout = ReturnType<typeof layoutOf>
