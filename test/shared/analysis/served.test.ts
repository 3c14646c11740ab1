import { describe, expect, test } from 'vitest'
import { watchAvailability } from '#shared/analysis/served.ts'
import { formatServedCounts } from '#shared/describe/results.ts'
import { missionOf } from '#shared/missions/index.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { metricGroups } from '#shared/review/report/metric-rows.ts'
import { OVERDUE_AFTER_MS, percentServed, sumAvailability } from '#shared/sim/model/availability.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { replay } from '../../helpers/recordings.ts'
import { factOf } from './facts.ts'
import { playPacedClass } from './paced-class.ts'

const store = missionOf({ missionId: 'quorum-store' })
const lease = missionOf({ missionId: 'lease' })

const requested = (atMs: number) => factOf('requested', { request: 'r', atMs })
const replied = (atMs: number) => factOf('replied', { request: 'r', atMs, reply: { kind: 'stored' } })
const ended = (atMs: number) => factOf('ended', { atMs })
const LATE_MS = OVERDUE_AFTER_MS + 1

describe('the share served', () => {
  test.each<[string, Fact[], string]>([
    ['leaves out a client who has waited for a minute', [requested(0), ended(OVERDUE_AFTER_MS)], '0 of 0'],
    ['counts a client who has waited for longer', [requested(0), ended(LATE_MS)], '0 of 1 (1 still waiting)'],
    [
      'counts the wait from before a redirect',
      [requested(0), requested(9), ended(LATE_MS)],
      '0 of 1 (1 still waiting)',
    ],
    [
      'counts the wait at a paused node',
      [factOf('asked', { request: 'r' }), ended(LATE_MS)],
      '0 of 1 (1 still waiting)',
    ],
    ['counts a late reply as served', [requested(0), replied(LATE_MS), ended(LATE_MS)], '1 of 1'],
    ['counts a timeout once', [requested(0), factOf('expired', { request: 'r', atMs: LATE_MS })], '0 of 1'],
  ])('%s', (_title, facts, counts) => {
    const watcher = watchAvailability(store)
    for (const fact of facts) watcher.onFact(fact)
    expect(formatServedCounts(watcher.result())).toBe(counts)
  })

  test('of several clusters includes their waiting clients', () => {
    const total = sumAvailability([
      { served: 2, ended: 2, overdue: 1 },
      { served: 0, ended: 0 },
    ])
    expect(percentServed(total)).toBe(66)
  })
})

describe('a report', () => {
  const reportOf = (mission: typeof store) => {
    const { recording } = playPacedClass(mission, { seed: 1, paceMs: 6_000 })
    const report = buildReport(replay(recording), mission)
    const row = metricGroups(report).flatMap(({ lines }) => lines.find(({ key }) => key === 'availability') ?? [])
    return { report, availability: report.result!.availability, percent: row[0]?.value }
  }

  test("gives the same share in its result and in the mission's metrics", () => {
    const { report, availability, percent } = reportOf(store)
    expect((100 * availability.served) % availability.ended).not.toBe(0)
    expect(percent).toBe(percentServed(availability))
    expect(report.missionMetrics.find(({ id }) => id === 'served')?.value).toBe(percent)
  })

  test('counts the clients who are still waiting for a lease', () => {
    const { availability, percent } = reportOf(lease)
    expect(availability.overdue).toBeGreaterThan(0)
    expect(percent).toBe(percentServed(availability))
  })
})
