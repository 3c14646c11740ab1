import { expect, test } from 'vitest'
import { missionOf } from '#shared/missions/index.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { metricGroups, seatMetricRows } from '#shared/review/report/metric-rows.ts'
import { replay } from '../../../helpers/recordings.ts'

test('a report of byzantine names no clients or requests', () => {
  const mission = missionOf({ missionId: 'byzantine' })
  const recording = recordHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: 5_000, rules: 'good', chaos: 'none' })
  const report = buildReport(replay(recording), mission)
  const groups = metricGroups(report)
  const rows = [...groups.flatMap(({ lines }) => lines), ...report.seats.flatMap(seat => seatMetricRows(seat, report))]
  const words = [...groups.map(({ title }) => title), ...rows.flatMap(row => [row.label, row.missingReason])]
  expect(words.join('\n')).not.toMatch(/client|request/i)
})
