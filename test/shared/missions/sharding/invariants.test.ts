import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { LOST_SHARD_GRACE_MS } from '#shared/missions/sharding/invariants.ts'
import { SHARD_IDS } from '#shared/missions/sharding/state.ts'
import type { Disk, Reply } from '#shared/missions/sharding/state.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

const sharding = missions['sharding']!
const reportedValues = ({ verdicts: violations }: InvariantHarness) => violations.map(({ values }) => values)

/** Records that a node persisted a disk which has owned shard 3 in `epoch`, and no other shard. */
function persist(
  harness: InvariantHarness,
  atMs: number,
  node: string,
  epoch: number,
  status: 'held' | 'leaving' | 'gone',
): number {
  const shard = { shardId: 3, epoch, values: {} }
  const disk: Disk = {
    map: { owners: [], epochs: [] },
    shards: status === 'held' ? [shard] : [],
    highestEpochs: SHARD_IDS.map(shardId => (shardId === 3 ? epoch : 0)),
    outgoingMove: status === 'leaving' ? { shard, to: 'E', isServed: false } : null,
    overloadThreshold: 2,
  }
  return harness.emit(atMs, { kind: 'stored', node, disk, before: [], because: [] })
}

describe('one-owner', () => {
  test('holds when a shard is persisted repeatedly, moves away and comes back', () => {
    const harness = createInvariantHarness(sharding, 'one-owner')
    for (const [atMs, node, epoch] of [
      [1, 'B', 1],
      [2, 'B', 1],
      [3, 'E', 2],
      [4, 'B', 3],
    ] as const)
      persist(harness, atMs, node, epoch, 'held')
    expect(reportedValues(harness)).toEqual([])
  })

  test('is violated by a second owner in the same epoch, even after the first has moved the shard on', () => {
    const harness = createInvariantHarness(sharding, 'one-owner')
    const first = persist(harness, 1, 'C', 2, 'held')
    persist(harness, 2, 'C', 2, 'gone')
    const second = persist(harness, 3, 'E', 2, 'held')
    expect(harness.verdicts).toMatchObject([
      { witness: [first, second], values: { shardId: 3, epoch: 2, first: 'C', second: 'E' } },
    ])
  })
})

describe('no-old-owner', () => {
  const reply = (harness: InvariantHarness, atMs: number, node: string, key: string, epoch: number): number =>
    harness.reply(atMs, node, { kind: 'stored', key, epoch } satisfies Reply as Reply)

  test('holds if the old owner replies before the new one, or for another shard', () => {
    const harness = createInvariantHarness(sharding, 'no-old-owner')
    reply(harness, 1, 'B', '34', 1)
    reply(harness, 2, 'E', '34', 2)
    reply(harness, 3, 'B', '44', 1)
    expect(reportedValues(harness)).toEqual([])
  })

  test('is violated if the old owner replies after the new one, for any key of the shard', () => {
    const harness = createInvariantHarness(sharding, 'no-old-owner')
    const witness = [reply(harness, 1, 'E', '34', 2), reply(harness, 2, 'B', '37', 1)]
    expect(harness.verdicts).toMatchObject([
      {
        witness,
        values: { shardId: 3, node: 'B', epoch: 1, newerOwner: 'E', newerEpoch: 2 },
      },
    ])
  })
})

describe('no-lost-range', () => {
  test('holds for a move of any duration while the sender keeps its copy', () => {
    const harness = createInvariantHarness(sharding, 'no-lost-range')
    persist(harness, 0, 'B', 1, 'leaving')
    harness.advanceTo(10 * LOST_SHARD_GRACE_MS)
    expect(reportedValues(harness)).toEqual([])
  })

  test.each([
    [LOST_SHARD_GRACE_MS - 1, []],
    [LOST_SHARD_GRACE_MS + 1, [{ shardId: 3, node: 'B' }]],
  ])(
    'applies the grace period when the recipient takes over %i ms after the sender deleted its copy',
    (afterMs, expected) => {
      const harness = createInvariantHarness(sharding, 'no-lost-range')
      persist(harness, 1_000, 'B', 1, 'gone')
      persist(harness, 1_000 + afterMs, 'E', 2, 'held')
      harness.advanceTo(10 * LOST_SHARD_GRACE_MS)
      expect(reportedValues(harness)).toEqual(expected)
    },
  )

  test('is violated even if another disk has an older copy', () => {
    const harness = createInvariantHarness(sharding, 'no-lost-range')
    persist(harness, 0, 'E', 2, 'gone')
    persist(harness, 1, 'B', 1, 'leaving')
    harness.advanceTo(LOST_SHARD_GRACE_MS)
    expect(reportedValues(harness)).toHaveLength(1)
  })
})
