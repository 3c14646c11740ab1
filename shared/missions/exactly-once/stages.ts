// The stages of `exactly-once`. A lone student is first a till, which retries, and then the bank, which deduplicates.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { adversaryAround, adversaryBetween, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ExactlyOnceTypes } from './state.ts'

const TO_BANK = { from: ['all'], to: ['bank'] }

/** The first charges arrive three times, and a few of the later ones twice. */
const duplicates: MissionStep[] = [
  faultBetween(0, 1_000, 'duplicate', { ...TO_BANK, share: 100 }),
  faultBetween(0, 1_000, 'duplicate', { ...TO_BANK, share: 100 }),
  cued(faultBetween(40_000, LAP_MS, 'duplicate', { ...TO_BANK, share: 10 }), { start: 'duplicates' }),
]

const HOLD_MS = 22_000

/** Charges and their retries are held back, and then reach the bank all at once. */
const burstAt = (atMs: SimMs) => cued(faultBetween(atMs - HOLD_MS, atMs, 'hold', TO_BANK), { end: 'burst' })
/** Doubles a burst, so that it overfills the queue even if the tills are slow to retry. */
const duplicatesUntil = (atMs: SimMs) => faultBetween(atMs - HOLD_MS, atMs, 'duplicate', { ...TO_BANK, share: 100 })
const partitionAt = (atMs: SimMs) => cued(partitionBetween(atMs, atMs + 20_000, 'student'), { start: 'partition' })
const bankCrashAt = (atMs: SimMs) =>
  cued(faultBetween(atMs, atMs + 5_000, 'crash', { nodes: ['bank'] }), { end: 'bankRestarted' })

/** One response in ten is so late that a timeout which outlasts it is too long for the charges that are lost. */
const lateResponses = faultBetween(0, LAP_MS, 'latency', {
  from: ['bank'],
  to: ['all'],
  extraMs: 16_000,
  spreadMs: 2_000,
  share: 10,
  shape: 'uniform',
  correlation: 0,
})

export const stages: StagesDefinition<ExactlyOnceTypes> = {
  guided: {
    clients,
    role: 'till',
    plans: [
      [...adversaryAround(partitionAt(110_000), burstAt(240_000)), duplicatesUntil(240_000)],
      [...adversaryAround(burstAt(85_000), partitionAt(145_000)), duplicatesUntil(85_000)],
    ],
  },
  unguided: {
    clients,
    role: 'bank',
    plans: [
      [
        ...duplicates,
        ...adversaryAround(
          bankCrashAt(80_000),
          cued(partitionBetween(130_000, 160_000, 'any-till'), { start: 'shopCutOff' }),
        ),
      ],
      [
        ...duplicates,
        ...adversaryAround(
          cued(partitionBetween(60_000, 90_000, 'any-till'), { start: 'shopCutOff' }),
          bankCrashAt(140_000),
        ),
      ],
      [
        ...duplicates,
        ...adversaryAround(
          cued(faultBetween(100_000, 112_000, 'one-way', { from: ['bank'], to: ['all'] }), { start: 'responsesLost' }),
          cued(partitionBetween(200_000, 230_000, 'any-till'), { start: 'shopCutOff' }),
        ),
      ],
    ],
  },
  challenge: {
    clients: { ...clients, clientCount: () => 4 },
    role: 'till',
    plans: [[adversaryBetween(0, LAP_MS), lateResponses]],
  },
}
