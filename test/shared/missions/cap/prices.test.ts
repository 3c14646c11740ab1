import { expect, test } from 'vitest'
import { createMetricFold } from '#shared/analysis/mission-metrics.ts'
import { missions } from '#shared/missions/index.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playTestRound } from '../test-rounds.ts'

const cap = missions['cap']!

/** Plays correct bots, and returns the counts of confirmed balances, balances marked stale and refusals. */
function countReplies(options: Partial<HeadlessOptions>) {
  const plan: HeadlessOptions = { seed: 1, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default', ...options }
  const folds = ['sure', 'marked', 'refused'].map(id =>
    createMetricFold(cap, id, cap.scoring.metrics[id]!, roundStartOf(plan)),
  )
  playTestRound(cap, plan, fact => folds.forEach(({ metric, state }) => metric.fold(state, fact)))
  const [sure, marked, refused] = folds.map(({ metric, state }) => metric.value(state, plan.durationMs)!)
  return { sure: sure!, marked: marked!, refused: refused! }
}

test('refuses the balances that it would have marked stale, once marking costs more', tierOf('cap'), () => {
  const marking = countReplies({})
  const refusing = countReplies({ parameters: { refusalPrice: 1, markedBalancePrice: 6 } })
  expect(marking.marked).toBeGreaterThan(5)
  expect(refusing).toEqual({ sure: marking.sure, marked: 0, refused: marking.refused + marking.marked })
})

test.each([3, 5, 7])(
  'confirms most balances without faults in a cluster of %i, despite concurrent updates',
  tierOf('cap'),
  nodes => {
    const { sure, marked } = countReplies({ nodes, chaos: 'none' })
    expect(sure).toBeGreaterThan(3 * marked)
  },
)
