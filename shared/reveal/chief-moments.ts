import type { Moment } from './moments.ts'

/** Number of moments on the debrief's timeline. */
const CHIEF_COUNT = 3

/**
 * Ranks moments: those that cost points first, the student's own before the cluster's, then mistakes and risks, then
 * good play.
 */
function weightOf(moment: Moment): number {
  switch (moment.kind) {
    case 'decision':
      if (moment.isByRule) return moment.review.weight / 4
      if (moment.broke !== null) return 1_000 + moment.cost
      return moment.review.weight + { good: 0, unknowable: 5, luck: 100, mistake: 120 }[moment.verdict ?? 'good']
    case 'breach':
      return moment.cost > 0 ? 500 : 50
    case 'left':
      return moment.key !== null ? 200 : moment.price > 0 ? 110 : 8
    case 'slump':
      return 450
    case 'passed':
      return 80
  }
}

/** Moments in the same category teach the same lesson. */
function sortOf(moment: Moment): string {
  if (moment.kind === 'decision')
    return moment.verdict === 'unknowable' ? moment.verdict : `${moment.action} ${moment.verdict}`
  return 'key' in moment ? `key ${moment.key}` : moment.kind
}

/**
 * Returns the most important moments in chronological order. A moment that is similar to a selected one, or close to it
 * in time, is discounted.
 */
export function chiefMoments(moments: readonly Moment[]): Moment[] {
  const chosen: Moment[] = []
  const worth = (moment: Moment): number =>
    chosen.reduce(
      (weight, one) =>
        weight /
        (sortOf(one) === sortOf(moment) ? (moment.kind === 'breach' ? 200 : 12) : 1) /
        (Math.abs(one.atMs - moment.atMs) < 15_000 ? 2 : 1),
      weightOf(moment),
    )
  while (chosen.length < Math.min(CHIEF_COUNT, moments.length))
    chosen.push(
      moments.filter(one => !chosen.includes(one)).reduce((best, one) => (worth(one) > worth(best) ? one : best)),
    )
  return chosen.toSorted((a, b) => a.atMs - b.atMs)
}
