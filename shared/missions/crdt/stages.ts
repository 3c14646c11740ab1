// The stages of `crdt`. The adversary has the time between the other faults. A partition begins just before an
// owner's turn, so that it seldom separates a waiting client from its add.

import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { CrdtTypes } from './state.ts'

export const stages: StagesDefinition<CrdtTypes> = {
  guided: {
    clients,
    plans: [
      adversaryAround(
        cuedPartition(11_000, 52_000, 'students-minority'),
        cuedPartition(119_000, 150_000, 'students-majority'),
      ),
      adversaryAround(
        cuedPartition(23_000, 55_000, 'students-majority'),
        cuedPartition(119_000, 145_000, 'students-minority'),
      ),
    ],
  },
  unguided: {
    clients,
    seat: 2,
    plans: [
      adversaryAround(cuedPartition(47_000, 115_000, 'students-minority'), cuedPartition(200_000, 245_000, 'half')),
      adversaryAround(
        cued(faultBetween(30_000, 60_000, 'crash', { nodes: ['students-peer'] }), { end: 'restarted' }),
        cuedPartition(95_000, 140_000, 'students-majority'),
      ),
      adversaryAround(
        cuedPartition(35_000, 80_000, 'students-majority'),
        cued(faultBetween(105_000, 150_000, 'reorder', { from: ['all'], to: ['all'], share: 40, gap: 2 }), {
          start: 'reordered',
        }),
      ),
    ],
  },
}
