import { expect, test } from 'vitest'
import { sortWorstFirst } from '#shared/analysis/worst-first.ts'

test('sorts violations by severity, then newest first', () => {
  const violations = [
    { invariant: 'one-vote', severity: 'severe', atMs: 10 },
    { invariant: 'two-leaders', severity: 'severe', atMs: 20 },
    { invariant: 'late', severity: 'liveness', atMs: 30 },
    { invariant: 'early-ack', severity: 'minor', atMs: 40 },
    { invariant: 'later-ack', severity: 'minor', atMs: 40 },
  ] as const
  expect(sortWorstFirst(violations).map(({ invariant }) => invariant)).toEqual([
    'two-leaders',
    'one-vote',
    'late',
    'later-ack',
    'early-ack',
  ])
})
