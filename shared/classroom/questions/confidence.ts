import { sum } from '../../util/arithmetic.ts'

/** Returns the rounded mean of the confidences that students chose, in percent, or null if nobody chose one. */
export function meanConfidence(confidences: readonly (number | null)[]): number | null {
  const chosen = confidences.filter(confidence => confidence !== null)
  return chosen.length === 0 ? null : Math.round(sum(chosen) / chosen.length)
}
