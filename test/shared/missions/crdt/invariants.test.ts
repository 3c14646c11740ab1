import { describe, expect, test } from 'vitest'
import { isListed } from '#shared/analysis/invariant-coverage.ts'
import { add, remove } from '#shared/missions/crdt/or-set.ts'
import type { ItemState } from '#shared/missions/crdt/or-set.ts'
import { NEVER_ADDED } from '#shared/missions/crdt/state.ts'
import type { Reply } from '#shared/missions/crdt/state.ts'
import { missions } from '#shared/missions/index.ts'
import { createInvariantHarness } from '../invariant-harness.ts'

const mission = missions['crdt']!
const A1 = { origin: 'A', count: 1 }
const ADDED = add(NEVER_ADDED, A1, 0)
const REMOVED = remove(ADDED, 0)

const value = (state: ItemState): Reply => ({ kind: 'value', item: 'milk', state })

/** Returns the values of the violations that these replies cause. A, B and so on send them to one client. */
function violationsOf(invariant: string, ...replies: Reply[]) {
  const harness = createInvariantHarness(mission, invariant)
  for (const [seat, reply] of replies.entries()) harness.reply(seat * 1_000, 'ABC'.charAt(seat), reply)
  return harness.verdicts.map(({ values }) => values)
}

describe('add-wins', () => {
  test('accepts a stale read', () =>
    expect(violationsOf('add-wins', value(REMOVED), value(ADDED), value(NEVER_ADDED))).toEqual([]))

  test('reports a lost add, and an item that returned after its remove', () =>
    expect(violationsOf('add-wins', value({ ...ADDED, tags: [] }), value({ ...REMOVED, tags: [A1] }))).toEqual([
      { node: 'A', item: 'milk', tag: 'A1', isLost: true },
      { node: 'B', item: 'milk', tag: 'A1', isLost: false },
    ]))
})

describe('read-your-writes', () => {
  const added: Reply = { kind: 'added', item: 'milk', tag: A1 }

  test('reports an item that is missing because the add has not arrived', () =>
    expect(violationsOf('read-your-writes', added, value(NEVER_ADDED))).toHaveLength(1))

  test('accepts an item that is missing because it was removed', () =>
    expect(violationsOf('read-your-writes', added, value(REMOVED))).toEqual([]))
})

test('convergence compares only replicas that have received the same updates', () => {
  const harness = createInvariantHarness(mission, 'convergence')
  const store = (node: string, milk: ItemState) =>
    harness.emit(0, { kind: 'stored', node, disk: { items: { milk } }, before: [], because: [] })
  store('A', ADDED)
  store('B', REMOVED)
  expect(harness.verdicts).toEqual([])
  store('C', { ...REMOVED, tags: [A1] })
  expect(harness.verdicts.map(({ values }) => values)).toEqual([{ item: 'milk', tag: 'A1', holder: 'C', lacking: 'B' }])
})

describe('one-booking', () => {
  const booked = (origin: string, seen = {}): Reply => ({ kind: 'booked', tag: { origin, count: 1 }, seen })

  test('tells a sale without knowledge of the first from one in spite of it', () =>
    expect(violationsOf('one-booking', booked('A'), booked('B'), booked('C', { B: 1 }))).toEqual([
      { node: 'B', first: 'A', assumption: 'no-coordination' },
      { node: 'C', first: 'B', assumption: null },
    ]))

  test('is the only invariant that a round does not list until it is exercised', () => {
    const invariants = Object.entries(mission.scoring.invariants)
    expect(invariants.filter(([, it]) => !isListed(it, { state: 'untried' })).map(([id]) => id)).toEqual([
      'one-booking',
    ])
    expect(invariants.every(([, it]) => isListed(it, { state: 'kept', times: 1 }))).toBe(true)
  })
})
