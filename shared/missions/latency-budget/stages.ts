// The stages of `latency-budget`. The first two follow a good policy by hand, and the challenge is to find one.

import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { DEFAULT_LATENCY } from '../kit/defaults.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { homeClients as clients } from './adversary.ts'
import type { LatencyBudgetTypes } from './state.ts'

/** In addition to the periodic stalls, 2% of the messages are very late, and then 2% are lost. */
const networkFaults: readonly MissionStep[] = [
  {
    ...faultBetween(100_000, 160_000, 'latency', {
      from: ['all'],
      to: ['all'],
      extraMs: 25_000,
      spreadMs: 5_000,
      share: 2,
      shape: 'uniform',
      correlation: 0,
    }),
    jitterMs: 10_000,
    cues: { start: 'lateMessages' },
  },
  {
    ...faultBetween(200_000, 260_000, 'loss', { from: ['all'], to: ['all'], share: 2 }),
    jitterMs: 10_000,
    cues: { start: 'loss', end: 'policies' },
  },
]

const slowPeer = (fromMs: number) =>
  cued(faultBetween(fromMs, fromMs + 50_000, 'slow-node', { nodes: ['students-peer'], workMs: 500 }), {
    start: 'slowNode',
  })

export const stages: StagesDefinition<LatencyBudgetTypes> = {
  guided: {
    clients,
    plans: [
      [
        ...adversaryAround(cued(partitionBetween(65_000, 85_000, 'students-peer'), { start: 'partition' })),
        slowPeer(10_000),
        ...networkFaults,
      ],
      [
        ...adversaryAround(cued(partitionBetween(130_000, 150_000, 'students-majority'), { start: 'partition' })),
        slowPeer(40_000),
        ...networkFaults,
      ],
    ],
  },
  unguided: {
    clients,
    seat: 3,
    plans: [
      [
        ...adversaryAround(cued(partitionBetween(125_000, 150_000, 'student'), { start: 'partition' })),
        slowPeer(20_000),
      ],
      adversaryAround(cued(partitionBetween(70_000, 95_000, 'students-minority'), { start: 'partition' })),
      adversaryAround(
        cued(faultBetween(125_000, 155_000, 'one-way', { from: ['students-peer'], to: ['all'] }), { start: 'loss' }),
      ),
    ],
  },
  // The periodic stalls alone make the tail: it needs no fault. No person has to keep up, so messages take longer.
  challenge: { plans: [[]], settings: { latency: DEFAULT_LATENCY } },
}
