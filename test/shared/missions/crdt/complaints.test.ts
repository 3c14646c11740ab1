import { describe, expect, test } from 'vitest'
import { crdt } from '#shared/missions/crdt/index.ts'
import type { ItemState } from '#shared/missions/crdt/or-set.ts'
import { NEVER_ADDED } from '#shared/missions/crdt/state.ts'
import type { Operation, Reply } from '#shared/missions/crdt/state.ts'

type Step = [node: string, operation: Operation, reply: Reply]

const anomalyAfter = (...steps: Step[]) =>
  crdt.workload.findAnomaly?.(
    steps.map(([node, operation, reply], n) => ({ n, node, operation, reply, startedMs: n, endedMs: n })),
  )

const item = 'milk'
const tag = { origin: 'B', count: 2 }
const added = (isOwner: boolean): Step => [
  'B',
  { kind: 'add', item, previous: { item, tag }, ...(isOwner && { isOwner }) },
  { kind: 'added', item, tag },
]
const removed = (node: string, count: number): Step => [
  node,
  { kind: 'remove', item },
  { kind: 'removed', item, seen: { B: count } },
]
const read = (count: number, tags: ItemState['tags'] = []): Step => [
  'A',
  { kind: 'read', item },
  { kind: 'value', item, state: { ...NEVER_ADDED, tags, seen: { B: count } } },
]

describe('a client', () => {
  test('complains about a replica that has not seen its add', () => {
    expect(anomalyAfter(added(false), read(1))?.invariant).toBe('read-your-writes')
  })

  test('complains if its add lost against a concurrent remove', () => {
    expect(anomalyAfter(added(true), removed('C', 1), read(2))?.code).toBe('addLost')
  })

  test('accepts a missing item that it or another client may have removed', () => {
    expect(anomalyAfter(added(true), removed('C', 2), read(2))).toBeNull()
    expect(anomalyAfter(added(false), read(2))).toBeNull()
  })

  test('takes a removed tag for a violation only at the replica that removed it', () => {
    expect(anomalyAfter(removed('A', 2), read(2, [tag]))?.invariant).toBe('add-wins')
    expect(anomalyAfter(removed('C', 2), read(2, [tag]))).toMatchObject({ code: 'removeLost', invariant: null })
  })
})
