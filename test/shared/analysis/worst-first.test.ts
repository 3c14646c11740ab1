import { expect, test } from 'vitest'
import { worstFirst } from '#shared/analysis/worst-first.ts'

test('sorts violations by severity, then newest first', () => {
  const breaches = [
    { claim: 'one-vote', severity: 'severe', atMs: 10 },
    { claim: 'two-leaders', severity: 'severe', atMs: 20 },
    { claim: 'late', severity: 'liveness', atMs: 30 },
    { claim: 'early-ack', severity: 'minor', atMs: 40 },
    { claim: 'later-ack', severity: 'minor', atMs: 40 },
  ] as const
  expect(worstFirst(breaches).map(({ claim }) => claim)).toEqual([
    'two-leaders',
    'one-vote',
    'late',
    'later-ack',
    'early-ack',
  ])
})
