import type { Moment } from './moments.ts'

/** Number of moments in the debrief's summary. */
const KEY_MOMENT_COUNT = 3

/** Ranks moments: those that violated an invariant first, then mistakes and risks, then good play. */
function weightOf(moment: Moment): number {
  switch (moment.kind) {
    case 'decision':
      if (moment.isByRule) return moment.review.weight / 4
      if (moment.violatedInvariant !== null) return 1_000
      return moment.review.weight + { good: 0, unknowable: 5, luck: 100, mistake: 120 }[moment.verdict ?? 'good']
    case 'left':
      return moment.buttonLabel !== null ? 200 : 8
    case 'passed':
      return 80
  }
}

/** Moments in the same category teach the same lesson. */
function categoryOf(moment: Moment): string {
  if (moment.kind === 'decision')
    return moment.verdict === 'unknowable' ? moment.verdict : `${moment.action} ${moment.verdict}`
  return `key ${moment.buttonLabel}`
}

/**
 * Returns the most important moments in chronological order. A moment that is similar to a selected one, or close to it
 * in time, is discounted.
 */
export function selectKeyMoments(moments: readonly Moment[]): Moment[] {
  const chosen: Moment[] = []
  const adjustedWeight = (moment: Moment): number =>
    chosen.reduce(
      (weight, other) =>
        weight /
        (categoryOf(other) === categoryOf(moment) ? 12 : 1) /
        (Math.abs(other.atMs - moment.atMs) < 15_000 ? 2 : 1),
      weightOf(moment),
    )
  while (chosen.length < Math.min(KEY_MOMENT_COUNT, moments.length))
    chosen.push(
      moments
        .filter(other => !chosen.includes(other))
        .reduce((best, other) => (adjustedWeight(other) > adjustedWeight(best) ? other : best)),
    )
  return chosen.toSorted((a, b) => a.atMs - b.atMs)
}
