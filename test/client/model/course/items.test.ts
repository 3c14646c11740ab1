import { describe, expect, test } from 'vitest'
import type { Progress } from '#client/storage/progress.ts'
import {
  findNext,
  findNextInTopic,
  listOptionalRounds,
  listRounds,
  pathOf,
  starsOf,
} from '#client/model/course/items.ts'
import { courseItems, describeTopicEnd, stepsOf } from '#client/model/course/outline.ts'
import { topics } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import { texts } from '#text/course'

const NEW: Progress = { puzzles: {}, challenges: {}, rounds: {}, coached: [], lastPlayed: null }
const WON = { attempt: [], win: [], stars: 1, wasHelped: true }

const next = (progress: Partial<Progress>, afterId?: string) => findNext(courseItems, { ...NEW, ...progress }, afterId)

describe('the outline', () => {
  test('has every puzzle once', () => {
    const listed = courseItems.flatMap(({ kind, id }) => (kind === 'puzzle' ? id : []))
    expect(listed.toSorted()).toEqual(puzzles.map(({ id }) => id).toSorted())
  })

  test.each(Object.values(missions))('has the rounds of $id', mission => {
    const listed = courseItems.filter(({ kind, topicId }) => kind === 'round' && topicId === mission.id)
    expect(listed).toEqual(listRounds(mission.id, selfPacedStagesOf(mission)))
  })

  test.each([
    { topicId: 'cap', step: 'challenge', path: '/challenge?mission=cap' },
    { topicId: 'crdt', step: 'play', path: '/solo?mission=crdt&position=five-lists' },
    { topicId: 'paxos', step: 'play', path: '/solo?mission=paxos&stage=unguided' },
  ])('ends $topicId with $path', ({ topicId, step, path }) => {
    const { kind, items } = stepsOf(topicId).at(-1)!
    expect([kind, pathOf(items.at(-1)!)]).toEqual([step, path])
  })

  test.each(Object.values(missions))('offers each start position of $id once', mission => {
    const rounds = [...listRounds(mission.id, []), ...listOptionalRounds(mission)]
    expect(rounds.map(({ position = '' }) => position).toSorted()).toEqual(
      Object.keys(mission.setup.positions ?? {}).toSorted(),
    )
  })
})

describe('findNext', () => {
  test.each(['gc-pause', 'cap:unguided'])('returns to %s if it was left midway', lastPlayed =>
    expect(next({ lastPlayed })?.id).toBe(lastPlayed),
  )

  test('moves on after a round with one star', () =>
    expect(next({ lastPlayed: 'cap:unguided', rounds: { 'cap:unguided': 1 } })?.id).toBe('cap:challenge'))

  test('passes over a round with two stars, but not over a challenge whose goal was missed', () =>
    expect(
      next({ rounds: { 'exactly-once:unguided': 2, 'exactly-once:challenge': 2 } }, 'exactly-once:guided')?.id,
    ).toBe('exactly-once:challenge'))

  test('does not count the stars of one role for the other', () =>
    expect(next({ rounds: { 'exactly-once:guided': 3 } }, 'exactly-once:guided')?.id).toBe('exactly-once:unguided'))

  test('leads to the fix after the last win of a series', () =>
    expect(pathOf(next({ lastPlayed: 'second-opinion', puzzles: { 'second-opinion': WON } })!)).toContain('fixed=yes'))

  test('passes over the fix of a series that was broken earlier', () =>
    expect(next({ puzzles: { 'stale-read': WON, 'second-opinion': WON } })?.id).toBe('no-write-back'))

  test('leads through the fix with a write-back into the round of quorums, which scores it', () =>
    expect(next({}, 'unfinished-write:ending')?.id).toBe('quorum-store:unguided'))

  test('offers the harder puzzles of quorums after tail latency', () =>
    expect(next({}, 'latency-budget:challenge')?.id).toBe('no-fsync'))

  test('ends although earlier items are unfinished', () => expect(next({}, 'byzantine:signed')).toBeNull())

  test('begins at the start if the last item no longer exists', () =>
    expect(next({ lastPlayed: 'gone' })?.id).toBe('stale-read'))
})

describe('progress of version 2.0', () => {
  test('gives a final round the stars of the challenge that it replaced', () => {
    const rounds = { 'crdt:challenge': 2 }
    expect(listRounds('crdt', ['unguided']).map(item => starsOf(item, { ...NEW, rounds }))).toEqual([0, 2])
  })

  test.each(['lease:guided', 'lease:unguided'])('gives the only round of leases the stars and the place of %s', id => {
    const progress = { ...NEW, lastPlayed: id, rounds: { [id]: 3 } }
    expect(stepsOf('lease')[1]?.items.map(item => starsOf(item, progress))).toEqual([3])
    expect(next(progress)?.id).toBe('lease:challenge')
  })

  test('returns to a final round whose challenge was left midway', () =>
    expect(next({ lastPlayed: 'crdt:challenge' })?.id).toBe('crdt:five-lists'))

  test('moves on from a final round whose challenge was played to its end', () =>
    expect(next({ lastPlayed: 'crdt:challenge', rounds: { 'crdt:challenge': 1 } })?.topicId).toBe('truetime'))

  test.each([
    { topicId: 'logical-clocks', nextTopicId: 'cap' },
    { topicId: 'sharding', nextTopicId: 'latency-budget' },
    { topicId: 'paxos', nextTopicId: 'two-phase-commit' },
    { topicId: 'truetime', nextTopicId: 'byzantine' },
  ])('leads from the deleted challenge of $topicId to the start of $nextTopicId', ({ topicId, nextTopicId }) =>
    expect(next({ lastPlayed: `${topicId}:challenge` })).toBe(stepsOf(nextTopicId)[0]?.items[0]),
  )
})

describe('a student who always presses Continue, and earns one star', () => {
  function walk(start: Progress): string[] {
    const ids: string[] = []
    let progress = start
    for (let item = next(progress); item !== null && ids.length <= courseItems.length; item = next(progress)) {
      ids.push(item.id)
      const earned =
        'puzzle' in item
          ? { puzzles: { ...progress.puzzles, [item.puzzle.id]: WON } }
          : { rounds: { ...progress.rounds, [item.id]: 1 } }
      progress = { ...progress, ...earned, lastPlayed: item.id }
    }
    return ids
  }
  const allIds = courseItems.map(({ id }) => id)

  test('meets every item of every topic, and reaches the end', () => {
    expect(walk(NEW)).toEqual(allIds)
    expect([...new Set(courseItems.map(({ topicId }) => topicId))]).toEqual(topics.map(({ id }) => id))
  })

  test.each(Object.keys(missions))('meets all that follows the challenge of %s in version 2.0', topicId => {
    const lastPlayed = `${topicId}:challenge`
    const lastId = stepsOf(topicId).at(-1)?.items.at(-1)?.id ?? ''
    expect(walk({ ...NEW, lastPlayed, rounds: { [lastPlayed]: 1 } })).toEqual(allIds.slice(allIds.indexOf(lastId) + 1))
  })
})

test('a selected topic keeps the place of a student who is in it', () =>
  expect(findNextInTopic(courseItems, { ...NEW, lastPlayed: 'cap:unguided' }, 'cap')?.id).toBe('cap:unguided'))

test.each([
  { when: 'a missed goal', won: puzzles, stars: 2, sentence: null },
  { when: 'an unbroken puzzle', won: puzzles.slice(1), stars: 3, sentence: null },
  { when: 'only harder puzzles', won: puzzles.slice(0, 4), stars: 3, sentence: texts.end.topicButHarder },
  { when: 'nothing', won: puzzles, stars: 3, sentence: texts.end.topic },
])('describeTopicEnd returns $sentence with $when left', ({ won, stars, sentence }) => {
  const rounds = { 'quorum-store:unguided': 2, 'quorum-store:challenge': stars }
  const progress = { ...NEW, rounds, puzzles: Object.fromEntries(won.map(({ id }) => [id, WON])) }
  expect(describeTopicEnd('quorum-store', progress)).toBe(sentence)
})
