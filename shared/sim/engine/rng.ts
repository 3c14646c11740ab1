import { drawHashed, scaleToRange } from './random.ts'
import type { Rng, Seed } from '../model/types.ts'
import { hashOneOffText, hashText } from './hash.ts'

/** A generator that always returns the minimum, for evaluating a rule or an initial state without real draws. */
export const ALWAYS_MIN_RNG: Rng = { between: (_purpose, _key, min) => min }

/**
 * Creates the random number generator of a node or a client. Draws are keyed by `name`, so generators are independent.
 * Reuse the result, because it caches the hashes of purposes.
 */
export function createRng(seed: Seed, name: string): Rng {
  const purposes = new Map<string, number>()
  const hashOf = (purpose: string): number => {
    const hash = hashText(`${name} ${purpose}`)
    purposes.set(purpose, hash)
    return hash
  }
  return {
    between: (purpose, key, min, max) =>
      scaleToRange(drawHashed(seed, purposes.get(purpose) ?? hashOf(purpose), hashOneOffText(key), 0), min, max),
  }
}
