// The stages of `quorum-store`. A partition has a stretch of its own, in which the adversary rests. In the second
// stage it lasts long enough for three students to complete a write. Every fault ends within the three minutes of
// solo play and homework.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryBetween, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { cooperativeClients, writers, writersAndWatcher } from './adversary.ts'
import { COOPERATIVE_TIMINGS } from './state.ts'
import type { QuorumStoreTypes } from './state.ts'

/** The adversary stops just after the partition begins. What it has held would otherwise reach both sides. */
const withPartition = (fromMs: number, toMs: number, side: string): MissionStep[] => [
  adversaryBetween(0, fromMs + 1_000),
  cuedPartition(fromMs, toMs, side),
  adversaryBetween(toMs, LAP_MS),
]

const DOWN_MS = 30_000
const MAINTENANCE_PERIOD_MS = 37_500

/** One node is down at the end of every period. */
const rollingMaintenance: MissionStep[] = [
  adversaryBetween(0, LAP_MS),
  ...Array.from({ length: LAP_MS / MAINTENANCE_PERIOD_MS }, (_, index) => {
    const endMs = (index + 1) * MAINTENANCE_PERIOD_MS
    return faultBetween(endMs - DOWN_MS, endMs, 'crash', { nodes: ['students-peer'] })
  }),
]

export const stages: StagesDefinition<QuorumStoreTypes> = {
  guided: {
    clients: writersAndWatcher,
    classMinutes: 4,
    plans: [withPartition(115_000, 140_000, 'students-majority'), withPartition(125_000, 150_000, 'students-minority')],
  },
  unguided: {
    clients: writersAndWatcher,
    cooperative: { timings: COOPERATIVE_TIMINGS, clients: cooperativeClients },
    classMinutes: 4,
    plans: [
      withPartition(120_000, 165_000, 'students-minority'),
      [
        ...withPartition(130_000, 170_000, 'student'),
        faultBetween(95_000, 125_000, 'crash', { nodes: ['students-peer'] }),
      ],
      [
        ...withPartition(125_000, 170_000, 'students-minority'),
        cued(faultBetween(102_000, 106_000, 'power-cut', { nodes: ['all'] }), { end: 'powerFailure' }),
      ],
    ],
  },
  // A third copy is slow, which calls for W = 2 at most. A node is often down, which rules out R = N.
  challenge: {
    clients: writers,
    settings: { refreshesFirstRequests: true },
    plans: [rollingMaintenance],
  },
}
