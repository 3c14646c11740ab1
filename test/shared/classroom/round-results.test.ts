import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord, RoundRecord } from '#shared/classroom/class-record.ts'
import { HISTORY_LENGTH_MAX } from '#shared/classroom/history.ts'
import { previousResults, withResults } from '#shared/classroom/round-results.ts'
import { firstMission } from '#shared/missions/index.ts'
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
