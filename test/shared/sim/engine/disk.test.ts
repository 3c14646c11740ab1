import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyDiskChange, snapshotDisk, diffDisk } from '#shared/sim/engine/disk.ts'
import type { Disk } from '#shared/sim/engine/disk.ts'
import { cloneJson, sameJson } from '#shared/util/json.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'

const RUNS = sampleSize({ test: 2_000, soak: 10_000 })

const json = fc.jsonValue({ maxDepth: 2 }).map(value => cloneJson(value) as Json)
/** Two disks with the same parts: a value, and a list that shares some entries. */
const disks = fc
  .record({
    term: json,
    other: json,
    log: fc.array(json, { maxLength: 12 }),
    from: fc.nat(12),
    gone: fc.nat(4),
    added: fc.array(json, { maxLength: 3 }),
  })
  .map(({ term, other, log, from, gone, added }): [Disk, Disk] => [
    { term, log },
    { term: other, log: log.toSpliced(from, gone, ...added) },
  ])

test('applying a diff reproduces the new disk, and equal disks have an empty diff', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(disks, ([before, now]) => {
      expect(applyDiskChange(before, diffDisk(before, now))).toEqual(now)
      expect(applyDiskChange({}, diffDisk({}, now))).toEqual(now)
      expect(diffDisk(before, cloneJson(before))).toEqual({ set: {}, lists: {} })
    }),
    { seed: 1, numRuns: RUNS },
  )
})

test('the diff of an insertion into a long log contains only the new entry', () => {
  const log = Array.from({ length: 1_000 }, (_, n) => ({ n }))
  expect(diffDisk({ log }, { log: cloneJson([...log, { n: 9_999 }]) })).toEqual({
    set: {},
    lists: { log: { start: 1_000, deleteCount: 0, items: [{ n: 9_999 }] } },
  })
  expect(diffDisk({ log }, { log: cloneJson(log.toSpliced(500, 0, { n: -1 })) })).toEqual({
    set: {},
    lists: { log: { start: 500, deleteCount: 0, items: [{ n: -1 }] } },
  })
})

test.each([
  ['repeats its last entry', [1, 1], [1, 1, 1]],
  ['loses one of two equal entries', [1, 1], [1]],
  ['changes in the middle', [1, 2, 3, 4], [1, 9, 4]],
  ['is emptied', [1, 2], []],
])('a diff and a snapshot both reproduce a log that %s', (_, before, now) => {
  expect(applyDiskChange({ log: before }, diffDisk({ log: before }, { log: now }))).toEqual({ log: now })
  expect(snapshotDisk({ log: now }, { log: before })).toEqual({ log: now })
})

test('a snapshot is unaffected by later writes to the disk', () => {
  const disk = { vote: { term: 1 }, log: [{ n: 1 }], immutable: [1] }
  const snapshot = snapshotDisk(disk, { log: [] }, ['immutable'])
  disk.vote.term = 2
  disk.log[0]!.n = 2
  disk.immutable.push(2)
  expect(snapshot).toEqual({ vote: { term: 1 }, log: [{ n: 1 }], immutable: [1] })
})

test(
  'a snapshot equals a deep copy and shares unchanged values with the previous snapshot',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(disks, ([before, now]) => {
        const previous = cloneJson(before)
        const expected = cloneJson(now)
        const copy = snapshotDisk(now, previous)
        expect(copy).toEqual(expected)
        expect(previous).toEqual(before)
        expect(JSON.stringify(copy)).toBe(JSON.stringify(expected))
      }),
      { seed: 2, numRuns: RUNS },
    )
    const earlier = { log: [{ n: 1 }, { n: 2 }] }
    const now = { log: [{ n: 1 }, { n: 5 }, { n: 2 }] }
    const copy = snapshotDisk(now, earlier)
    expect(
      (copy['log'] as object[]).map((entry, index) => entry === [earlier.log[0], undefined, earlier.log[1]][index]),
    ).toEqual([true, false, true])
    // A snapshot never shares mutable entries with the live disk.
    expect((copy['log'] as object[]).some(entry => now.log.includes(entry as { n: number }))).toBe(false)
  },
)

test('a snapshot shares the entries of an immutable list, and reuses an unchanged list', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(disks, ([before, now]) => {
      expect(snapshotDisk(now, cloneJson(before), Object.keys(now))).toEqual(now)
    }),
    { seed: 4, numRuns: RUNS },
  )
  const log = [{ n: 1 }, { n: 2 }]
  const first = snapshotDisk({ log }, {}, ['log'])
  const second = snapshotDisk({ log }, first, ['log'])
  expect([first['log'] === log, second['log'] === first['log']]).toEqual([false, true])
  log.push({ n: 3 })
  expect(first['log']).toEqual([{ n: 1 }, { n: 2 }])
  expect((snapshotDisk({ log }, first, ['log'])['log'] as object[]).every((entry, index) => entry === log[index])).toBe(
    true,
  )
})

test('sameJson agrees with comparing canonical JSON', async () => {
  await fc.assert(
    fc.property(json, json, (one, other) => {
      expect(sameJson(one, other)).toBe(JSON.stringify(one, sortKeys) === JSON.stringify(other, sortKeys))
    }),
    { seed: 3, numRuns: RUNS },
  )
  expect([
    sameJson({ a: 1, b: undefined }, { a: 1 }),
    sameJson({ a: 1 }, { a: 1, b: undefined }),
    sameJson([], {}),
    sameJson(null, {}),
    sameJson({ a: null }, {}),
  ]).toEqual([true, true, false, false, false])
})
const sortKeys = (_key: string, value: unknown): unknown =>
  value !== null && typeof value === 'object' && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : Object.is(value, -0)
      ? 0
      : value
