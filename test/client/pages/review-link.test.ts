import { expect, test } from 'vitest'
import { describeReviewLink } from '#client/screens/debrief/decision-review.tsx'
import type { Review } from '#shared/review/debrief/reviews.ts'

const reviewOf = (rank: Review['rank']) => ({ rank, atMs: 25_000 }) as Review

test.each([
  ['broken-assumption', 'delay', 'Your delay, at 0:25'],
  ['unsound', 'delay-lost-client', 'Your delay, at 0:25'],
  ['delay', 'unsound', 'Your mistake, at 0:25'],
  ['lost-client', 'unsound', 'Your other mistake, at 0:25'],
  ['delay', 'broken-assumption', 'The broken assumption, at 0:25'],
] as const)('the link from a review of rank %s to one of rank %s says "%s"', (shown, next, label) => {
  expect(describeReviewLink(reviewOf(shown), reviewOf(next))).toBe(label)
})
