import { describe, expect, test } from 'vitest'
import { buildReport } from '#shared/review/report/index.ts'
import { classReportJson, visibleSeats, visibleNameOf, reportJson } from '#shared/review/report/names.ts'
import { missions } from '#shared/missions/index.ts'
import type { Decision } from '#shared/analysis/decisions/decision.ts'
import type { RecordingViewer, RecordingInfo } from '#shared/wire/recording-info.ts'
import { replay } from '../../../helpers/recordings.ts'
import { recordTestRound } from '../../missions/test-rounds.ts'

const mission = missions['election']!
const report = buildReport(
  replay(recordTestRound(mission, { seed: 7, nodes: 5, durationMs: 300_000, rules: 'eager', chaos: 'default' })),
  mission,
)
const recordingInfo = (viewer: RecordingViewer, names: readonly (string | null)[], own = 1): RecordingInfo => ({
  viewer,
  clusters: [],
  seats: report.nodes.map((node, index) => ({ node, name: names[index] ?? null, isOwn: index === own })),
})

describe('name visibility in a report', () => {
  const NAMES = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']

  test.each([
    ['instructor', NAMES],
    ['link with names', NAMES],
    ['student', [null, 'Bo', null, null, null]],
    ['anyone', [null, null, null, null, null]],
  ] as const)('%s sees %j, regardless of what the server sent', (viewer, expectedNames) => {
    const visible = recordingInfo(viewer, NAMES)
    const named = { report, recordingInfo: visible }
    expect(report.nodes.map(node => visibleNameOf(visible, node))).toEqual(expectedNames)
    for (const text of [reportJson(named), classReportJson([named])])
      for (const [index, name] of NAMES.entries()) expect(text.includes(name)).toBe(expectedNames[index] !== null)
  })

  test('omits names when there is no recording info', () => {
    expect(visibleSeats({ report, recordingInfo: null }).map(({ name, isOwn }) => [name, isOwn])).toEqual(
      report.nodes.map(() => [null, false]),
    )
    expect(JSON.parse(reportJson({ report, recordingInfo: null }))).toEqual(report)
  })

  test('a student sees only their own seat, and all cluster metrics', () => {
    const withQuality = {
      ...report,
      seats: report.seats.map((seat, index) => ({
        ...seat,
        playedBy: 'student' as const,
        quality: {
          moves: { right: 9 - index, wrong: 1 + index, late: 0 },
          mistakes: [{ index: `missed by ${seat.node}` } as unknown as Decision],
        },
      })),
    }
    const own = { report: withQuality, recordingInfo: recordingInfo('student', NAMES) }
    const instructor = { report: withQuality, recordingInfo: recordingInfo('instructor', NAMES) }
    const elsewhere = { report: withQuality, recordingInfo: recordingInfo('student', NAMES, -1) }
    expect(visibleSeats(own).map(({ seat, isOwn }) => [seat.node, isOwn])).toEqual([['B', true]])
    expect(visibleSeats(instructor).map(({ seat }) => seat.node)).toEqual(['A', 'B', 'C', 'D', 'E'])
    const all = reportJson(instructor)
    const visible = reportJson(own)
    for (const node of report.nodes)
      expect([
        node,
        all.includes(`missed by ${node}`),
        visible.includes(`missed by ${node}`),
        reportJson(elsewhere).includes(`missed by ${node}`),
      ]).toEqual([node, true, node === 'B', false])
    expect((JSON.parse(visible) as typeof withQuality).metrics).toEqual((JSON.parse(all) as typeof withQuality).metrics)
  })
})
