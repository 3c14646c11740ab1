// The stages of `cap`. The adversary has the time between the partitions.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, cuedPartition, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients, shoppingClients } from './adversary.ts'
import type { CapTypes } from './state.ts'

export const stages: StagesDefinition<CapTypes> = {
  guided: {
    clients,
    plans: [
      adversaryAround(
        cuedPartition(12_000, 55_000, 'students-minority'),
        cued(partitionBetween(145_000, 185_000, 'student'), { start: 'isolated' }),
        cued(partitionBetween(230_000, 270_000, 'half'), { start: 'halves' }),
      ),
      adversaryAround(
        cuedPartition(30_000, 75_000, 'students-majority'),
        cued(partitionBetween(145_000, 185_000, 'students-peer'), { start: 'isolated' }),
        cued(partitionBetween(230_000, 270_000, 'half'), { start: 'halves' }),
      ),
    ],
  },
  unguided: {
    clients,
    seat: 1,
    plans: [
      adversaryAround(
        cued(partitionBetween(55_000, 125_000, 'student'), { start: 'isolated' }),
        cued(partitionBetween(210_000, 260_000, 'half'), { start: 'halves' }),
      ),
      [
        ...adversaryAround(cuedPartition(100_000, 170_000, 'students-minority')),
        cued(faultBetween(35_000, 60_000, 'crash', { nodes: ['students-peer'] }), { start: 'crash' }),
      ],
      adversaryAround(
        cuedPartition(0, 60_000, 'students-majority'),
        cuedPartition(135_000, 185_000, 'students-minority'),
      ),
    ],
  },
  challenge: { clients: shoppingClients, plans: [[partitionBetween(0, LAP_MS, 'student')]] },
}
