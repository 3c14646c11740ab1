import { expect, test } from 'vitest'
import { hasUsedFactShare } from '#server/round/cluster/fact-budget.ts'

/** Ten minutes at ten times normal speed. */
const LONGEST_ROUND_MS = 6_000_000

test.each([
  ['nobody after an hour of fast but ordinary play', 380_000, 0, [7_000, 5_000, 4_000], []],
  ['only the student who floods it with actions', 410_000, 0, [20_000, 2_000, 10], [0]],
  ['a flooding student sooner when much of the round is left', 110_000, LONGEST_ROUND_MS, [6_000, 10, 10], [0]],
  ['all students who flood it at the same rate', 480_000, 0, [9_000, 9_000, 9_000], [0, 1, 2]],
  ['nobody when faults, not actions, have filled it', 490_000, 0, [40, 3, 0], []],
])('a nearly full replay blocks %s', (_, facts, leftMs, actionCounts, stopped) => {
  expect([0, 1, 2].filter(seat => hasUsedFactShare({ facts, actionCounts, leftMs }, seat))).toEqual(stopped)
})
