// Link conditions that change from second to second: the state of a Gilbert-Elliott channel, and correlated latency.
// Neither is stored. Each second has its own random draw, and the state at any time is found by scanning back to the
// last draw that determined it. Adding or removing a message therefore affects no other message, and a fork sees the
// same channel.

import type { Channel } from '../model/run.ts'
import { drawHashed } from '../engine/random.ts'
import type { SimMs } from '../model/types.ts'
import type { BurstLoss } from '../model/fault.ts'

/** The time step of a channel. */
const CHANNEL_MS = 1_000
const PPM_SCALE = 1_000_000

/** Returns whether an unsigned 32-bit draw falls below a probability given in ppm. */
export const isBelowPpm = (bits: number, ppm: number): boolean => bits < Math.floor((ppm * 4_294_967_296) / PPM_SCALE)

const secondOf = (channel: Channel, atMs: SimMs): number => Math.floor((atMs - channel.sinceMs) / CHANNEL_MS)
const drawForSecond = (channel: Channel, second: number): number =>
  drawHashed(channel.seed, channel.purpose, channel.link, second)

/**
 * Returns whether the channel is in its bad state at `atMs`. It starts in the good state. One draw per second serves
 * both states. If p + r <= 1, a draw below p forces the bad state, a draw of at least 1 - r forces the good state, and
 * a draw in between changes nothing. If p + r > 1, a draw in the overlap flips the state. The state thus follows from
 * the last draw outside the middle range and the flips since then.
 */
export function isInBadState(channel: Channel, burst: BurstLoss, atMs: SimMs): boolean {
  const stayBadPpm = PPM_SCALE - burst.rPpm
  let isFlipped = false
  // The state during second n follows from the draws of the seconds 1 to n.
  for (let second = secondOf(channel, atMs); second > 0; second--) {
    const bits = drawForSecond(channel, second)
    const [toBad, fromBad] = [isBelowPpm(bits, burst.pPpm), !isBelowPpm(bits, stayBadPpm)]
    if (toBad && fromBad) isFlipped = !isFlipped
    else if (toBad || fromBad) return toBad !== isFlipped
  }
  return isFlipped
}

/**
 * Returns the second whose draw applies at `atMs`. Each second reuses the previous one's draw with probability
 * `correlationPpm`, and otherwise draws afresh (a discrete autoregressive process: Jacobs and Lewis, 1978). With that
 * probability as p, draws k seconds apart have correlation p^k, and each has exactly the latency's distribution.
 */
export function lastRedrawSecond(channel: Channel, correlationPpm: number, atMs: SimMs): number {
  let second = secondOf(channel, atMs)
  while (second > 0 && isBelowPpm(drawForSecond(channel, second), correlationPpm)) second--
  return second
}
