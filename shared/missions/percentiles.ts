/** Times counted in steps, of which percentiles can be told at any moment. Plain JSON, for figures of missions. */
export interface Steps {
  count: number
  /** By their step, from 1. */
  of: { [step: string]: number }
}
export const newSteps = (): Steps => ({ count: 0, of: {} })

/** Times are counted in steps of this many ms; a percentile is the step's upper end. */
export const STEP_MS = 50

export function addTime(steps: Steps, ms: number): void {
  const step = String(Math.max(1, Math.ceil(ms / STEP_MS)))
  steps.of[step] = (steps.of[step] ?? 0) + 1
  steps.count++
}

/** A percentile by nearest rank, in ms, up to the next step; null before the first time. */
export function percentileMs({ count, of }: Steps, percent: number): number | null {
  let left = Math.ceil((count * percent) / 100)
  if (left === 0) return null
  const steps = Object.keys(of)
    .map(Number)
    .toSorted((a, b) => a - b)
  for (const step of steps) {
    left -= of[step] ?? 0
    if (left <= 0) return step * STEP_MS
  }
  return null
}
