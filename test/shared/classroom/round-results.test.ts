import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord, RoundRecord } from '#shared/classroom/class-record.ts'
import { HISTORY_LENGTH_MAX } from '#shared/classroom/history.ts'
import {
  previousResults,
  streakRecordOf,
  summariesOf,
  withLongestStreak,
  withResults,
} from '#shared/classroom/round-results.ts'
import { endLesson } from '#shared/lesson/plans/ending.ts'
import { firstMission, missions } from '#shared/missions/index.ts'
import { INITIAL_RESULT } from '../analysis/results.ts'

const setup = { missionId: 'quorum-store', level: 'L2', clusterSize: 5 } as const

const partitionOf = (node: string, atMs = 60_000): Partial<RoundRecord> => ({
  plan: {
    format: PLAN_FORMAT,
    title: '',
    missionId: null,
    seed: null,
    steps: [{ do: 'fault', atMs, type: 'partition', params: { side: [node] }, durationMs: 30_000 }],
  },
})

/** Finishes one round for each argument, which says how it differs from the usual round. */
function afterRounds(...rounds: Partial<RoundRecord>[]): ClassRecord {
  return rounds.reduce(
    (record: ClassRecord, changes, index) => {
      const playing = { round: index + 1, setup, durationMs: 60_000, chaos: true, clusters: [], ...changes }
      return withResults({ ...record, playing }, [{ ...INITIAL_RESULT, name: 'Heron', addedFaultCount: 0 }])
    },
    createClassRecord(firstMission, 'Class'),
  )
}

describe('previousResults', () => {
  test('finds none after the first round', () => {
    expect(previousResults(afterRounds({}))).toBeNull()
  })

  test('finds the latest round with the same conditions', () => {
    expect(previousResults(afterRounds({}, {}, { chaos: false }, {}))?.round).toBe(2)
  })

  test('passes over a round that does not count, until it counts again', () => {
    const second = { ...afterRounds({}, {}), uncountedRounds: [2] }
    const third = withResults({ ...second, playing: { ...second.playing!, round: 3 } }, second.results![0]!.clusters)
    expect(previousResults(third)?.round).toBe(1)
    expect(previousResults({ ...third, uncountedRounds: [] })?.round).toBe(2)
  })

  test('finds none for a round that does not count', () => {
    expect(previousResults({ ...afterRounds({}, {}), uncountedRounds: [2] })).toBeNull()
  })

  test.each([1, 2])('compares nothing if round %i of two was too short', round => {
    const record = afterRounds({}, {})
    const safety = { ...INITIAL_RESULT.safety, isTooShort: true } as const
    const results = record.results!.map(stored =>
      stored.round === round ? { ...stored, clusters: [{ ...stored.clusters[0]!, safety }] } : stored,
    )
    expect(previousResults({ ...record, results })).toBeNull()
  })

  test.each<[string, Partial<RoundRecord>]>([
    ['mission', { setup: { ...setup, missionId: 'cap' } }],
    ['stage', { setup: { ...setup, stage: 'challenge' } }],
    ['help level', { setup: { ...setup, level: 'L1' } }],
    ['cluster size', { setup: { ...setup, clusterSize: 3 } }],
    ['parameter', { setup: { ...setup, chosen: { readQuorum: 1 } } }],
    ['fault plan', partitionOf('A')],
  ])('does not compare rounds with another %s', (_name, changes) => {
    expect(previousResults(afterRounds({}, changes))).toBeNull()
  })

  test('compares rounds with the same parameters in another order', () => {
    const rounds = [
      { readQuorum: 1, writeQuorum: 5 },
      { writeQuorum: 5, readQuorum: 1 },
    ].map(chosen => ({ setup: { ...setup, chosen } }))
    expect(previousResults(afterRounds(...rounds))?.round).toBe(1)
  })

  test('compares an unguided round with the guided one of its own mission', () => {
    const rounds = [
      { ...setup, stage: 'guided', level: 'L3' },
      { ...setup, stage: 'guided', missionId: 'cap' },
      { ...setup, stage: 'unguided' },
    ] as const
    expect(previousResults(afterRounds(...rounds.map(changed => ({ setup: changed }))))?.round).toBe(1)
  })

  test('compares the same schedule on other nodes, but not another schedule', () => {
    expect(previousResults(afterRounds(partitionOf('A'), partitionOf('B')))?.round).toBe(1)
    expect(previousResults(afterRounds(partitionOf('A'), partitionOf('A', 90_000)))).toBeNull()
  })
})

test('withResults retains only two rounds with the same conditions', () => {
  expect(afterRounds({}, {}, {}, {}).results?.map(({ round }) => round)).toEqual([3, 4])
})

test('withResults retains the summaries of the latest rounds, whatever their conditions', () => {
  const { summaries = [] } = afterRounds(...Array.from({ length: HISTORY_LENGTH_MAX + 1 }, () => ({})))
  expect([summaries.length, summaries[0]?.round]).toEqual([HISTORY_LENGTH_MAX, 2])
})

test('withResults stores nothing of a practice round, and numbers later rounds without it', () => {
  const record = { ...afterRounds({}), practiceRounds: [2, 4] }
  const finished = [2, 3].reduce(
    (before: ClassRecord, round) =>
      withResults({ ...before, playing: { ...record.playing!, round } }, record.results![0]!.clusters),
    record,
  )
  expect(summariesOf(finished).map(({ round }) => round)).toEqual([1, 2])
})

test('withResults keeps the history of a record that has results but no summaries', () => {
  const { summaries: _none, ...old } = afterRounds({})
  const finished = withResults({ ...old, playing: { ...old.playing!, round: 2 } }, old.results![0]!.clusters)
  expect(summariesOf(finished).map(({ round }) => round)).toEqual([1, 2])
})

describe('streakRecordOf', () => {
  const played = [30, 50, 40].reduce(
    (record, length, index) =>
      withLongestStreak({ ...record, playing: { ...record.playing!, round: index + 1 } }, length),
    afterRounds({}),
  )

  test.each([
    ['is the longest streak of the lesson', played, 50],
    ['passes over a round that does not count', { ...played, uncountedRounds: [2] }, 40],
    ['is 0 in the next lesson', endLesson(missions, played), 0],
    ['is 0 after rounds that an earlier version stored', afterRounds({}), 0],
  ])('%s', (_title, record, length) => expect(streakRecordOf(record, setup.missionId)).toBe(length))

  test('is 0 for another mission', () => expect(streakRecordOf(played, 'election')).toBe(0))
})
