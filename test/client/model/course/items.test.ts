import { describe, expect, test } from 'vitest'
import type { Progress } from '#client/storage/progress.ts'
import { findNext, findNextInTopic, listRounds, pathOf } from '#client/model/course/items.ts'
import { courseItems, describeTopicEnd } from '#client/model/course/outline.ts'
import { missions } from '#shared/missions/index.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import { texts } from '#text/course'

const NEW: Progress = { puzzles: {}, rounds: {}, coached: [], termsSeen: [], lastPlayed: null }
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
})

describe('findNext', () => {
  test.each(['gc-pause', 'cap:unguided'])('returns to %s if it was left midway', lastPlayed =>
    expect(next({ lastPlayed })?.id).toBe(lastPlayed),
  )

  test('moves on after a round with one star', () =>
    expect(next({ lastPlayed: 'cap:unguided', rounds: { 'cap:unguided': 1 } })?.id).toBe('cap:challenge'))

  test('passes over a round with two stars, but not over a challenge whose goal was missed', () =>
    expect(next({ rounds: { 'lease:unguided': 2, 'lease:challenge': 2 } }, 'lease:guided')?.id).toBe('lease:challenge'))

  test('does not count the stars of one role for the other', () =>
    expect(next({ rounds: { 'lease:guided': 3 } }, 'lease:guided')?.id).toBe('lease:unguided'))

  test('leads to the fix after the last win of a series', () =>
    expect(pathOf(next({ lastPlayed: 'second-opinion', puzzles: { 'second-opinion': WON } })!)).toContain('fixed=yes'))

  test('passes over the fix of a series that was broken earlier', () =>
    expect(next({ puzzles: { 'stale-read': WON, 'second-opinion': WON } })?.id).toBe('quorum-store:unguided'))

  test('offers the harder puzzles of quorums after tail latency', () =>
    expect(next({}, 'latency-budget:challenge')?.id).toBe('no-fsync'))

  test('ends although earlier items are unfinished', () => expect(next({}, 'byzantine:challenge')).toBeNull())

  test('begins at the start if the last item no longer exists', () =>
    expect(next({ lastPlayed: 'gone' })?.id).toBe('stale-read'))
})

test('a selected topic keeps the place of a student who is in it', () =>
  expect(findNextInTopic(courseItems, { ...NEW, lastPlayed: 'cap:unguided' }, 'cap')?.id).toBe('cap:unguided'))

test.each([
  { when: 'a missed goal', won: puzzles, stars: 2, sentence: null },
  { when: 'an unbroken puzzle', won: puzzles.slice(1), stars: 3, sentence: null },
  { when: 'only harder puzzles', won: puzzles.slice(0, 2), stars: 3, sentence: texts.end.topicButHarder },
  { when: 'nothing', won: puzzles, stars: 3, sentence: texts.end.topic },
])('describeTopicEnd returns $sentence with $when left', ({ won, stars, sentence }) => {
  const rounds = { 'quorum-store:unguided': 2, 'quorum-store:challenge': stars }
  const progress = { ...NEW, rounds, puzzles: Object.fromEntries(won.map(({ id }) => [id, WON])) }
  expect(describeTopicEnd('quorum-store', progress)).toBe(sentence)
})
