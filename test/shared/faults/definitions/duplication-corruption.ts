import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { createHarness } from '../../sim/probe.ts'
import { withLinkEffect, linkScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { DRAWS, ensure, ensureDistribution, ensureEqual, ensureMean, ensureProportion } from '../statistics.ts'
import { createTestNetwork } from '../test-network.ts'

/** Reference definitions of duplication and corruption. */

const link = { from: ['A'], to: ['B'] }

/** Checks that the two copies of a message have independent latencies. */
function checkIndependentCopies(registry: FaultRegistry): void {
  const wire = createTestNetwork(registry, [{ type: 'duplicate', params: { ...link, share: 100 } }], {
    latency: { shape: 'uniform', minMs: 100, maxMs: 899 },
  })
  const pairs = Array.from({ length: DRAWS }, (_, n) => wire.copies(`A>B note x #${n}`, 0).map(copy => copy.ms))
  ensure(
    pairs.every(item => item.length === 2),
    'at 100% every message is duplicated once',
  )
  const uniform = (k: number): number => Math.min(1, Math.max(0, (k - 99) / 800))
  const [first, second] = [pairs.map(item => item[0] ?? 0), pairs.map(item => item[1] ?? 0)]
  ensureDistribution(first, uniform, 'latency of originals')
  ensureDistribution(second, uniform, 'latency of duplicates')
  const variance = (800 ** 2 - 1) / 12
  ensureMean(
    first.reduce((sum, ms, n) => sum + ((ms - 499.5) * ((second[n] ?? 0) - 499.5)) / variance, 0) / DRAWS,
    0,
    1 / Math.sqrt(DRAWS),
    'correlation between the latencies of original and duplicate',
  )
}

function checkDuplicationRate(registry: FaultRegistry): void {
  for (const share of [1, 33, 80]) {
    const wire = createTestNetwork(registry, [{ type: 'duplicate', params: { ...link, share } }])
    const copies = Array.from({ length: DRAWS }, (_, n) => wire.copies(`A>B note x #${n}`, n).length)
    ensure(
      copies.every(item => item === 1 || item === 2),
      'a message arrives once or twice',
    )
    ensureProportion(copies.filter(item => item === 2).length, DRAWS, share / 100, `${share}% arrive twice`)
  }
}

const lessOften = withParams(params => ({ ...params, share: Number(params['share']) * 0.97 }))

export const duplicate: FaultDefinition = {
  sample: { from: ['B', 'E'], to: ['A', 'E'], share: 70 },
  scope: linkScope,
  checks: {
    'proportion of affected messages': {
      verify: checkDuplicationRate,
      mutants: {
        'is 3% too small': lessOften,
        'drops messages instead': withLinkEffect(effect => ({ lossPpm: effect.duplicatePpm ?? 0 })),
      },
    },
    'duplicates have independent latency': {
      verify: checkIndependentCopies,
      mutants: {
        'adds 10 ms of latency': withLinkEffect(effect => ({ ...effect, latency: { shape: 'constant', ms: 10 } })),
        'duplicates too rarely': lessOften,
      },
    },
  },
}

const DETECTED = 'caught by a checksum'
const corruptionParams = (share: number): FaultParams => ({ ...link, share, damage: DETECTED })

/** Checks what happens to corrupted messages in a running cluster with a latency of 100 ms. */
function checkCorruptedDelivery(registry: FaultRegistry): void {
  const messages = 500
  const { sim, act, fault, factsOfKind } = createHarness({ registry })
  fault(500, 'f', 'corrupt', corruptionParams(40), null)
  for (let n = 0; n < messages; n++) act(1_000 + n, 0, { kind: 'say', to: 'B', text: 'x' })
  sim.runUntil(10_000)
  const lost = factsOfKind('lost')
  ensure(
    lost.every(fact => fact.reason === 'corrupted' && fact.because.length === 1),
    'only corrupted messages are dropped',
  )
  const sentAtMs = (message: string): number => 1_000 + Number(message.split('#')[1]) - 1
  for (const fact of [...lost, ...factsOfKind('delivered')])
    ensureEqual(fact.atMs, sentAtMs(fact.message) + 100, 'corruption is detected on arrival')
  const intact = factsOfKind('delivered').filter(fact => JSON.stringify(fact.body) === '{"kind":"note","text":"x"}')
  ensureEqual(lost.length + intact.length, messages, 'each message is dropped or intact')
  ensureProportion(lost.length, messages, 0.4, 'corrupted')
}

function checkCorruptionRate(registry: FaultRegistry): void {
  for (const share of [1, 40, 90]) {
    const wire = createTestNetwork(registry, [{ type: 'corrupt', params: corruptionParams(share) }])
    const outcomes = Array.from({ length: DRAWS }, (_, n) => wire.copies(`A>B note x #${n}`, n)[0]?.corrupted ?? null)
    ensureProportion(outcomes.filter(item => item !== null).length, DRAWS, share / 100, `${share}% are corrupted`)
  }
}

const asLoss = withLinkEffect(({ corruptionPpm }) => (corruptionPpm === undefined ? null : { lossPpm: corruptionPpm }))

export const corrupt: FaultDefinition = {
  sample: { from: ['C'], to: ['A', 'D'], share: 80, damage: DETECTED },
  scope: linkScope,
  checks: {
    'proportion of affected messages': {
      verify: checkCorruptionRate,
      mutants: { 'is 3% too small': lessOften, 'drops messages instead': asLoss },
    },
    'handling of corrupted messages': {
      verify: checkCorruptedDelivery,
      mutants: {
        'drops messages on sending': asLoss,
      },
    },
  },
}
