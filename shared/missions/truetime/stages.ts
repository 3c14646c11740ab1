// The stages of `truetime`. A lone student's clock is first fast and then slow in the guided stage, and the other way
// round in the next one.

import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { driftStep, opposedDrifts, outageStep } from './positions/faults.ts'
import type { TrueTimeTypes } from './state.ts'
import { writingClients } from './workload.ts'

/** Returns a plan in which the adversary rests while all nodes are partitioned from the time masters. */
const mastersLostAt = (atMs: number) =>
  adversaryAround(cued(partitionBetween(atMs, atMs + 35_000, 'bot-only'), { start: 'mastersLost' }))

export const stages: StagesDefinition<TrueTimeTypes> = {
  guided: {
    plans: [
      [
        ...mastersLostAt(215_000),
        ...opposedDrifts(100_000),
        cued(outageStep(['student'], 35_000, 40_000), { start: 'outage' }),
      ],
      [
        ...mastersLostAt(215_000),
        ...opposedDrifts(70_000),
        outageStep(['even-seats'], 35_000, 40_000),
        cued(outageStep(['student'], 110_000, 40_000), { start: 'outage' }),
      ],
    ],
  },
  unguided: {
    seat: 1,
    plans: [
      [...mastersLostAt(120_000), ...opposedDrifts(90_000)],
      [
        ...mastersLostAt(45_000),
        ...opposedDrifts(110_000),
        faultBetween(135_000, 138_000, 'crash', { nodes: ['student'] }),
      ],
      [
        ...adversaryAround(cued(partitionBetween(100_000, 135_000, 'student'), { start: 'outage' })),
        ...opposedDrifts(70_000),
      ],
    ],
  },
  // Commit wait is as long as the interval is wide, and that grows with the time since the last poll.
  challenge: {
    clients: writingClients,
    level: 'L3',
    minutes: 2,
    plans: [[driftStep(['odd-seats'], 5, 290_000)], [driftStep(['odd-seats'], -5, 290_000)]],
    goal: { 'write-time': { atMost: 12_500 }, polls: { atMost: 32 } },
    solution: { settings: () => [{ kind: 'set-poll-interval', intervalMs: 45_000 }] },
  },
}
