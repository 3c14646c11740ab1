import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { withLinkEffect, linkScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { DRAWS, ensure, ensureMean, ensureProportion } from '../statistics.ts'
import { createTestNetwork } from '../test-network.ts'

/** Checks independent loss and burst loss against their rates. */

const scaled = (factor: number, ...names: string[]) =>
  withParams(params => ({ ...params, ...Object.fromEntries(names.map(name => [name, Number(params[name]) * factor])) }))

const lossParams = (share: number): FaultParams => ({ from: ['A'], to: ['B'], share })

function checkLossRate(registry: FaultRegistry): void {
  for (const share of [1, 20, 50, 97]) {
    const wire = createTestNetwork(registry, [{ type: 'loss', params: lossParams(share) }])
    const lost = Array.from({ length: DRAWS }, (_, n) => 'lost' in wire.outcome(`A>B note x #${n}`, n * 10))
    ensureProportion(lost.filter(Boolean).length, DRAWS, share / 100, `${share}% are lost`)
    if (share === 1) continue
    // Losses must be independent within disjoint pairs. At 1%, double losses are too rare to test.
    const both = lost.filter((item, n) => n % 2 === 0 && item && lost[n + 1] === true).length
    ensureProportion(both, DRAWS / 2, (share / 100) ** 2, `two consecutive losses at ${share}%`)
  }
}

function checkTotalLoss(registry: FaultRegistry): void {
  const wire = createTestNetwork(registry, [{ type: 'loss', params: lossParams(100) }])
  for (let n = 0; n < DRAWS; n++) ensure('lost' in wire.outcome(`A>B note x #${n}`, n), 'at 100% every message is lost')
}

export const loss: FaultDefinition = {
  sample: { from: ['A', 'C'], to: ['B', 'C', 'D'], share: 60 },
  scope: linkScope,
  checks: {
    'proportion of affected messages': {
      verify: checkLossRate,
      mutants: {
        'is 3% too small': scaled(0.97, 'share'),
        'uses the loss rate as the delivery rate': withParams(params => ({
          ...params,
          share: 100 - Number(params['share']),
        })),
        'loses messages in bursts': withLinkEffect(effect => ({
          burst: {
            pPpm: (effect.lossPpm ?? 0) / 10,
            rPpm: (1_000_000 - (effect.lossPpm ?? 0)) / 10,
            lossBadPpm: 1_000_000,
            lossGoodPpm: 0,
          },
        })),
      },
    },
    'a loss rate of 100%': { verify: checkTotalLoss, mutants: { 'is slightly below 100%': scaled(0.9999, 'share') } },
  },
}

/** Seconds skipped before counting, because a channel starts in its good state. */
const WARM_UP_SECONDS = 1_000
const burstParams = (p: number, r: number, lossBad: number, lossGood: number): FaultParams => ({
  from: ['A'],
  to: ['B'],
  p,
  r,
  lossBad,
  lossGood,
})

function lostEachSecond(registry: FaultRegistry, params: FaultParams): boolean[] {
  const wire = createTestNetwork(registry, [{ type: 'burst-loss', params }])
  return Array.from(
    { length: DRAWS },
    (_, n) => 'lost' in wire.outcome(`A>B note x #${n}`, (WARM_UP_SECONDS + n) * 1_000),
  )
}

/**
 * Checks the long-run loss rate. The autocorrelation decays by a factor of 1 - p - r per second, which the standard
 * error accounts for.
 */
function checkStationaryLoss(registry: FaultRegistry, p: number, r: number, lossBad: number, lossGood: number): void {
  const bad = p / (p + r)
  const expected = (bad * lossBad + (1 - bad) * lossGood) / 100
  const memory = (100 - p - r) / 100
  const shared = (bad * (1 - bad) * ((lossBad - lossGood) / 100) ** 2 * 2 * memory) / (1 - memory)
  const lost = lostEachSecond(registry, burstParams(p, r, lossBad, lossGood)).filter(Boolean).length
  ensureMean(
    lost / DRAWS,
    expected,
    Math.sqrt((expected * (1 - expected) + shared) / DRAWS),
    `loss rate with p ${p}, r ${r}, 1-h ${lossBad}, 1-k ${lossGood}`,
  )
}

/**
 * Checks the burst lengths. With total loss in the bad state and none in the good, runs of losses are geometric, on
 * average 1/r seconds long and 1/p seconds apart.
 */
function checkBurstLengths(registry: FaultRegistry, p: number, r: number): void {
  const lengths: { bad: number[]; good: number[] } = { bad: [], good: [] }
  let run = 0
  let last: boolean | null = null
  for (const lost of lostEachSecond(registry, burstParams(p, r, 100, 0))) {
    if (last !== null && lost !== last) {
      lengths[last ? 'bad' : 'good'].push(run)
      run = 0
    }
    run++
    last = lost
  }
  for (const [state, exitProbability] of [
    ['bad', r / 100],
    ['good', p / 100],
  ] as const) {
    // The first run began before counting did.
    const runs = lengths[state].slice(1)
    const mean = runs.reduce((sum, item) => sum + item, 0) / runs.length
    ensureMean(
      mean,
      1 / exitProbability,
      Math.sqrt(1 - exitProbability) / exitProbability / Math.sqrt(runs.length),
      `mean duration in s of the ${state} state with p ${p}, r ${r}`,
    )
    ensureProportion(
      runs.filter(item => item === 1).length,
      runs.length,
      exitProbability,
      `one-second ${state} periods with p ${p}, r ${r}`,
    )
  }
}

/** Checks the loss rate in each state. Two hundred messages per second suffice to distinguish 70% loss from 2%. */
function checkLossPerState(registry: FaultRegistry): void {
  const wire = createTestNetwork(registry, [{ type: 'burst-loss', params: burstParams(20, 20, 70, 2) }])
  const each = 200
  const seconds = Array.from(
    { length: DRAWS / each },
    (_, second) =>
      Array.from(
        { length: each },
        (_one, n) => 'lost' in wire.outcome(`A>B note x #${second}.${n}`, (WARM_UP_SECONDS + second) * 1_000 + n * 5),
      ).filter(Boolean).length,
  )
  for (const [what, inBurst, expected] of [
    ['during bursts', true, 0.7],
    ['between bursts', false, 0.02],
  ] as const) {
    const counts = seconds.filter(lost => lost > each * 0.36 === inBurst)
    ensureProportion(
      counts.reduce((sum, item) => sum + item, 0),
      counts.length * each,
      expected,
      `loss rate ${what}`,
    )
  }
}

const swapped = (a: string, b: string) =>
  withParams(params => ({ ...params, [a]: params[b] ?? 0, [b]: params[a] ?? 0 }))

export const burstLoss: FaultDefinition = {
  sample: { from: ['A'], to: ['D', 'E'], p: 90, r: 10, lossBad: 100, lossGood: 40 },
  scope: linkScope,
  checks: {
    'long-run loss rate': {
      verify(registry) {
        checkStationaryLoss(registry, 5, 20, 100, 0)
        checkStationaryLoss(registry, 3, 6, 70, 2)
        checkStationaryLoss(registry, 90, 60, 80, 10)
      },
      mutants: {
        'with r and p swapped': swapped('r', 'p'),
        'with r 10% too small': scaled(0.9, 'r'),
        'with half the loss rate in bursts': scaled(0.5, 'lossBad'),
        'with the good and bad loss rates swapped': swapped('lossBad', 'lossGood'),
      },
    },
    'burst duration and spacing': {
      verify(registry) {
        checkBurstLengths(registry, 5, 20)
        checkBurstLengths(registry, 70, 80)
      },
      mutants: {
        'with r and p both 10% too large': scaled(1.1, 'r', 'p'),
        'with uniform loss instead of bursts': withLinkEffect(({ burst }) =>
          burst === undefined
            ? null
            : { lossPpm: (burst.pPpm * burst.lossBadPpm + burst.rPpm * burst.lossGoodPpm) / (burst.pPpm + burst.rPpm) },
        ),
      },
    },
    'loss rates during and between bursts': {
      verify: checkLossPerState,
      mutants: { 'doubled between bursts': scaled(2, 'lossGood'), '3% lower during bursts': scaled(0.97, 'lossBad') },
    },
  },
}
