// The stages of `truetime`. A lone student's clock is first fast, where an early commit shows, and then slow.

import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { opposedDrifts, outageStep } from './positions.ts'
import { nodesOf } from './state.ts'
import type { Self, TrueTimeTypes } from './state.ts'
import { patientClients } from './workload.ts'

/** Returns a plan in which the adversary rests while all nodes are partitioned from the time masters. */
const mastersLostAt = (atMs: number) =>
  adversaryAround(cued(partitionBetween(atMs, atMs + 30_000, 'bot-only'), { start: 'mastersLost' }))

/** How much further ahead `latest` begins at a node whose clock is fast at first, as if after a slow poll. */
const INITIAL_LEAD_MS = 15_000

/**
 * An early commit can do harm only while its timestamp is still in the future, and a beginner needs about 16 s to
 * choose a timestamp and press Commit. Slow polls therefore put a fast clock's `latest` about 20 s ahead.
 */
const wideIntervals = {
  clients: patientClients,
  timings: { retryMs: 21_000 },
  prepareNode(self: Self): void {
    const { bounds } = self.memory
    if (bounds !== null && nodesOf(self).indexOf(self.id) % 2 === 0) bounds.latestMs += INITIAL_LEAD_MS
  },
}

export const stages: StagesDefinition<TrueTimeTypes> = {
  guided: {
    ...wideIntervals,
    plans: [
      [
        ...mastersLostAt(215_000),
        ...opposedDrifts(190_000),
        cued(outageStep(['student'], 35_000, 40_000), { start: 'outage' }),
      ],
      [
        ...mastersLostAt(215_000),
        ...opposedDrifts(170_000),
        outageStep(['even-seats'], 35_000, 40_000),
        cued(outageStep(['student'], 110_000, 40_000), { start: 'outage' }),
      ],
    ],
  },
  unguided: {
    ...wideIntervals,
    plans: [
      [...mastersLostAt(120_000), ...opposedDrifts(110_000)],
      [
        ...mastersLostAt(45_000),
        ...opposedDrifts(110_000),
        faultBetween(135_000, 138_000, 'crash', { nodes: ['student'] }),
      ],
      [
        ...adversaryAround(cued(partitionBetween(100_000, 135_000, 'student'), { start: 'outage' })),
        ...opposedDrifts(120_000),
      ],
    ],
  },
}
