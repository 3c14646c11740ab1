import { describe, expect, test } from 'vitest'
import { faults, faultRegistry } from '#shared/faults/index.ts'
import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { createHarness } from '../sim/probe.ts'
import { IDS } from './contract.ts'
import { definitions } from './definitions/index.ts'
import { outcomesByLink, NODES } from './traffic.ts'
import { randomIntegers, createTestNetwork } from './test-network.ts'
import { byTier, sampleSize } from '../../helpers/sample-sizes.ts'

/**
 * Overlapping faults must give the same outcomes regardless of their start order, and apply their effects in the order
 * that `LinkEffect` documents.
 */

interface FaultSpec {
  id: string
  type: string
  params: FaultParams
  durationMs: number
}

const allLinks = { from: [...IDS], to: [...IDS] }
/** Returns a fault of this type with random valid parameters. */
function randomFault(id: string, type: string, next: (min: number, max: number) => number): FaultSpec {
  const fault = faultRegistry[type]
  const randomNodes = (min: number, max: number): string[] => {
    const pool = [...IDS]
    return Array.from({ length: next(min, max) }, () => pool.splice(next(0, pool.length - 1), 1)[0] ?? '')
  }
  for (;;) {
    const params = Object.fromEntries(
      Object.entries(fault?.fields ?? {}).map(([name, field]): [string, Json] => {
        switch (field.type) {
          case 'nodes':
            return [name, randomNodes(1, field.proper ? NODES - 2 : NODES)]
          case 'node':
            return [name, IDS[next(0, NODES - 1)] ?? '']
          case 'integer':
            return [name, next(field.min, Math.min(field.max, field.min + 20_000))]
          case 'choice':
            return [name, field.options[next(0, field.options.length - 1)] ?? '']
        }
      }),
    )
    if ((fault?.validate?.(params, IDS) ?? null) === null)
      return { id, type, params, durationMs: next(500, Math.min(12_000, fault?.durationMsMax ?? 0)) }
  }
}

/**
 * Returns the outcome of every message, and the final clocks, when the faults start in this order at the same instant.
 */
function outcomesOf(
  specs: readonly FaultSpec[],
  seed: number,
  testRegistry: FaultRegistry = faultRegistry,
): { outcomes: [string, string][]; clocks: number[] } {
  const harness = createHarness({
    registry: testRegistry,
    nodes: NODES,
    seed,
    latency: { shape: 'uniform', minMs: 50, maxMs: 400 },
  })
  const sendTraffic = (fromMs: number, untilMs: number): void => {
    for (let n = 0, atMs = fromMs; atMs < untilMs; n++, atMs += 37)
      harness.act(atMs, n % NODES, {
        kind: 'say',
        to: IDS[((n % NODES) + 1 + (Math.floor(n / NODES) % (NODES - 1))) % NODES] ?? '',
        text: 'x',
      })
  }
  sendTraffic(1_000, 2_000)
  for (const { id, type, params, durationMs } of specs) harness.fault(2_000, id, type, params, durationMs)
  expect(harness.factsOfKind('fault-refused')).toEqual([])
  sendTraffic(2_001, 16_000)
  harness.sim.runUntil(150_000)
  return {
    outcomes: [...outcomesByLink(harness)].toSorted(([a], [b]) => (a < b ? -1 : 1)),
    clocks: IDS.map((_, seat) => harness.sim.self(seat).clockMs),
  }
}

const types = Object.keys(faults)
/** Each fault is paired with one in every `STEP` of the others, so only the soak covers all pairs. */
const STEP = byTier({ test: 4, soak: 1 })
const FIVE_FAULT_RUNS = sampleSize({ test: 15, soak: 60 })

test.each(types)(
  '%s gives the same outcomes in either start order with other faults and itself',
  { tags: 'slow' },
  type => {
    types.forEach((other, n) => {
      if ((types.indexOf(type) + n) % STEP !== 0) return
      const next = randomIntegers(`pair ${type} ${other}`)
      const [subject, two] = [randomFault('one', type, next), randomFault('two', other, next)]
      expect(outcomesOf([subject, two], n), `${JSON.stringify([subject, two])}`).toEqual(outcomesOf([two, subject], n))
    })
  },
)

/** Returns a set of five faults whose outcomes differ between three start orders, or null if none is found. */
function findOrderDependence(testRegistry?: FaultRegistry, candidateTypes = types): string | null {
  for (let seed = 0; seed < FIVE_FAULT_RUNS; seed++) {
    const next = randomIntegers(`five ${seed}`)
    const specs = Array.from({ length: 5 }, (_, n) =>
      randomFault(`f${n}`, candidateTypes[next(0, candidateTypes.length - 1)] ?? '', next),
    )
    const [first, ...others] = [specs, specs.toReversed(), [...specs.slice(2), ...specs.slice(0, 2)]].map(order =>
      JSON.stringify(outcomesOf(order, seed, testRegistry)),
    )
    if (others.some(other => other !== first)) return JSON.stringify(specs)
  }
  return null
}

test('five faults give the same outcomes in three start orders', () => expect(findOrderDependence()).toBeNull())

test('the five-fault check detects a loss rate that depends on start order', () => {
  let began = 0
  const loss = {
    ...faults.loss,
    link: (params: FaultParams, from: string, to: string) => {
      const effect = faults.loss.link(params, from, to)
      return effect === null ? null : { lossPpm: Math.min(1_000_000, effect.lossPpm + 50_000 * (began++ % 5)) }
    },
  }
  expect(findOrderDependence({ ...faults, loss }, ['loss', 'latency'])).not.toBeNull()
})

describe('order of effects', () => {
  const onAllLinks = (type: string, share: number, more: FaultParams = {}) => ({
    type,
    params: { ...allLinks, share, ...more },
  })
  const extra = {
    type: 'latency',
    params: { ...allLinks, extraMs: 700, spreadMs: 300, share: 100, shape: 'normal', correlation: 0 },
  }
  const messages = Array.from({ length: 5_000 }, (_, n) => `A>B note x #${n}`)

  test('partition precedes loss: a partitioned message is not counted as randomly lost', () => {
    const wire = createTestNetwork(faults, [onAllLinks('loss', 100), { type: 'one-way', params: allLinks }])
    expect(
      messages.every(message => {
        const outcome = wire.outcome(message, 0)
        return 'lost' in outcome && outcome.lost === 'cut'
      }),
    ).toBe(true)
  })

  test('loss precedes duplication: a lost message has no copies, and others keep theirs', () => {
    const [both, alone] = [
      createTestNetwork(faults, [
        { ...onAllLinks('duplicate', 50), id: 'd' },
        { ...onAllLinks('loss', 50), id: 'l' },
      ]),
      createTestNetwork(faults, [{ ...onAllLinks('duplicate', 50), id: 'd' }]),
    ]
    const surviving = messages.flatMap(message => {
      const outcome = both.outcome(message, 0)
      return 'lost' in outcome ? [] : [{ message, copies: outcome.copies }]
    })
    expect(surviving.map(({ copies }) => copies)).toEqual(surviving.map(({ message }) => alone.copies(message, 0)))
    expect(Math.abs(surviving.length - 2_500)).toBeLessThan(3 * Math.sqrt(1_250))
  })

  test('duplication precedes corruption: each copy is corrupted independently', () => {
    const wire = createTestNetwork(faults, [
      onAllLinks('duplicate', 100),
      onAllLinks('corrupt', 50, { damage: 'caught by a checksum' }),
    ])
    const damaged = messages.map(message => wire.copies(message, 0).filter(copy => copy.corrupted !== null).length)
    // A quarter of the pairs have no corrupted copy, half have one, and a quarter have two.
    for (const [count, share] of [
      [0, 0.25],
      [1, 0.5],
      [2, 0.25],
    ] as const) {
      expect(Math.abs(damaged.filter(subject => subject === count).length - share * 5_000)).toBeLessThan(
        3 * Math.sqrt(5_000 * share * (1 - share)),
      )
    }
  })

  test('rate limit precedes latency: a slow message does not delay the queue', () => {
    const subject = createHarness({ latency: { shape: 'constant', ms: 100 } })
    subject.fault(
      500,
      'l',
      'latency',
      { ...definitions.latency.sample, from: ['A'], to: ['B'], extraMs: 5_000, shape: 'constant', share: 100 },
      null,
    )
    subject.fault(500, 'r', 'rate', { from: ['A'], to: ['B'], perMinute: 60, queue: 10, drop: 'newest' }, null)
    for (let n = 0; n < 5; n++) subject.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    subject.sim.runUntil(60_000)
    expect(subject.factsOfKind('delivered').map(fact => fact.atMs)).toEqual([6_100, 7_100, 8_100, 9_100, 10_100])
  })

  test('latencies add up, each drawn independently', () => {
    const latency = { shape: 'uniform', minMs: 100, maxMs: 400 } as const
    const [both, first, second] = [['one', 'two'], ['one'], ['two']].map(ids =>
      createTestNetwork(
        faults,
        ids.map(id => ({ ...extra, id })),
        { latency },
      ),
    )
    const none = createTestNetwork(faults, [onAllLinks('duplicate', 1)], { latency })
    for (const message of messages) {
      const ms = (wire: typeof both): number => wire?.copies(message, 0)[0]?.ms ?? NaN
      expect(ms(both)).toBe(ms(first) + ms(second) - ms(none))
    }
  })

  test('partition on arrival precedes hold: a partitioned message is lost, not held', () => {
    const subject = createHarness({ latency: { shape: 'constant', ms: 1_000 } })
    subject.fault(500, 'h', 'hold', { from: ['A'], to: ['B'] }, 5_000)
    subject.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    subject.fault(1_500, 'c', 'partition', { side: ['A'] }, 1_000)
    subject.act(3_000, 0, { kind: 'say', to: 'B', text: 'x' })
    subject.sim.runUntil(60_000)
    expect(subject.factsOfKind('lost').map(fact => [fact.message, fact.atMs, fact.reason])).toEqual([
      ['A>B note x #1', 2_000, 'cut'],
    ])
    expect(subject.factsOfKind('delivered').map(fact => [fact.message, fact.atMs])).toEqual([['A>B note x #2', 5_500]])
  })

  test('hold precedes reordering: a released message may still wait to be overtaken', () => {
    const subject = createHarness({ latency: { shape: 'constant', ms: 100 } })
    subject.fault(500, 'h', 'hold', { from: ['A'], to: ['B'] }, 5_000)
    subject.fault(500, 'o', 'reorder', { from: ['A'], to: ['B'], share: 100, gap: 1 }, 10_000)
    subject.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    subject.sim.runUntil(60_000)
    expect(subject.factsOfKind('held').map(fact => [fact.atMs, fact.why])).toEqual([
      [1_100, 'hold'],
      [5_500, 'overtaken'],
    ])
    expect(subject.factsOfKind('delivered').map(fact => fact.atMs)).toEqual([10_500])
  })
})

test.each([
  ['ends', 'partition', { side: ['A'] }, 5_000],
  ['opens', 'flapping', { side: ['A'], everyMs: 5_000 }, 20_000],
] as const)(
  'changes within one millisecond are atomic: a resuming node is not affected by a partition that %s then',
  (_verb, faultType, params, durationMs) => {
    const specs = [
      ['pause', { nodes: ['A'] }, 5_000],
      [faultType, params, durationMs],
    ] as const
    for (const order of [specs, specs.toReversed()]) {
      const subject = createHarness({ level: 'L2', latency: { shape: 'constant', ms: 100 } })
      for (const [type, faultParams, ms] of order) subject.fault(2_000, type, type, faultParams, ms)
      subject.act(3_000, 0, { kind: 'say', to: 'B', text: 're' })
      subject.sim.runUntil(11_999)
      expect(subject.factsOfKind('lost')).toEqual([])
      // The resume is attributed to the end of the pause, not to the other fault.
      expect(subject.factsOfKind('resumed').map(fact => fact.because)).toEqual([
        subject.factsOfKind('fault-ended').flatMap(fact => (fact.fault === 'pause' ? [fact.n] : [])),
      ])
      expect(subject.factsOfKind('delivered').map(fact => [fact.node, fact.atMs])).toEqual([['B', 7_100]])
    }
  },
)

test('a duplicated message counts only once when overtaking', () => {
  const subject = createHarness({ latency: { shape: 'constant', ms: 100 } })
  const link = { from: ['A'], to: ['B'] }
  subject.fault(500, 'd', 'duplicate', { ...link, share: 100 }, null)
  subject.fault(500, 'o', 'reorder', { ...link, share: 20, gap: 3 }, null)
  for (let n = 0; n < 500; n++) subject.act(1_000 + 50 * n, 0, { kind: 'say', to: 'B', text: 'x' })
  subject.sim.runUntil(24_000)
  const numberOf = (message: string): number => Number(message.split('#')[1])
  const arrivals = subject.factsOfKind('delivered')
  const passed = subject
    .factsOfKind('released')
    .map(
      ({ message, n }) =>
        new Set(
          arrivals.flatMap(fact => (fact.n < n && numberOf(fact.message) > numberOf(message) ? [fact.message] : [])),
        ).size,
    )
  expect(passed.length).toBeGreaterThan(100)
  // The last overtaking message triggers the release and is delivered just after it.
  expect(new Set(passed)).toEqual(new Set([2]))
})

test('the slower of two rate limits applies exactly while it is active', () => {
  const limit = (perMinute: number): FaultParams => ({ from: ['A'], to: ['B'], perMinute, queue: 10, drop: 'newest' })
  for (const before of [true, false]) {
    const subject = createHarness({ latency: { shape: 'constant', ms: 100 } })
    if (before) subject.fault(500, 'slow', 'rate', limit(1), 4_500)
    subject.fault(500, 'quick', 'rate', limit(60), null)
    if (!before) subject.fault(500, 'slow', 'rate', limit(1), 4_500)
    for (let n = 0; n < 6; n++) subject.act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    subject.fault(6_500, 'again', 'rate', limit(6), 5_000)
    subject.sim.runUntil(60_000)
    // Each message leaves ten seconds after the previous one, or when the slower limit ends.
    expect(subject.factsOfKind('delivered').map(fact => fact.atMs)).toEqual([
      1_100, 5_100, 6_100, 11_600, 12_600, 13_600,
    ])
  }
})

test('of a crash and a power failure, the first decides whether unsynced writes are lost', () => {
  for (const types of [
    ['crash', 'power-cut'],
    ['power-cut', 'crash'],
  ]) {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: false })
    types.forEach((type, n) => fault(2_000, `f${n}`, type, { nodes: ['A'] }, 1_000))
    expect(sim.self(0).disk).toEqual({ value: types[0] === 'crash' ? 7 : 0 })
    expect(factsOfKind('crashed')).toMatchObject([{ lostWrite: types[0] !== 'crash' }])
  }
})

describe('overlapping clock faults', () => {
  const clockSkewAfter = (specs: readonly (readonly [string, FaultParams])[], atMs: number): number => {
    const subject = createHarness()
    specs.forEach(([type, params], n) => subject.fault(2_000, `f${n}`, type, params, null))
    subject.sim.runUntil(atMs)
    return subject.sim.self(0).clockMs - subject.sim.self(1).clockMs
  }
  const nodes = ['A']
  test('shifts add up in either order, even if one alone would go below 0', () => {
    const [back, ahead] = [
      ['clock-bump', { nodes, byMs: -60_000 }],
      ['clock-bump', { nodes, byMs: 59_000 }],
    ] as const
    expect(clockSkewAfter([back, ahead], 3_000)).toBe(-1_000)
    expect(clockSkewAfter([ahead, back], 3_000)).toBe(-1_000)
  })
  test('total drift is clamped, so the clock keeps running and timers fire', () => {
    for (const [drifts, atMs] of [
      [[-300, -300, -300, -100], 22_000],
      [[-300, -300, -300, -300], 22_000],
      [[300, 300, 300, 300], 4_053],
    ] as const) {
      const subject = createHarness()
      drifts.forEach((msPerSecond, n) => subject.fault(2_000, `f${n}`, 'clock-drift', { nodes, msPerSecond }, null))
      subject.act(3_000, 0, { kind: 'wind', inMs: drifts[0] < 0 ? 1_900 : 2_000 })
      subject.sim.runUntil(60_000)
      expect(subject.factsOfKind('timer').map(fact => fact.atMs)).toEqual([atMs])
    }
  })
  test('drifts add up, and a strobe every 200 ms loses none of the drift', () => {
    const [slow, quick, strobe] = [
      ['clock-drift', { nodes, msPerSecond: -9 }],
      ['clock-drift', { nodes, msPerSecond: 10 }],
      ['clock-strobe', { nodes, byMs: 100, everyMs: 200 }],
    ] as const
    expect(clockSkewAfter([slow, quick], 302_000)).toBe(300)
    expect(clockSkewAfter([strobe, slow, quick], 302_000)).toBe(400)
    expect(clockSkewAfter([strobe, slow, quick], 302_200)).toBe(300)
  })
})

test('a loss across two partitions blames the same one, whichever began first', () => {
  const blamed = [
    ['p', 'q'],
    ['q', 'p'],
  ].map(ids => {
    const { act, fault, factsOfKind } = createHarness()
    for (const id of ids) fault(500, id, 'partition', { side: ['A'] }, null)
    act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    return factsOfKind('fault-started').find(({ n }) => n === factsOfKind('lost')[0]?.because[0])?.fault
  })
  expect(blamed).toEqual(['p', 'p'])
})
