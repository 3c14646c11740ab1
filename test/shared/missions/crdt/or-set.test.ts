// Checks the OR-Set against its specification in every short run of three replicas. The specification keeps whole sets
// of operations, and knows nothing of tags or vectors.

import { describe, expect, test } from 'vitest'
import { findSurvivingAdd } from '#shared/missions/crdt/invariants.ts'
import { add, correctVerdict, merge, nextTag, remove, tagName } from '#shared/missions/crdt/or-set.ts'
import type { Difference, ItemState, Verdict } from '#shared/missions/crdt/or-set.ts'
import { NEVER_ADDED } from '#shared/missions/crdt/state.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'

const NODES = ['A', 'B', 'C']
const STEPS = byTier({ test: 4, soak: 6 })

interface Update {
  isAdd: boolean
  /** The updates that had reached its replica. */
  past: readonly Update[]
}

interface Replica {
  state: ItemState
  received: readonly Update[]
}

type MergeRule = (difference: Difference) => Verdict

const isPresentBySpecification = ({ received }: Replica): boolean =>
  received.some(update => update.isAdd && !received.some(other => !other.isAdd && other.past.includes(update)))

/** Returns the replicas after each possible step: an add, a remove, or a merge of another replica's state. */
function successors(replicas: readonly Replica[], rule: MergeRule, clockMs: number): Replica[][] {
  return replicas.flatMap(({ state, received }, seat) => {
    const updated = (next: ItemState, isAdd: boolean) => ({
      state: next,
      received: [...received, { isAdd, past: received }],
    })
    const merged = replicas.toSpliced(seat, 1).map(other => ({
      state: merge(state, other.state, rule),
      received: [...new Set([...received, ...other.received])],
    }))
    return [
      updated(add(state, nextTag(state, NODES[seat]!), clockMs), true),
      updated(remove(state, clockMs), false),
      ...merged,
    ].map(next => replicas.with(seat, next))
  })
}

/** Returns whether `isWrong` holds after some run of at most `steps` steps. All clocks are exact. */
function canReach(isWrong: (replicas: readonly Replica[]) => boolean, rule: MergeRule, steps: number): boolean {
  const search = (replicas: readonly Replica[], step: number): boolean =>
    isWrong(replicas) || (step < steps && successors(replicas, rule, step).some(next => search(next, step + 1)))
  return search(
    NODES.map(() => ({ state: NEVER_ADDED, received: [] })),
    0,
  )
}

const showsWrongItem = (replicas: readonly Replica[]): boolean =>
  replicas.some(replica => replica.state.tags.length > 0 !== isPresentBySpecification(replica))

const lastWriterWins: MergeRule = ({ isMissingFromLater }) => (isMissingFromLater ? 'drop' : 'keep')
const union: MergeRule = () => 'keep'

describe('the OR-Set', () => {
  test('shows an item exactly if a received add was observed by no received remove', tierOf('crdt'), () =>
    expect(canReach(showsWrongItem, correctVerdict, STEPS)).toBe(false),
  )

  test('has a merge that is idempotent, commutative and associative', () => {
    const join = (a: ItemState, b: ItemState): ItemState => merge(a, b, correctVerdict)
    const describeState = ({ tags, seen }: ItemState): string =>
      `${tags.map(tagName).join()} ${NODES.map(id => seen[id]).join()}`
    const differ = (a: ItemState, b: ItemState): boolean => describeState(a) !== describeState(b)
    const breaksLaw = (replicas: readonly Replica[]): boolean => {
      const [a, b, c] = replicas.map(({ state }) => state) as [ItemState, ItemState, ItemState]
      return differ(join(a, a), a) || differ(join(a, b), join(b, a)) || differ(join(join(a, b), c), join(a, join(b, c)))
    }
    expect(canReach(breaksLaw, correctVerdict, STEPS - 1)).toBe(false)
  })

  test('loses an add in three steps with last-writer-wins, even with exact clocks', () =>
    expect([2, 3].map(steps => canReach(showsWrongItem, lastWriterWins, steps))).toEqual([false, true]))

  test('brings a removed item back with a union of the tags', () =>
    expect(canReach(showsWrongItem, union, 4)).toBe(true))
})

test('the invariant expects what the specification does, even after wrong merges', () => {
  const disagrees = (replicas: readonly Replica[]): boolean =>
    replicas.some(replica => (findSurvivingAdd(replica.state) !== undefined) !== isPresentBySpecification(replica))
  expect(canReach(disagrees, lastWriterWins, STEPS)).toBe(false)
})
