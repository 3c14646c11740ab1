// Counter-based random numbers. A draw depends only on (seed, purpose, key, n), so removing one event leaves all other
// draws unchanged. The generator is Threefry-2x32 with 20 rounds (Salmon, Moraes, Dror and Shaw, "Parallel random
// numbers: as easy as 1, 2, 3", 2011). It uses only addition, rotation and XOR of 32-bit words, so it is exact in every
// JavaScript engine.

import type { Seed } from '../model/types.ts'
import { hashText } from './hash.ts'

const PARITY = 0x1bd11bda

/**
 * Returns the first output word of Threefry-2x32-20, unsigned, for the key (k0, k1) and the counter (c0, c1). If
 * `second` is set, returns the other word.
 */
export function threefry(k0: number, k1: number, c0: number, c1: number, second = false): number {
  const k2 = PARITY ^ k0 ^ k1
  let x = (c0 + k0) | 0
  let y = (c1 + k1) | 0
  for (let block = 1; block <= 5; block++) {
    if ((block & 1) === 1) {
      x = (x + y) | 0
      y = ((y << 13) | (y >>> 19)) ^ x
      x = (x + y) | 0
      y = ((y << 15) | (y >>> 17)) ^ x
      x = (x + y) | 0
      y = ((y << 26) | (y >>> 6)) ^ x
      x = (x + y) | 0
      y = ((y << 6) | (y >>> 26)) ^ x
    } else {
      x = (x + y) | 0
      y = ((y << 17) | (y >>> 15)) ^ x
      x = (x + y) | 0
      y = ((y << 29) | (y >>> 3)) ^ x
      x = (x + y) | 0
      y = ((y << 16) | (y >>> 16)) ^ x
      x = (x + y) | 0
      y = ((y << 24) | (y >>> 8)) ^ x
    }
    const first = block % 3 === 0 ? k0 : block % 3 === 1 ? k1 : k2
    const next = block % 3 === 0 ? k1 : block % 3 === 1 ? k2 : k0
    x = (x + first) | 0
    y = (y + next + block) | 0
  }
  return (second ? y : x) >>> 0
}

/** Returns an unsigned 32-bit draw. `key` is a hash (`hashText`) or any other 32-bit integer. */
export function draw(seed: Seed, purpose: string, key: number, n: number): number {
  return drawHashed(seed, hashText(purpose), key, n)
}

/** Like `draw`, with the purpose already hashed. */
export function drawHashed(seed: Seed, purposeHash: number, key: number, n: number): number {
  return threefry(seed | 0, (Math.floor(seed / 4_294_967_296) ^ purposeHash) | 0, key | 0, n | 0)
}

/** Maps the 32-bit draw `bits` to an integer from `min` to `max`, inclusive. Requires `max - min` < 2^21. */
export function scaleToRange(bits: number, min: number, max: number): number {
  return min + Math.floor((bits * (max - min + 1)) / 4_294_967_296)
}

/** Draws an integer from `min` to `max`, inclusive. */
export function drawBetween(seed: Seed, purpose: string, key: number, n: number, min: number, max: number): number {
  return scaleToRange(draw(seed, purpose, key, n), min, max)
}
