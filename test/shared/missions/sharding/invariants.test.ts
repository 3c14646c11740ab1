import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { GRACE_MS } from '#shared/missions/sharding/claims/no-lost-range.ts'
import { RANGES } from '#shared/missions/sharding/state.ts'
import type { Disk, Reply } from '#shared/missions/sharding/types.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'

const sharding = missions['sharding']!
const said = ({ verdicts }: Court): string[] => verdicts.map(({ sentence }) => sentence)

/** A disk that has had range 3 under an epoch, and no other range. */
function stores(one: Court, atMs: number, node: string, epoch: number, how: 'held' | 'leaving' | 'gone'): number {
  const shard = { range: 3, epoch, values: {} }
  const disk: Disk = {
    map: { owners: [], epochs: [] },
    held: how === 'held' ? [shard] : [],
    taken: RANGES.map(range => (range === 3 ? epoch : 0)),
    leaving: how === 'leaving' ? { shard, to: 'E', isServed: false } : null,
    crowdedFrom: 2,
  }
  return one.lay(atMs, { kind: 'stored', node, disk, before: [], because: [] })
}

describe('one-owner', () => {
  test('holds when a range goes on and comes back, and is stored again and again', () => {
    const one = court(sharding, 'one-owner')
    for (const [at, node, epoch] of [
      [1, 'B', 1],
      [2, 'B', 1],
      [3, 'E', 2],
      [4, 'B', 3],
    ] as const)
      stores(one, at, node, epoch, 'held')
    expect(said(one)).toEqual([])
  })

  test('breaks at the second disk with the same epoch, though the first has given it on', () => {
    const one = court(sharding, 'one-owner')
    const first = stores(one, 1, 'C', 2, 'held')
    stores(one, 2, 'C', 2, 'gone')
    const second = stores(one, 3, 'E', 2, 'held')
    expect(one.verdicts).toMatchObject([
      { witness: [first, second], sentence: 'C and E both owned range 3 in epoch 2.' },
    ])
  })
})

describe('no-old-owner', () => {
  const answers = (one: Court, atMs: number, node: string, key: string, epoch: number): number =>
    one.answers(atMs, node, { kind: 'stored', key, epoch } satisfies Reply as Reply)

  test('holds while the old owner answers before the new one, and for the epochs of other ranges', () => {
    const one = court(sharding, 'no-old-owner')
    answers(one, 1, 'B', '34', 1)
    answers(one, 2, 'E', '34', 2)
    answers(one, 3, 'B', '44', 1)
    expect(said(one)).toEqual([])
  })

  test('breaks when it answers after the new one, for any key of the range', () => {
    const one = court(sharding, 'no-old-owner')
    const witness = [answers(one, 1, 'E', '34', 2), answers(one, 2, 'B', '37', 1)]
    expect(one.verdicts).toMatchObject([
      { witness, sentence: 'B answered for range 3 in epoch 1, after E had answered for it in epoch 2.' },
    ])
  })
})

describe('no-lost-range', () => {
  test('a range may be on its way for ever, while its giver keeps the copy', () => {
    const one = court(sharding, 'no-lost-range')
    stores(one, 0, 'B', 1, 'leaving')
    one.wait(10 * GRACE_MS)
    expect(said(one)).toEqual([])
  })

  test.each([
    [GRACE_MS - 1, []],
    [GRACE_MS + 1, ['B threw its copy of range 3 away. 30 s later no other node had taken it over.']],
  ])('a copy is thrown away, and taken over %i ms later', (afterMs, sentences) => {
    const one = court(sharding, 'no-lost-range')
    stores(one, 1_000, 'B', 1, 'gone')
    stores(one, 1_000 + afterMs, 'E', 2, 'held')
    one.wait(10 * GRACE_MS)
    expect(said(one)).toEqual(sentences)
  })

  test('an older copy on another disk does not save it', () => {
    const one = court(sharding, 'no-lost-range')
    stores(one, 0, 'E', 2, 'gone')
    stores(one, 1, 'B', 1, 'leaving')
    one.wait(GRACE_MS)
    expect(said(one)).toHaveLength(1)
  })
})
