import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import {
  compareMetrics,
  comparisonError,
  describeFirstDifference,
  distinctClusterNames,
} from '#client/model/replay/side-by-side.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { Report } from '#shared/review/report/report.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { replay } from '../../../recordings.ts'

const election = missions['election']!
const createRound = (recording: Recording, cluster: string): ReplayRound =>
  runToCompletion(buildReplayRound(replay({ ...recording, header: { ...recording.header, cluster } })))
const heron = createRound(play(election, { seed: 7, level: 'L1', strategy: 'good' }).recording, 'Heron')

describe('comparing two clusters', { tags: 'slow' }, () => {
  test('finds the first differing decision under the same seed', () => {
    const other = createRound(play(election, { seed: 7, level: 'L1', strategy: 'double-voter' }).recording, 'Otter')
    const acts = [heron, other].map(({ replayed }) => inputsOf(replayed.recording).filter(({ kind }) => kind === 'act'))
    const mismatch = acts[0]!.findIndex((act, n) => JSON.stringify(act) !== JSON.stringify(acts[1]![n]))
    const atMs = Math.min(...acts.map(list => list[mismatch]!.atMs))
    expect(describeFirstDifference(heron, other)).toContain(`A at ${formatClock(atMs)}`)
    expect(describeFirstDifference(heron, heron)).toBeNull()
  })

  test.each([
    ['heartbeat', 5, 'another mission'],
    ['election', 3, '3 nodes'],
  ])('rejects a round of %s with %i nodes', (id, nodes, reason) => {
    const plan = { seed: 5, nodes, durationMs: 30_000, rules: 'good', chaos: 'none' } as const
    expect(comparisonError(heron, createRound(recordHeadlessRound(missions[id]!, plan), 'Otter'))).toContain(reason)
  })

  test("matches each round's own report and result", () => {
    const other = createRound(play(election, { seed: 7, level: 'L1', strategy: 'double-voter' }).recording, 'Otter')
    const rows = runToCompletion(compareMetrics(heron, other))
    const rowOf = (key: string) => rows.find(row => row.key === key)?.values
    const [ours, theirs] = [heron, other].map(round => buildReport(round.replayed, election)) as [Report, Report]
    expect(rowOf('stars')).toEqual([heron, other].map(({ result }) => `${result?.stars} of 3 stars`))
    expect(rowOf('safety')).toEqual(['safe', expect.stringMatching(/^\d+ violations?( from \d causes?)?$/)])
    // There are too few responses for a p99, so the slowest is shown instead.
    expect(ours.metrics.clients!.answered).toBeLessThan(100)
    expect(rowOf('p99')).toBeUndefined()
    expect(rowOf('slowest')).toEqual(
      [ours, theirs].map(({ metrics }) =>
        formatMetricValue({ value: metrics.clients!.sortedLatenciesMs.at(-1)!, unit: 'ms' }),
      ),
    )
    expect(rowOf('availability')?.[0]).toMatch(new RegExp(`^${heron.result?.availability.served} of \\d+$`))
    expect(rowOf('moves')?.[0]).toMatch(/^(\d+) of \1 moves right$/)
    expect(rowOf('moves')?.[1]).toMatch(/^(\d+) of (?!\1 )\d+ moves right/)
    expect(rows.filter(({ values }) => values.every(value => value === null))).toEqual([])
    expect(rows.map(({ label }) => label)).toEqual(
      expect.arrayContaining(['Availability', election.scoring.metrics['leaderless']!.title]),
    )
  })

  test("uses the clusters' names, and qualifies equal ones", () => {
    const other = (cluster: string): ReplayRound => createRound(heron.replayed.recording, cluster)
    expect(distinctClusterNames(heron, other('Otter'))).toEqual(['Heron', 'Otter'])
    expect(new Set(distinctClusterNames(heron, other('Heron'))).size).toBe(2)
  })
})
