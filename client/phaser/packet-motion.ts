// How long packets are animated, and how they move on a student's board, which cannot know what becomes of them.

import type { StagePacket } from './scene.ts'

/** Animation durations. They do not affect the simulation. */
export const DEPART_ANIMATION_MS = 900
export const ARRIVE_ANIMATION_MS = 420
/** How long after its time of arrival the stage may still show a message, so that its end is seen. */
export const ENDING_MS = 700
/** The fraction of the path at which an outgoing packet has faded out, whether or not it is delivered. */
const FADE_FRACTION = 0.55
const ARRIVE_START_FRACTION = 0.8

/** Returns how much of its path a packet on a board has covered, and its opacity. Null if it is invisible. */
export function progressOnBoard(
  { fate, departMs, arriveMs }: StagePacket,
  nowMs: number,
  isReducedMotion: boolean,
): { fraction: number; alpha: number } | null {
  const t = fate === 'arrives' ? (nowMs - arriveMs) / ARRIVE_ANIMATION_MS : (nowMs - departMs) / DEPART_ANIMATION_MS
  if (t < 0 || t > 1) return null
  if (fate === 'arrives')
    return isReducedMotion ? null : { fraction: ARRIVE_START_FRACTION + (1 - ARRIVE_START_FRACTION) * t, alpha: 1 }
  return { fraction: (isReducedMotion ? 1 : t) * FADE_FRACTION, alpha: Math.min(1, (1 - t) * 2) }
}
