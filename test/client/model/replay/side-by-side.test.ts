import { describe, expect, test } from 'vitest'
import { compareRounds } from '#client/model/what-if/round-comparison.ts'
import { compareMetrics, distinctClusterNames } from '#client/model/replay/side-by-side.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { buildReport } from '#shared/report/index.ts'
import { formatMetricValue } from '#shared/report/metric-rows.ts'
import type { Report } from '#shared/report/report.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { replay } from '../../../recordings.ts'

const election = missions['election']!
const createRound = (recording: Recording, cluster: string): ReplayRound =>
  runToCompletion(buildReplayRound(replay({ ...recording, header: { ...recording.header, cluster } })))
const heron = createRound(play(election, { seed: 7, level: 'L1', strategy: 'good' }).recording, 'Heron')
const compareWith = (other: ReplayRound) => {
  const result = compareRounds(heron, other)
  if (!result.ok) throw new Error(result.error)
  return result.comparison
}

describe('comparing two clusters', () => {
  test('finds the first differing fact and decision under the same seed', () => {
    const other = createRound(play(election, { seed: 7, level: 'L1', strategy: 'double-voter' }).recording, 'Otter')
    const { firstDifference, decision, title, fork } = compareWith(other)
    expect([title, fork]).toEqual(['Otter, with the same seed', null])
    const ours = heron.replayed.facts
    const theirs = other.replayed.facts
    const first = firstDifference?.own ?? -1
    // These rounds have no changes of seats or settings, so their facts can be compared index by index.
    const comparisonKey = (fact: object | undefined): string => JSON.stringify({ ...fact, rule: null, arrivals: [] })
    expect(first).toBe(ours.findIndex((fact, n) => comparisonKey(fact) !== comparisonKey(theirs[n])))
    expect(firstDifference).toEqual({
      own: first,
      other: first,
      atMs: Math.min(ours[first]!.atMs, theirs[first]!.atMs),
    })
    const acts = [heron, other].map(({ replayed }) =>
      inputsOf(replayed.recording).filter(input => input.kind === 'act'),
    )
    const mismatch = acts[0]!.findIndex((act, n) => JSON.stringify(act) !== JSON.stringify(acts[1]![n]))
    expect(decision?.atMs).toBe(Math.min(acts[0]![mismatch]?.atMs ?? Infinity, acts[1]![mismatch]?.atMs ?? Infinity))
    // The first difference results from a decision.
    expect(decision?.atMs).toBeLessThanOrEqual(firstDifference!.atMs)
    expect(decision?.node).toBe('A')
  })

  test('finds no difference in the same round, notes another seed, and rejects another mission or size', () => {
    expect(compareWith(createRound(heron.replayed.recording, 'Otter'))).toMatchObject({
      firstDifference: null,
      decision: null,
    })
    expect(
      compareWith(createRound(play(election, { seed: 6, level: 'L1', strategy: 'good' }).recording, 'Otter')).title,
    ).toBe('Otter, with another seed')
    const plan = { seed: 5, durationMs: 30_000, rules: 'good', chaos: 'none' } as const
    expect(
      compareRounds(heron, createRound(recordHeadlessRound(missions['heartbeat']!, { ...plan, nodes: 5 }), 'Otter')),
    ).toMatchObject({ ok: false, error: expect.stringMatching(/another mission/) })
    expect(
      compareRounds(heron, createRound(recordHeadlessRound(election, { ...plan, nodes: 3 }), 'Otter')),
    ).toMatchObject({
      ok: false,
      error: expect.stringMatching(/3 nodes/),
    })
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
