import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import { decideByZones } from '#shared/consistency/linearizable/zones.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { hasOrder } from './has-order.ts'
import type { Mutation } from './mutation.ts'
import { withMutations } from './mutation.ts'
import type { Random } from '../random.ts'
import { createRandom } from '../random.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

interface Zones {
  decideByZones: typeof decideByZones
}
const COUNT = sampleSize({ test: 10_000, soak: 100_000 })

/**
 * Generates up to six operations with random intervals and distinct written values. Most reads return a written value
 * or the initial one.
 */
function uniqueHistory(random: Random): { init: Json; operations: Operation[] } {
  const count = 2 + random(5)
  const init = random(2) === 0 ? null : 0
  const lostTenths = random(4)
  const positions = Array.from({ length: 2 * count }, (_, index) => index)
  const take = (): number => positions.splice(random(positions.length), 1)[0]!
  const operations = Array.from({ length: count }, (_, id): Operation => {
    const [a, b] = [take(), take()]
    const lost = random(10) < lostTenths
    const write = random(5) < 2
    return {
      id,
      client: id,
      f: write ? 'write' : 'read',
      key: null,
      arg: write ? id + 1 : null,
      status: lost ? (random(4) === 0 ? 'fail' : 'info') : 'ok',
      call: Math.min(a, b),
      ret: lost ? null : Math.max(a, b),
      result: undefined,
    }
  })
  const written = operations
    .filter(({ f, status }) => f === 'write' && (status !== 'fail' || random(8) === 0))
    .map(({ arg }) => arg)
  for (const item of operations) {
    if (item.f === 'read' && item.status === 'ok' && random(12) !== 0)
      item.result =
        random(6) === 0 || written.length === 0 ? (random(12) === 0 ? 77 : init) : written[random(written.length)]!
  }
  return { init, operations }
}

/**
 * Returns the first seed for which brute force disagrees with the verdict or the witness, and the count of each
 * verdict.
 */
function compareZones(
  decide: Zones['decideByZones'],
  count: number,
): { seed: number | null; fine: number; violated: number; sizes: number[] } {
  const counts = { fine: 0, violated: 0 }
  const sizes = Array.from({ length: 7 }, () => 0)
  for (let seed = 1; seed <= count; seed++) {
    const { init, operations } = uniqueHistory(createRandom(seed))
    const model = createModel('register', init)
    const zones = decide(operations, init)
    const fine = hasOrder(model, operations, [init])
    if (zones?.verdict !== (fine ? 'fine' : 'violated')) return { seed, ...counts, sizes }
    counts[zones.verdict]++
    if (zones.verdict === 'fine') continue
    if (hasOrder(model, zones.operations, [init])) return { seed, ...counts, sizes }
    sizes[zones.operations.length]!++
  }
  return { seed: null, ...counts, sizes }
}

let id = 0
const op = (
  f: 'read' | 'write',
  value: Json,
  call: number,
  ret: number | null,
  status: Operation['status'] = ret === null ? 'info' : 'ok',
): Operation => ({
  id: id++,
  client: 0,
  f,
  key: null,
  arg: f === 'write' ? value : null,
  status,
  call,
  ret,
  result: f === 'read' && status === 'ok' ? value : undefined,
})

describe('the zone algorithm for registers with distinct values', { tags: 'slow' }, () => {
  test(`agrees with brute force on ${COUNT} small random histories, and each witness is a violation`, () => {
    const compared = compareZones(decideByZones, COUNT)
    expect(compared).toMatchObject({ seed: null })
    expect(Math.min(compared.fine, compared.violated)).toBeGreaterThan(COUNT / 5)
    expect(compared.sizes.map(count => count > 0)).toEqual([false, true, true, true, true, true, true])
  })

  const zones = 'linearizable/zones.ts'
  const mutations: [string, Mutation[]][] = [
    [
      'a read may end before its write begins',
      [{ file: zones, from: 'if (write >= 0 && endOf', to: 'if (write < -1 && endOf' }],
    ],
    [
      'forward zones are not compared with each other',
      [
        {
          file: zones,
          from: 'for (let index = 1; index < forward.length; index++)',
          to: 'for (let index = 1; index < 0; index++)',
        },
      ],
    ],
    [
      'forward zones are not sorted',
      [{ file: zones, from: 'forward.sort((a, b) => firstEnd[a]! - firstEnd[b]!)', to: '' }],
    ],
    [
      'backward zones are not looked at',
      [{ file: zones, from: 'if (firstEnd[cluster]! <= lastCall[cluster]!) continue', to: 'continue' }],
    ],
    [
      'a backward zone conflicts when it only overlaps',
      [{ file: zones, from: '&& firstEnd[cluster]! < lastCall[enclosing]!', to: '' }],
    ],
    [
      'an unanswered write has ended',
      [
        {
          file: zones,
          from: `(status === 'ok' && ret !== null ? ret : Infinity)`,
          to: `(status === 'ok' && ret !== null ? ret : -1)`,
        },
      ],
    ],
    ['a failed write is read', [{ file: zones, from: ` || (f === 'write' && status === 'fail')`, to: '' }]],
    [
      'the first value has no zone',
      [
        {
          file: zones,
          from: 'for (let cluster = 0; cluster < firstEnd.length; cluster++) if',
          to: 'for (let cluster = 1; cluster < firstEnd.length; cluster++) if',
        },
      ],
    ],
    [
      'a witness leaves out where a value comes from',
      [
        { file: zones, from: ', this.writeOf[a]!, this.writeOf[b]!]', to: ']' },
        { file: zones, from: '.map(index => this', to: '.slice(1).map(index => this' },
      ],
    ],
    ['a witness relaxes a write whose end it needs', [{ file: zones, from: ` && !ended.includes(index) ?`, to: ' ?' }]],
  ]
  test.each(mutations)('the comparison detects a mutation: %s', async (_, changes) => {
    // A mutant that throws also counts as disagreeing.
    const decided =
      (mutant: Zones): Zones['decideByZones'] =>
      (operations, init) => {
        try {
          return mutant.decideByZones(operations, init)
        } catch {
          return null
        }
      }
    expect(
      await withMutations(zones, changes, (mutant: Zones) => compareZones(decided(mutant), COUNT).seed),
    ).not.toBeNull()
  })

  test('returns null if its precondition does not hold', () => {
    expect(decideByZones([op('write', 1, 0, 1), op('write', 1, 2, 3)], null)).toBeNull()
    expect(
      decideByZones([op('write', [1, { a: 2, b: 3 }], 0, 1), op('write', [1, { b: 3, a: 2 }], 2, 3)], null),
    ).toBeNull()
    expect(decideByZones([op('write', 0, 0, 1)], 0)).toBeNull()
    expect(decideByZones([{ ...op('write', [0, 1], 0, 1), f: 'cas' }], 0)).toBeNull()
  })

  test('supports arrays and objects as values, and distinguishes 1 from "1"', () => {
    const item = op('write', [3, { a: 1, b: 2 }], 0, 1)
    expect(decideByZones([item, op('read', [3, { b: 2, a: 1 }], 2, 3)], null)).toEqual({ verdict: 'fine' })
    const read = op('read', [3, { b: 1, a: 1 }], 2, 3)
    expect(decideByZones([item, read], null)).toEqual({ verdict: 'violated', operations: [read] })
    const text = op('read', '1', 2, 3)
    expect(decideByZones([op('write', 1, 0, 1), text], null)).toEqual({ verdict: 'violated', operations: [text] })
  })

  test('finds one stale read among 50,000 operations, with a witness of three', () => {
    const operations = Array.from({ length: 25_000 }, (_, n) => [
      op('write', n + 1, 4 * n, 4 * n + 1),
      op('read', n + 1, 4 * n + 2, 4 * n + 3),
    ]).flat()
    expect(decideByZones(operations, 0)).toEqual({ verdict: 'fine' })
    const stale = { ...operations[40_001]!, result: 20_000 }
    const result = decideByZones(operations.with(40_001, stale), 0)
    expect(result).toEqual({ verdict: 'violated', operations: [operations[39_998], operations[40_000], stale] })
  })
})
