// The stages of `logical-clocks`. A partition has a stretch of its own, in which the adversary rests.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryBetween, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { cooperativeClients, probingClients } from './adversary.ts'
import type { LogicalClocksTypes } from './state.ts'

/** The adversary rests for this long on either side of a partition. An operation that it held would block one side. */
const CALM_MS = 5_000

const aroundPartition = (fromMs: number, toMs: number, side: string): MissionStep[] => [
  adversaryBetween(0, fromMs - CALM_MS),
  cuedPartition(fromMs, toMs, side),
  adversaryBetween(toMs + CALM_MS, LAP_MS),
]

const lossBetween = (fromMs: number, toMs: number, share: number): MissionStep =>
  cued(faultBetween(fromMs, toMs, 'loss', { from: ['all'], to: ['all'], share }), { start: 'loss' })

const cardStage = {
  clients: probingClients,
  cooperative: { clients: cooperativeClients, timings: { isCooperative: 1 } },
  classMinutes: 3,
}

export const stages: StagesDefinition<LogicalClocksTypes> = {
  guided: {
    ...cardStage,
    // The paused vote needs the partition, which therefore also fits a round that is shortened to two minutes.
    plans: [
      [...aroundPartition(85_000, 110_000, 'students-majority'), lossBetween(40_000, 60_000, 15)],
      [...aroundPartition(75_000, 100_000, 'students-minority'), lossBetween(135_000, 155_000, 15)],
    ],
  },
  unguided: {
    ...cardStage,
    seat: 2,
    plans: [
      [...aroundPartition(50_000, 75_000, 'students-minority'), lossBetween(120_000, 150_000, 20)],
      [
        ...aroundPartition(125_000, 150_000, 'students-majority'),
        faultBetween(60_000, 72_000, 'crash', { nodes: ['students-peer'] }),
      ],
      [
        ...aroundPartition(85_000, 110_000, 'students-majority'),
        faultBetween(140_000, 146_000, 'crash', { nodes: ['student'] }),
      ],
    ],
  },
}
