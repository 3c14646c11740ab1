// The stages of `sharding`. A lone student plays C, which has two shards, and so sends and receives one in turn.

import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ShardingTypes } from './state.ts'

const peerCrashesAt = (atMs: number) =>
  cued(faultBetween(atMs, atMs + 30_000, 'crash', { nodes: ['students-peer'] }), { start: 'crash' })
const lossAt = (atMs: number) => faultBetween(atMs, atMs + 30_000, 'loss', { from: ['all'], to: ['all'], share: 20 })

export const stages: StagesDefinition<ShardingTypes> = {
  guided: {
    clients,
    seat: 2,
    plans: [
      [...adversaryAround(cuedPartition(200_000, 225_000, 'students-minority')), peerCrashesAt(140_000)],
      [...adversaryAround(cuedPartition(90_000, 105_000, 'students-majority')), peerCrashesAt(140_000)],
    ],
  },
  unguided: {
    clients,
    seat: 2,
    plans: [
      [...adversaryAround(cuedPartition(120_000, 150_000, 'student')), cued(lossAt(60_000), { start: 'loss' })],
      [
        ...adversaryAround(cuedPartition(120_000, 150_000, 'students-majority')),
        cued(faultBetween(22_000, 27_000, 'power-cut', { nodes: ['student'] }), { end: 'restarted' }),
      ],
      [...adversaryAround(cuedPartition(120_000, 150_000, 'students-minority')), peerCrashesAt(70_000)],
    ],
  },
}
