import type { NodePosition, Point, StagePacket } from './scene.ts'

/** Animation durations. They do not affect the simulation. */
export const DEPART_ANIMATION_MS = 900
export const ARRIVE_ANIMATION_MS = 420
/**
 * The fraction of the path at which an outgoing packet has faded out in a student's view, whether or not it is
 * delivered. Also the default point at which a lost packet ends.
 */
export const FADE_FRACTION = 0.55
const ARRIVE_START_FRACTION = 0.8

const FULL_PATH = [0, 1] as const

/** The space that the largest packet and a node's ring need beside the node. Small nodes have smaller packets. */
const NODE_GAP_PX_MAX = 26

/**
 * Returns the distance from a node's centre at which the path of a link begins or ends, so that a packet there covers
 * no node. At least half of the space between the nodes is left for the packet to move in.
 */
const pathInsetOf = ({ r }: NodePosition, linkPx: number): number =>
  r + Math.max(0, Math.min(r, NODE_GAP_PX_MAX, (linkPx - 2 * r) / 4))

export interface PacketPose extends Point {
  alpha: number
  angle: number
}

/**
 * Computes a packet's pose at a time, or returns null if it is invisible. It depends only on the time, so it works at
 * any frame rate and backwards. Writes into `out` to avoid allocating in each frame. A lost packet ends at
 * `endFraction`.
 */
export function packetPoseAt(
  packet: StagePacket,
  nowMs: number,
  from: NodePosition,
  to: NodePosition,
  reducedMotion: boolean,
  out: PacketPose,
  endFraction = endFractionOf(packet),
): PacketPose | null {
  const fraction = fractionAt(packet, nowMs, reducedMotion, endFraction)
  if (fraction === null) return null
  const dx = to.x - from.x
  const dy = to.y - from.y
  const length = Math.hypot(dx, dy) || 1
  const start = pathInsetOf(from, length)
  const travel = Math.max(0, length - start - pathInsetOf(to, length))
  const along = start + travel * fraction
  out.x = from.x + (dx / length) * along
  out.y = from.y + (dy / length) * along
  out.angle = Math.atan2(dy, dx)
  out.alpha = alphaAt(packet, nowMs, fraction, endFraction)
  return out
}

/**
 * Returns the fraction of the path at which a packet reaches a line, or null if the path does not cross it. Used to
 * stop a lost packet at a partition. `halfPx` is half the packet's length, which stays on the near side.
 */
export function fractionAtLine(
  from: NodePosition,
  to: NodePosition,
  line: readonly [Point, Point],
  halfPx: number,
): number | null {
  const [a, b] = line
  const side = (point: Point): number => (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)
  const fromSide = side(from)
  const toSide = side(to)
  if (fromSide * toSide >= 0) return null
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const start = pathInsetOf(from, length)
  const travel = Math.max(1, length - start - pathInsetOf(to, length))
  return Math.max(0, Math.min(1, ((length * fromSide) / (fromSide - toSide) - halfPx - start) / travel))
}

/** Spacing of packets that are queued on one link. Packets beyond the last slot share it. */
const QUEUE_SPACING_PX = 11
const QUEUE_SLOTS_MAX = 6

/** Moves a held packet to its slot in the queue: the first at the end of the path, the others behind it. */
export function offsetInQueue(packet: StagePacket, queueIndex: number, pose: PacketPose): void {
  const offsetPx = Math.min(queueIndex, QUEUE_SLOTS_MAX) * QUEUE_SPACING_PX * (packet.heldAt === 'far' ? -1 : 1)
  pose.x += Math.cos(pose.angle) * offsetPx
  pose.y += Math.sin(pose.angle) * offsetPx
}

/** Returns where on its path a lost packet ends. `atPartition` is where it meets the partition that drops it. */
export const endFractionOf = (packet: StagePacket, atPartition?: number): number =>
  Math.max(atPartition ?? packet.endFraction ?? FADE_FRACTION, packet.endFractionMin ?? 0)

/** Returns how much of its path a packet has covered, or null if it is invisible. */
export function fractionAt(
  packet: StagePacket,
  nowMs: number,
  reducedMotion: boolean,
  endFraction: number,
): number | null {
  const { fate, departMs, arriveMs } = packet
  if (packet.heldAt !== undefined) return nowMs < departMs || nowMs > arriveMs ? null : packet.heldAt === 'near' ? 0 : 1
  if (fate === 'arrives') {
    const t = (nowMs - arriveMs) / ARRIVE_ANIMATION_MS
    return t < 0 || t > 1 || reducedMotion ? null : ARRIVE_START_FRACTION + (1 - ARRIVE_START_FRACTION) * t
  }
  const durationMs = fate === 'fades' ? DEPART_ANIMATION_MS : Math.max(1, arriveMs - departMs)
  const t = (nowMs - departMs) / durationMs
  if (t < 0 || t > 1) return null
  if (reducedMotion) return Math.min(FADE_FRACTION, endFraction)
  const [from, to] = packet.pathRange ?? FULL_PATH
  const fraction = from + (to - from) * t
  return fate === 'fades' ? t * FADE_FRACTION : fate === 'lost' ? Math.min(fraction, endFraction) : fraction
}

/** Returns the opacity of a packet that has covered `fraction` of its path. */
export function alphaAt(packet: StagePacket, nowMs: number, fraction: number, endFraction: number): number {
  if (packet.fate === 'fades')
    return Math.max(0, Math.min(1, (1 - (nowMs - packet.departMs) / DEPART_ANIMATION_MS) * 2))
  if (packet.heldAt !== undefined)
    return packet.fate === 'lost' ? 1 - (nowMs - packet.departMs) / Math.max(1, packet.arriveMs - packet.departMs) : 1
  if (packet.fate === 'lost' && fraction >= endFraction) {
    const t = (nowMs - packet.departMs) / Math.max(1, packet.arriveMs - packet.departMs)
    return Math.max(0, 1 - (t - endFraction) / (1 - endFraction))
  }
  return 1
}
