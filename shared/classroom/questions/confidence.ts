/** Returns the rounded mean of the confidences that students chose, in percent, or null if nobody chose one. */
export function meanConfidence(confidences: readonly (number | null)[]): number | null {
  const chosen = confidences.filter(confidence => confidence !== null)
  return chosen.length === 0 ? null : Math.round(chosen.reduce((sum, item) => sum + item, 0) / chosen.length)
}
