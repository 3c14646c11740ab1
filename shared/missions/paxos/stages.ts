// The stages of `paxos`. Every node is a proposer and an acceptor, so only the seat and the faults differ.

import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { PaxosTypes } from './state.ts'

const powerFailsAt = (atMs: number, nodes: string) =>
  cued(faultBetween(atMs, atMs + 4_000, 'power-cut', { nodes: [nodes] }), { end: 'powerFailure' })

export const stages: StagesDefinition<PaxosTypes> = {
  guided: {
    clients,
    plans: [
      [...adversaryAround(cuedPartition(110_000, 135_000, 'students-majority')), powerFailsAt(175_000, 'half')],
      [...adversaryAround(cuedPartition(110_000, 125_000, 'students-minority')), powerFailsAt(175_000, 'student')],
    ],
  },
  unguided: {
    clients,
    seat: 2,
    plans: [
      [...adversaryAround(cuedPartition(135_000, 150_000, 'students-minority')), powerFailsAt(70_000, 'student')],
      [...adversaryAround(cuedPartition(60_000, 85_000, 'students-majority')), powerFailsAt(130_000, 'all')],
      [
        ...adversaryAround(cuedPartition(75_000, 90_000, 'student')),
        faultBetween(120_000, 150_000, 'crash', { nodes: ['students-peer'] }),
      ],
    ],
  },
}
