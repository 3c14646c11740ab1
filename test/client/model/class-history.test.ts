import { describe, expect, test } from 'vitest'
import { findPreparedLesson, nextInCourse, pastLessonsOf, rankClusters } from '#client/model/class-history.ts'
import { checksumOfLesson } from '#shared/classroom/history.ts'
import type { LessonSummary } from '#shared/classroom/history.ts'
import { newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { missionTopics } from '#shared/lesson/topics.ts'
import type { PastRound } from '#shared/wire/rounds.ts'

const missionId = (index: number): string => missionTopics[index]!.id
const lesson = (mission: number, earlierRounds = 0, roundCount = 0): LessonSummary => ({
  ready: 'mission',
  missionId: missionId(mission),
  beganMs: 0,
  earlierRounds,
  roundCount,
})
/** Returns one round of the first mission for each day of the month. */
const roundsOn = (...days: (number | undefined)[]): PastRound[] =>
  days.map((day, index) => ({
    round: index + 1,
    mission: missionId(0),
    startedAtMs: day && new Date(2030, 0, day, index).getTime(),
    clusters: [],
  }))

describe('pastLessonsOf', () => {
  test('groups rounds by lesson, and the others by day, latest first', () => {
    const past = pastLessonsOf({ lessons: [lesson(0, 4, 2)], rounds: roundsOn(undefined, 1, 1, 2, 2, 3, 3) })
    expect(past.map(({ rounds }) => rounds.map(({ round }) => round))).toEqual([[7], [5, 6], [4], [2, 3], [1]])
  })

  test('puts a vote into its lesson, or else into its day, even one without a round', () => {
    const topic = { kind: 'text', text: '', options: [] } as const
    const votes = [1, 2, 3].map(n => ({
      n,
      atMs: new Date(2030, 0, n).getTime(),
      lessonMs: n === 1 ? 0 : null,
      round: 1,
      topic,
      right: null,
      counts: [],
    }))
    const past = pastLessonsOf({ lessons: [lesson(0, 0, 1)], rounds: roundsOn(1, 3), votes })
    expect(past.map(group => [group.rounds[0]?.round, group.votes[0]?.n])).toEqual([
      [2, 3],
      [undefined, 2],
      [1, 1],
    ])
  })
})

describe('nextInCourse', () => {
  const next = (taught: number[], rounds: PastRound[] = []): string | undefined =>
    nextInCourse(missionTopics.slice(0, 4), pastLessonsOf({ lessons: taught.map(index => lesson(index)), rounds }))?.id

  test('follows the latest lesson, then returns to skipped ones, and then ends', () => {
    expect([[], [0, 2], [0, 2, 3], [0, 2, 3, 1]].map(taught => next(taught))).toEqual([
      ...[0, 3, 1].map(missionId),
      undefined,
    ])
  })

  test('repeats a lesson in which no round counts', () => {
    const rounds = roundsOn(1, 1).map((round): PastRound => ({ ...round, isUncounted: true }))
    const past = pastLessonsOf({ lessons: [lesson(0, 0, 2)], rounds })
    expect(nextInCourse(missionTopics, past)?.id).toBe(missionId(0))
  })

  test('counts two rounds on a day as a lesson, but not one', () => {
    expect([next([], roundsOn(1)), next([], roundsOn(1, 1))]).toEqual([0, 1].map(missionId))
  })

  const roundsOf = (...ids: string[]): PastRound[] =>
    ids.map((mission, index) => ({ round: index + 1, mission, clusters: [] }))

  test.each([
    ['a single round of Raft', [], roundsOf('replicated-log'), 'replicated-log'],
    ['a lesson that goes on to Raft', [lesson(1, 0, 2)], roundsOf('heartbeat', 'replicated-log'), 'paxos'],
    ['a lesson that ends with a review', [lesson(4, 0, 2)], roundsOf('election', 'heartbeat'), 'lease'],
  ])('does not go back to Quorums after %s', (_, lessons, rounds, expected) => {
    expect(nextInCourse(missionTopics, pastLessonsOf({ lessons, rounds }))?.id).toBe(expected)
  })
})

describe('findPreparedLesson', () => {
  const monday = { ...newLesson(missionId(0)), title: 'Monday' }
  const friday = { ...monday, title: 'Friday' }
  const taught = { ...lesson(0, 0, 1), title: 'Monday', checksum: checksumOfLesson(monday) }
  const find = (saved: (typeof monday)[], summary: LessonSummary, rounds = roundsOn(1)) =>
    findPreparedLesson(saved, pastLessonsOf({ lessons: [summary], rounds }))

  test('passes over a lesson that has been taught', () => {
    expect([find([monday, friday], taught), find([monday], taught)]).toEqual([friday, undefined])
  })

  test('offers it again once it has changed', () => {
    const changed = { ...monday, steps: monday.steps.slice(1) }
    expect(find([changed], taught)).toBe(changed)
  })

  test('still offers it after a rehearsal', () => {
    expect(find([monday], taught, [{ ...roundsOn(1)[0]!, isUncounted: true }])).toBe(monday)
  })

  test('knows a lesson that version 3.0 taught by its title', () => {
    expect(find([monday], { ...lesson(0, 0, 1), title: 'Monday' })).toBeUndefined()
  })
})

describe('rankClusters', () => {
  test('puts the featured cluster first, then other violations, then the rest', () => {
    const clusters = [0, 1, 2, 3].map(() => ({ id: '', name: '' }))
    const summary = { round: 1, unsafeClusters: [1, 3] }
    expect(rankClusters({ ...roundsOn(1)[0]!, clusters, summary }, 3)).toEqual([3, 1, 0, 2])
  })
})
