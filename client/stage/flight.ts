import type { Spot, StagePacket } from './scene.ts'

/** Animation durations. They do not affect the simulation. */
export const departShownMs = 900
export const arriveShownMs = 420
/** The fraction of the path at which a departing packet fades out, whatever its fate, and at which a lost one ends. */
export const fadeShare = 0.55
const arriveFromShare = 0.8

const WHOLE = [0, 1] as const

interface Point {
  x: number
  y: number
}
export interface Flight {
  x: number
  y: number
  alpha: number
  angle: number
}

/**
 * Computes a packet's pose at a time, or returns null if it is invisible. It depends only on the time, so it works at
 * any frame rate and backwards. Writes into `out` to avoid allocating in each frame. A lost packet ends at
 * `endFraction`.
 */
export function flightAt(
  packet: StagePacket,
  nowMs: number,
  from: Spot,
  to: Spot,
  reducedMotion: boolean,
  into: Flight,
  endShare = packet.endShare ?? fadeShare,
): Flight | null {
  const share = shareAt(packet, nowMs, reducedMotion, endShare)
  if (share === null) return null
  const dx = to.x - from.x
  const dy = to.y - from.y
  const length = Math.hypot(dx, dy) || 1
  // The path runs from edge to edge, so that packets are not hidden under nodes.
  const start = from.r + 10
  const travel = Math.max(0, length - from.r - to.r - 20)
  const along = start + travel * share
  into.x = from.x + (dx / length) * along
  into.y = from.y + (dy / length) * along
  into.angle = Math.atan2(dy, dx)
  into.alpha = alphaAt(packet, nowMs, share, endShare)
  return into
}

/**
 * Returns the fraction of the path at which a packet reaches a line, or null if the path does not cross it. Used to
 * stop a lost packet at a partition. `halfPx` is half the packet's length, which stays on the near side.
 */
export function shareAtLine(from: Spot, to: Spot, line: readonly [Point, Point], halfPx: number): number | null {
  const [a, b] = line
  const side = (at: Point): number => (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x)
  const here = side(from)
  const there = side(to)
  if (here * there >= 0) return null
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const travel = Math.max(1, length - from.r - to.r - 20)
  return Math.max(0, Math.min(1, ((length * here) / (here - there) - halfPx - from.r - 10) / travel))
}

/** Spacing of packets that are queued on one link. Packets beyond the last slot share it. */
const placePx = 11
const QUEUE_SLOTS_MAX = 6

/** Moves a held packet to its slot in the queue: the first at the end of the path, the others behind it. */
export function queueAt(packet: StagePacket, place: number, flight: Flight): void {
  const back = Math.min(place, QUEUE_SLOTS_MAX) * placePx * (packet.waits === 'far' ? -1 : 1)
  flight.x += Math.cos(flight.angle) * back
  flight.y += Math.sin(flight.angle) * back
}

function shareAt(packet: StagePacket, nowMs: number, reducedMotion: boolean, endShare: number): number | null {
  const { fate, departMs, arriveMs } = packet
  if (packet.waits !== undefined) return nowMs < departMs || nowMs > arriveMs ? null : packet.waits === 'near' ? 0 : 1
  if (fate === 'arrives') {
    const t = (nowMs - arriveMs) / arriveShownMs
    return t < 0 || t > 1 || reducedMotion ? null : arriveFromShare + (1 - arriveFromShare) * t
  }
  const lastsMs = fate === 'fades' ? departShownMs : Math.max(1, arriveMs - departMs)
  const t = (nowMs - departMs) / lastsMs
  if (t < 0 || t > 1) return null
  if (reducedMotion) return Math.min(fadeShare, endShare)
  const [from, to] = packet.part ?? WHOLE
  const share = from + (to - from) * t
  return fate === 'fades' ? t * fadeShare : fate === 'lost' ? Math.min(share, endShare) : share
}

function alphaAt(packet: StagePacket, nowMs: number, share: number, endShare: number): number {
  if (packet.fate === 'fades') return Math.max(0, Math.min(1, (1 - (nowMs - packet.departMs) / departShownMs) * 2))
  if (packet.waits !== undefined)
    return packet.fate === 'lost' ? 1 - (nowMs - packet.departMs) / Math.max(1, packet.arriveMs - packet.departMs) : 1
  if (packet.fate === 'lost' && share >= endShare) {
    const t = (nowMs - packet.departMs) / Math.max(1, packet.arriveMs - packet.departMs)
    return Math.max(0, 1 - (t - endShare) / (1 - endShare))
  }
  return 1
}
