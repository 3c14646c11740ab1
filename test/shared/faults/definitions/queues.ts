import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { LINK_BUFFER_MAX } from '#shared/sim/model/limits.ts'
import { createHarness } from '../../sim/probe.ts'
import type { Harness } from '../../sim/probe.ts'
import { withLinkEffect, linkScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { DRAWS, ensure, ensureEqual, ensureProportion } from '../statistics.ts'
import { randomIntegers } from '../test-network.ts'

/** Checks the faults that hold messages on a link against naive reference queues. */

const ROUNDS = 10
const LATENCY_MS = 40
export const attemptOf = (message: string): number => Number(message.split('#')[1])

/** Sends `count` messages from A to B at random intervals. Returns the send times, with message n at index n - 1. */
export function sendMessages(
  { act }: Harness,
  count: number,
  fromMs: number,
  gapMs: readonly [number, number],
  what: string,
): number[] {
  const next = randomIntegers(what)
  let atMs = fromMs
  return Array.from({ length: count }, () => {
    atMs += next(...gapMs)
    act(atMs, 0, { kind: 'say', to: 'B', text: 'x' })
    return atMs
  })
}

/** Simulates a queue millisecond by millisecond. Returns each message's departure time, or null if it is dropped. */
function referenceQueue(
  sentAtMs: readonly number[],
  intervalMs: number,
  queueMax: number,
  drop: 'newest' | 'oldest',
): (number | null)[] {
  const departures: (number | null)[] = sentAtMs.map(() => null)
  const waiting: number[] = []
  let freeAtMs = 0
  let next = 0
  const leave = (n: number | undefined, atMs: number): void => {
    if (n === undefined) return
    departures[n] = atMs
    freeAtMs = atMs + intervalMs
  }
  for (let atMs = sentAtMs[0] ?? 0; next < sentAtMs.length || waiting.length > 0; atMs++) {
    if (atMs >= freeAtMs) leave(waiting.shift(), atMs)
    for (; sentAtMs[next] === atMs; next++) {
      if (atMs >= freeAtMs) leave(next, atMs)
      else if (waiting.length < queueMax) waiting.push(next)
      else if (drop === 'oldest' && queueMax > 0) {
        waiting.shift()
        waiting.push(next)
      }
    }
  }
  return departures
}

function checkRateLimit(registry: FaultRegistry): void {
  const cases = [
    [600, 4, 'newest'],
    [600, 4, 'oldest'],
    [1_200, 0, 'newest'],
    [1_200, 0, 'oldest'],
    [701, 1, 'oldest'],
    [3_000, 100, 'newest'],
    [6_000, 100, 'oldest'],
    [430, 20, 'newest'],
    [6_000, 1, 'newest'],
    [1_000, 12, 'oldest'],
  ] as const
  cases.forEach(([perMinute, queue, drop], round) => {
    const intervalMs = Math.round(60_000 / perMinute)
    const harness = createHarness({ registry, seed: round, latency: { shape: 'constant', ms: LATENCY_MS } })
    harness.fault(500, 'f', 'rate', { from: ['A'], to: ['B'], perMinute, queue, drop }, null)
    // Send slightly more than the limit admits.
    const sentAtMs = sendMessages(
      harness,
      DRAWS / cases.length,
      1_000,
      [0, Math.floor(intervalMs * 1.9)],
      `rate ${round}`,
    )
    const expected = referenceQueue(sentAtMs, intervalMs, queue, drop)
    harness.sim.runUntil((sentAtMs.at(-1) ?? 0) + 101 * intervalMs + LATENCY_MS)
    const actual: (number | null)[] = sentAtMs.map(() => -1)
    for (const fact of harness.factsOfKind('delivered')) actual[attemptOf(fact.message) - 1] = fact.atMs - LATENCY_MS
    for (const fact of harness.factsOfKind('lost')) {
      ensureEqual(fact.reason, 'rate', 'loss reason')
      actual[attemptOf(fact.message) - 1] = null
    }
    ensureEqual(
      actual,
      expected,
      `departure times at ${perMinute} per minute, queue capacity ${queue}, ${drop} dropped`,
    )
  })
}

export const rate: FaultDefinition = {
  sample: { from: ['A', 'B'], to: ['C', 'D'], perMinute: 20, queue: 2, drop: 'oldest' },
  scope: linkScope,
  checks: {
    'the queue drains at the configured rate': {
      verify: checkRateLimit,
      mutants: {
        'drains 3% too fast': withLinkEffect(({ rate: effect }) =>
          effect === undefined ? null : { rate: { ...effect, intervalMs: Math.floor(effect.intervalMs * 0.97) } },
        ),
        'capacity is too large by one': withParams(params => ({ ...params, queue: Number(params['queue']) + 1 })),
        'drops from the wrong end': withParams(params => ({
          ...params,
          drop: params['drop'] === 'oldest' ? 'newest' : 'oldest',
        })),
      },
    },
  },
}

const reordering = (share: number, gap: number): FaultParams => ({ from: ['A'], to: ['B'], share, gap })

/** Returns, for each message, how many later ones arrived before it. */
function countOvertakes(order: readonly number[]): Map<number, number> {
  const passed = new Map<number, number>()
  order.forEach((n, index) => {
    // Overtaking messages arrive fewer than a hundred positions ahead.
    passed.set(n, order.slice(Math.max(0, index - 100), index).filter(other => other > n).length)
  })
  return passed
}

function checkReordering(registry: FaultRegistry): void {
  for (let round = 0; round < ROUNDS; round++) {
    const [share, gap, steady] = [
      [25, 1, true],
      [20, 3, true],
      [60, 2, true],
      [5, 10, true],
      [30, 4, false],
    ][round % 5] as [number, number, boolean]
    const harness = createHarness({
      registry,
      seed: round,
      latency: steady ? { shape: 'constant', ms: LATENCY_MS } : { shape: 'uniform', minMs: 20, maxMs: 120 },
    })
    harness.fault(500, 'f', 'reorder', reordering(share, gap), null)
    const messages = DRAWS / ROUNDS
    const sentAtMs = sendMessages(harness, messages, 1_000, [1, 20], `reorder ${round}`)
    harness.sim.runUntil((sentAtMs.at(-1) ?? 0) + 30_000)
    const delivered = harness.factsOfKind('delivered')
    ensureEqual(delivered.length, messages, 'nothing is lost')
    const waited = harness.factsOfKind('held').map(fact => attemptOf(fact.message))
    ensureProportion(waited.length, messages, share / 100, `${share}% wait to be overtaken`)
    const passed = countOvertakes(delivered.map(fact => attemptOf(fact.message)))
    const late = new Set(waited)
    // The last messages have too few successors to overtake them.
    const checked = Array.from({ length: messages - 100 }, (_, n) => n + 1)
    if (steady)
      ensureEqual(
        checked.map(n => passed.get(n)),
        checked.map(n => (late.has(n) ? gap : 0)),
        `overtake count per message with a gap of ${gap}`,
      )
    else
      for (const n of checked)
        if (late.has(n)) ensure((passed.get(n) ?? -1) >= gap, `message ${n} is overtaken by at least ${gap}`)
  }
}

export const reorder: FaultDefinition = {
  sample: { from: ['D'], to: ['A', 'B'], share: 80, gap: 2 },
  scope: linkScope,
  checks: {
    'which messages are overtaken, and by how many': {
      verify: checkReordering,
      mutants: {
        'gap is too small by one': withLinkEffect(({ reorder: effect }) =>
          effect === undefined || effect.gap === 1
            ? { ...(effect === undefined ? {} : { reorder: effect }) }
            : { reorder: { ...effect, gap: effect.gap - 1 } },
        ),
        'gap is too large by one': withParams(params => ({ ...params, gap: Number(params['gap']) + 1 })),
        'reorders too rarely': withParams(params => ({ ...params, share: Number(params['share']) * 0.9 })),
        'by luck': withLinkEffect(({ reorder: effect }) => ({
          latency: { shape: 'constant', ms: 50 },
          latencyPpm: effect?.ppm ?? 0,
        })),
      },
    },
  },
}

/**
 * Runs repeated holds of 200 messages over a link with random latency. All must arrive when the hold ends, in the order
 * in which they would have arrived.
 */
function checkHold(registry: FaultRegistry): void {
  const messages = 200
  for (let round = 0; round < ROUNDS; round++) {
    const harness = createHarness({ registry, seed: round, latency: { shape: 'uniform', minMs: 20, maxMs: 400 } })
    let fromMs = 1_000
    const expected: [number, number][] = []
    for (let hold = 0; hold < DRAWS / messages / ROUNDS; hold++) {
      const before = harness.facts.length
      harness.fault(fromMs, 'f', 'hold', { from: ['A'], to: ['B'] }, 3_000)
      const sentAtMs = sendMessages(harness, messages, fromMs, [0, 27], `hold ${round} ${hold}`)
      const due = harness.facts
        .slice(before)
        .flatMap((fact): [number, number][] =>
          fact.kind === 'sent' ? [[(fact.arrivals[0] ?? 0) + fact.atMs, attemptOf(fact.message)]] : [],
        )
      const endMs = fromMs + 3_000
      // Messages are ordered by when they reached the end of the link, then by send order. One that is due in the exact
      // millisecond of the release is never held, and goes first.
      const releaseOrder = (atMs: number): number => (atMs === endMs ? endMs - 0.5 : Math.max(atMs, endMs))
      expected.push(
        ...due
          .toSorted(([a, m], [b, n]) => releaseOrder(a) - releaseOrder(b) || a - b || m - n)
          .map(([atMs, n]): [number, number] => [Math.max(atMs, endMs), n]),
      )
      fromMs = Math.max(endMs, sentAtMs.at(-1) ?? 0) + 1_000
    }
    harness.sim.runUntil(fromMs)
    ensureEqual(harness.factsOfKind('lost').length, 0, 'nothing is lost')
    ensureEqual(
      harness.factsOfKind('delivered').map((fact): [number, number] => [fact.atMs, attemptOf(fact.message)]),
      expected,
      'all arrive when the hold ends, in order',
    )
  }
}

/** Checks the capacity of a link's hold buffer. */
function checkOverflow(registry: FaultRegistry): void {
  const harness = createHarness({ registry })
  harness.fault(500, 'f', 'hold', { from: ['A'], to: ['B'] }, 30_000)
  sendMessages(harness, LINK_BUFFER_MAX + 9, 1_000, [1, 1], 'too many')
  harness.sim.runUntil(40_000)
  ensureEqual(
    harness.factsOfKind('lost').map(fact => [attemptOf(fact.message), fact.reason]),
    Array.from({ length: 9 }, (_, n) => [LINK_BUFFER_MAX + n + 1, 'overflow']),
    'messages that overflow the buffer are lost',
  )
  ensureEqual(harness.factsOfKind('delivered').length, LINK_BUFFER_MAX, 'the rest arrives')
}

const dropped = withLinkEffect(() => ({ partitioned: true }))

export const hold: FaultDefinition = {
  sample: { from: ['A', 'E'], to: ['B', 'E'] },
  scope: linkScope,
  checks: {
    'held messages are delivered in order at the end': {
      verify: checkHold,
      mutants: {
        'drops messages instead': dropped,
        'only delays messages': withLinkEffect(() => ({ latency: { shape: 'constant', ms: 3_000 } })),
        'releases messages every second': fault => ({
          ...fault,
          phaseMs: () => 1_000,
          link: (params, from, to, context) =>
            context.phase % 2 === 1 ? null : (fault.link?.(params, from, to, context) ?? null),
        }),
      },
    },
    'the buffer holds 512 messages': {
      verify: checkOverflow,
      mutants: {
        'buffers nothing': dropped,
        'has an unbounded buffer': withLinkEffect(() => ({ latency: { shape: 'constant', ms: 20_000 } })),
      },
    },
  },
}

/** The probe's adversary holds every message for one second. */
function checkAdversary(registry: FaultRegistry): void {
  const harness = createHarness({ registry })
  harness.fault(500, 'f', 'adversary', { from: ['A'], to: ['B'] }, 30_000)
  for (const to of ['B', 'C']) harness.act(1_000, 0, { kind: 'say', to, text: 'x' })
  harness.sim.runUntil(40_000)
  ensureEqual(
    harness.factsOfKind('delivered').map(({ node, atMs }) => `${node} ${atMs}`),
    ['C 1100', 'B 2100'],
    'only the message on its link is delayed',
  )
}

export const adversary: FaultDefinition = {
  sample: hold.sample,
  scope: linkScope,
  checks: {
    'the mission’s strategy decides on the selected links': {
      verify: checkAdversary,
      mutants: {
        'holds messages until it ends': withLinkEffect(() => ({ hold: true })),
        'takes other links too': withParams(params => ({ ...params, to: ['B', 'C'] })),
      },
    },
  },
}
