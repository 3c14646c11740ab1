import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { highestAckedByMajority } from '#shared/missions/kit/raft.ts'
import {
  countAttempt,
  createAttemptCounters,
  attemptKey,
  buildMessageId,
  getIdPrefix,
} from '#shared/sim/network/send.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import { mixAction, mixMessage, mixValue } from '#shared/sim/engine/digest.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { finalizeHash, hashOneOffText, hashParts, hashText, mix } from '#shared/sim/engine/hash.ts'
import type { MessageIdPrefixCache } from '#shared/sim/model/run.ts'
import { findInboxIndex } from '#shared/sim/engine/inbox.ts'
import { ATTEMPT_COUNTERS_MAX, TIMER_HISTORY_MAX } from '#shared/sim/model/limits.ts'
import { hasFired, recordFired } from '#shared/sim/node/timers.ts'
import { createHarness } from '../probe.ts'
import { propertyRuns } from '../../../helpers/sample-sizes.ts'

/** Checks each optimised path against its naive definition. */

/** Computes a string's hash without any cache. */
function slowHash(text: string): number {
  let h = text.length
  for (const unit of text.split('')) h = mix(h, unit.charCodeAt(0))
  return finalizeHash(h)
}

describe('hashes', () => {
  test('cached, repeated, single-character and piecewise hashes match the definition', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ maxLength: 40 }), { minLength: 1, maxLength: 8 }), texts => {
        for (const text of [...texts, ...texts, 'A', '']) {
          expect(hashText(text)).toBe(slowHash(text))
          expect(hashOneOffText(text)).toBe(slowHash(text))
          expect(hashOneOffText(text)).toBe(slowHash(text))
        }
        const [first = '', second = '', third = ''] = texts
        const whole = first + second + third
        expect(hashParts(whole, first, second, third)).toBe(slowHash(whole))
        expect(hashOneOffText(whole)).toBe(slowHash(whole))
        expect(hashOneOffText(`${whole}.`)).toBe(slowHash(`${whole}.`))
      }),
      propertyRuns({ test: 100, soak: 3_000 }),
    )
  })

  test('a message id is built from its parts and has the hash of the whole string', () => {
    const ids = ['A', 'B', 'C']
    const prefixes: MessageIdPrefixCache = ids.flatMap(() => ids.map(() => new Map()))
    for (const [from, to, kind, about, attempt] of [
      [0, 1, 'heartbeat', '3.17', 1],
      [0, 1, 'heartbeat', '3.18', 2],
      [2, 0, 'request-vote', '4', 12],
      [0, 1, 'heartbeat', '3.17', 1],
    ] as const) {
      const message = buildMessageId(getIdPrefix(prefixes, ids, from, to, kind), about, attempt)
      expect(message).toBe(`${ids[from]}>${ids[to]} ${kind} ${about} #${attempt}`)
      expect(hashOneOffText(message)).toBe(slowHash(message))
    }
    const key = (to: number, kind: string, about: string): number =>
      attemptKey(getIdPrefix(prefixes, ids, 0, to, kind), about)
    expect(
      new Set([
        key(1, 'heartbeat', '1'),
        key(2, 'heartbeat', '1'),
        key(1, 'vote', '1'),
        key(1, 'heartbeat', '2'),
        key(1, 'heartbeat', '1'),
      ]).size,
    ).toBe(4)
  })

  test('messages and actions hash like any object, whatever key layout is cached', async () => {
    const value = fc.oneof(
      fc.boolean(),
      fc.integer(),
      fc.string({ maxLength: 5 }),
      fc.constant(undefined),
      fc.constant(null),
      fc.double({ noNaN: true }),
    )
    const object = fc.record(
      { kind: fc.constantFrom('a', 'b', 'toString'), ...Object.fromEntries(['x', 'y', 'z'].map(key => [key, value])) },
      { requiredKeys: ['kind'] },
    )
    await fc.assert(
      fc.property(object, fc.integer(), (item, h) => {
        expect(mixMessage(h, item)).toBe(mixValue(h, item))
        const reversed = Object.fromEntries(Object.entries(item).reverse())
        expect(mixAction(h, { ...reversed, kind: item.kind })).toBe(mixValue(h, item))
      }),
      propertyRuns({ test: 100, soak: 3_000 }),
    )
  })

  test('values of different types, and large integers, hash differently', () => {
    const values = [
      0,
      1,
      -1,
      2,
      2 ** 31 - 1,
      -(2 ** 31),
      2 ** 31,
      2 ** 32,
      2 ** 32 + 1,
      -(2 ** 32),
      2 ** 53,
      0.5,
      1.5,
      '',
      '0',
      '1',
      'true',
      true,
      false,
      null,
      [],
      [0],
      [[0]],
      [0, 0],
      {},
      { a: 0 },
      { a: [0] },
      { a: {} },
    ]
    expect(new Set(values.map(value => mixValue(1, value) >>> 0)).size).toBe(values.length)
    // The two words of a large integer must not be confused with neighbouring values.
    expect(mixValue(1, [3 * 2 ** 32 + 1, 4, 5])).not.toBe(mixValue(1, [1, 4 * 2 ** 32 + 3, 5]))
  })
})

describe('attempt counters', () => {
  test('count like a map while nothing is evicted', async () => {
    const hash = fc.integer({ min: -40, max: 40 }).map(n => Math.imul(n, 0x9e3779b1))
    await fc.assert(
      fc.property(fc.array(hash, { maxLength: 300 }), hashes => {
        const attempts = createAttemptCounters()
        const counts = new Map<number, number>()
        for (const key of hashes) {
          counts.set(key, (counts.get(key) ?? 0) + 1)
          expect(countAttempt(attempts, key)).toBe(counts.get(key))
        }
      }),
      propertyRuns({ test: 100, soak: 3_000 }),
    )
  })

  test('stay within their size limit and retain recent messages', { tags: 'slow' }, () => {
    const attempts = createAttemptCounters()
    const miscounted = Array.from({ length: 5 * ATTEMPT_COUNTERS_MAX }, (_, n) => n).filter(
      n =>
        countAttempt(attempts, finalizeHash(n) | 0) !== 1 ||
        countAttempt(attempts, finalizeHash(Math.max(0, n - 500)) | 0) <= 1,
    )
    expect(miscounted).toEqual([])
    expect(attempts.reduce((total, bucket) => total + bucket.length, 0)).toBeLessThanOrEqual(2 * ATTEMPT_COUNTERS_MAX)
  })
})

test('a generator with cached purposes gives the same draws as drawBetween', () => {
  const rng = createRng(7, 'C')
  for (const key of ['term 1', 'term 2', 'term 1', '']) {
    for (const purpose of ['timeout', 'rest', 'timeout'])
      expect(rng.between(purpose, key, 5, 5_000)).toBe(drawBetween(7, `C ${purpose}`, hashText(key), 0, 5, 5_000))
  }
})

test('hasFired is true exactly for the recorded due times', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 12 }), { maxLength: TIMER_HISTORY_MAX }), dues => {
      const node = createHarness().sim.world.nodes[0]
      if (node === undefined) throw new Error('the first node is gone')
      dues.forEach((dueMs, n) => {
        recordFired(node, 'heartbeat', dueMs)
        for (let ms = -1; ms < 14; ms++) expect(hasFired(node, 'heartbeat', ms)).toBe(dues.slice(0, n + 1).includes(ms))
        expect(hasFired(node, 'election', dueMs)).toBe(false)
      })
    }),
    propertyRuns({ test: 30, soak: 300 }),
  )
})

test('findInboxIndex agrees with a forward search', () => {
  const inbox = [3, 4, 5, 9].map(n => ({ n, from: 'A', body: { kind: 'x' }, atMs: 0, handled: false }))
  for (let n = 0; n < 12; n++) expect(findInboxIndex(inbox, n)).toBe(inbox.findIndex(item => item.n === n))
  expect(findInboxIndex([], 1)).toBe(-1)
})

test('highestAckedByMajority agrees with sorting', async () => {
  const acks = fc.dictionary(fc.constantFrom('A', 'B', 'C', 'D', 'E', 'F'), fc.integer({ min: 0, max: 9 }))
  await fc.assert(
    fc.property(acks, fc.integer({ min: 2, max: 4 }), (ackTimes, majority) => {
      const sorted = Object.values(ackTimes).sort((a, b) => b - a)
      expect(highestAckedByMajority(ackTimes, majority)).toBe(sorted[majority - 2] ?? null)
    }),
    propertyRuns({ test: 100, soak: 3_000 }),
  )
})
