import { expect, test } from 'vitest'
import { describeReviewLink } from '#client/screens/debrief/decision-review.tsx'
import type { Review } from '#shared/review/debrief/reviews.ts'

const reviewOf = (kind: Review['kind']) => ({ kind, atMs: 25_000 }) as Review

test.each([
  ['broken-assumption', 'delay', 'Your delay, at 0:25'],
  ['mistake', 'delay', 'Your delay, at 0:25'],
  ['delay', 'mistake', 'Your mistake, at 0:25'],
  ['mistake', 'mistake', 'Other mistake, at 0:25'],
  ['delay', 'broken-assumption', 'The broken assumption, at 0:25'],
] as const)('the link from a review of kind %s to one of kind %s says "%s"', (shown, next, label) => {
  expect(describeReviewLink(reviewOf(shown), reviewOf(next))).toBe(label)
})
