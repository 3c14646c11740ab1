// Places the messages of a cluster at one time. A message leaves its sender, travels along its track and may be held.
// Then it slips into its receiver, or is crossed out. Everything follows from the time, so it also works backwards.

import { ENDING_MS } from './packet-motion.ts'
import type { Point, StagePacket, StageScene } from './scene.ts'
import { distancePx } from './stroke.ts'
import { PACKET_HALF_WIDTH, trackOf } from './tracks.ts'
import type { Track, TrackSpace } from './tracks.ts'

/** Where on its track a lost message ends, unless that is known. With reduced motion, all messages stand here. */
const MIDWAY = 0.55
/** How long a message takes from the end of its track into its receiver. */
const ARRIVAL_MS = 250
const WHOLE_TRACK = [0, 1] as const

/** A message, or several that touch on one track. */
export interface PlacedPacket extends Point {
  /** The one in front is first, and is the one that is drawn. */
  packets: [StagePacket, ...StagePacket[]]
  state: 'moving' | 'held' | 'arriving' | 'dropped'
  /** The direction of travel, in radians. */
  angle: number
  alpha: number
}

type Progress = Pick<PlacedPacket, 'state' | 'alpha'> & { fraction: number }

/** Returns how far along its track a packet is, or null if it is invisible. */
function progressOf(packet: StagePacket, isBlocked: boolean, nowMs: number, isReducedMotion: boolean): Progress | null {
  const { fate, departMs, arriveMs, heldAt, pathRange: [from, to] = WHOLE_TRACK } = packet
  const overMs = nowMs - arriveMs
  if (nowMs < departMs) return null
  const travelled = from + (to - from) * Math.min(1, (nowMs - departMs) / Math.max(1, arriveMs - departMs))
  // A blocked track ends at the partition, so a message reaches its end in about half the time.
  const onTrack = isBlocked ? Math.min(1, travelled / MIDWAY) : travelled
  const fraction = heldAt === undefined ? onTrack : heldAt === 'near' ? 0 : 1
  if (fate === 'lost') {
    if (overMs > ENDING_MS) return null
    const end = packet.endFraction ?? (isBlocked ? 1 : Math.max(MIDWAY, packet.endFractionMin ?? 0))
    if (heldAt !== undefined || fraction >= end)
      return { state: 'dropped', fraction: heldAt ? fraction : end, alpha: Math.min(1, 2 - (2 * overMs) / ENDING_MS) }
  } else if (overMs > 0) {
    const isArriving = fate === 'delivered' && heldAt !== 'near' && overMs < ARRIVAL_MS && !isBlocked
    return isArriving && !isReducedMotion ? { state: 'arriving', fraction: 1, alpha: 1 - overMs / ARRIVAL_MS } : null
  }
  // The next leg of the same message begins at this instant.
  if (overMs === 0 && fate === 'kept') return null
  if (heldAt !== undefined || from === to) return { state: 'held', fraction, alpha: 1 }
  return { state: 'moving', fraction: isReducedMotion ? MIDWAY : fraction, alpha: 1 }
}

/** Places the visible messages. Those that touch on a track merge if they are in the same state. */
export function placePackets(
  { packets, nowMs }: Pick<StageScene, 'packets' | 'nowMs'>,
  space: TrackSpace,
  isReducedMotion: boolean,
): PlacedPacket[] {
  const visible = packets.flatMap(packet => {
    const track = trackOf(space, packet.from, packet.to)
    const progress = track && progressOf(packet, track.isBlocked, nowMs, isReducedMotion)
    return track && progress ? { packet, track, ...progress } : []
  })
  const placed: PlacedPacket[] = []
  const lastByTrack = new Map<string, PlacedPacket>()
  // The sort is stable, so of two messages in one place the later one is in front, and the last to fade.
  for (const { packet, track, fraction, state, alpha } of visible
    .toReversed()
    .toSorted((a, b) => b.fraction - a.fraction)) {
    const pose = poseOn(track, fraction, state === 'arriving' ? (1 - alpha) * 2 * space.packetPx : 0)
    const key = `${track.id} ${state}`
    const ahead = lastByTrack.get(key)
    if (ahead && distancePx(ahead, pose) < 2 * PACKET_HALF_WIDTH * space.packetPx) {
      ahead.packets.push(packet)
      ahead.alpha = Math.max(ahead.alpha, alpha)
      continue
    }
    const next: PlacedPacket = { ...pose, packets: [packet], state, alpha }
    placed.push(next)
    lastByTrack.set(key, next)
  }
  return placed
}

function poseOn({ start, end }: Track, fraction: number, beyondPx: number): Point & { angle: number } {
  const angle = Math.atan2(end.y - start.y, end.x - start.x)
  return {
    x: start.x + (end.x - start.x) * fraction + Math.cos(angle) * beyondPx,
    y: start.y + (end.y - start.y) * fraction + Math.sin(angle) * beyondPx,
    angle,
  }
}

/** Returns where the message with a key is drawn. */
export const findPacket = (placed: readonly PlacedPacket[], key: string): PlacedPacket | undefined =>
  placed.find(({ packets }) => packets.some(packet => packet.key === key))
