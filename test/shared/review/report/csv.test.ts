import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { REPORT_TABLES, reportCsv } from '#shared/review/report/csv.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { classReportJson, visibleSeats, visibleNameOf, reportJson } from '#shared/review/report/names.ts'
import type { ReportWithViewerInfo } from '#shared/review/report/names.ts'
import { missions } from '#shared/missions/index.ts'
import type { Decision } from '#shared/analysis/decisions/decision.ts'
import type { RecordingViewer, RecordingInfo } from '#shared/wire/recording-info.ts'
import { inLanguage } from '../../../in-language.ts'
import { readCsv } from '../../export/csv-reader.ts'
import { propertyRuns } from '../../../sample-sizes.ts'
import { replay } from '../../../recordings.ts'

const mission = missions['election']!
const report = buildReport(
  replay(recordHeadlessRound(mission, { seed: 7, nodes: 5, durationMs: 300_000, rules: 'eager', chaos: 'default' })),
  mission,
)
const ATTACKS = ['=HYPERLINK("http://evil.example","Ada")', "+1+cmd|' /C calc'!A0", '-2+3', '@SUM(1+1)', '\t=1+1']
const recordingInfo = (
  viewer: RecordingViewer,
  names: readonly (string | null)[] = ATTACKS,
  own = 1,
): RecordingInfo => ({
  viewer,
  clusters: [],
  seats: report.nodes.map((node, index) => ({ node, name: names[index] ?? null, isOwn: index === own })),
})
const files = (all: readonly ReportWithViewerInfo[]): string[] =>
  REPORT_TABLES.map(table => [...reportCsv(table, all, mission.title, csvDialectFor('en'))].join(''))
/** Concatenates the three tables, for checks that apply to every cell. */
const csv = (all: readonly ReportWithViewerInfo[]): string => files(all).join('')

describe('reportCsv', () => {
  const rows = readCsv(csv([{ report, recordingInfo: recordingInfo('instructor') }]))

  test('writes three rectangular tables with distinct headings', () => {
    const parts = files([{ report, recordingInfo: recordingInfo('instructor') }]).map(file => readCsv(file))
    expect(parts.map(part => part[0]?.[0])).toEqual(REPORT_TABLES.map(() => '\ufeffCluster'))
    for (const [head, ...body] of parts) {
      expect(new Set(head).size).toBe(head?.length)
      expect(body.length).toBeGreaterThan(0)
      for (const row of body) expect(row).toHaveLength(head?.length ?? -1)
    }
    const [clusterHead = [], cluster = []] = parts[0] ?? []
    expect(cluster[clusterHead.indexOf('99th percentile (p99) [ms]')]).toBe(
      String(report.metrics.clients?.latencyMs['99']),
    )
    expect(cluster[clusterHead.indexOf('Time without a leader [ms]')]).toBe(String(report.metrics.leaderless?.ms))
    expect(parts[2]?.[1]?.slice(7, 10)).toEqual([
      '1',
      ...(report.causes[0]?.chain.slice(0, 2).map(({ sentence }) => sentence) ?? []),
    ])
    expect(parts[2]?.[1]?.slice(0, 6)).toEqual([
      'Headless',
      formatClock(report.causes[0]?.chain[2].atMs ?? 0),
      String(report.violations[0]?.atMs),
      'quorum-to-lead',
      'severe',
      report.causes[0]?.chain[2].sentence,
    ])
    expect(csv([{ report, recordingInfo: null }]).startsWith('\ufeff')).toBe(true)
  })

  test('escapes student names so that no cell runs as a formula', () => {
    const names = rows.flatMap(row => row).filter(cell => ATTACKS.some(attack => cell.includes(attack.trim().slice(1))))
    expect(names).toHaveLength(ATTACKS.length)
    for (const name of names) expect(name.startsWith("'")).toBe(true)
    const typed = fc.string({
      unit: fc.constantFrom(
        '=',
        '+',
        '-',
        '@',
        ' ',
        '\t',
        '\r',
        '\n',
        '"',
        ',',
        "'",
        'a',
        'é',
        '\uff1d',
        '\u0000',
        ';',
      ),
      minLength: 1,
      maxLength: 8,
    })
    fc.assert(
      fc.property(typed, name => {
        const cells = readCsv(
          csv([
            {
              report,
              recordingInfo: recordingInfo(
                'instructor',
                report.nodes.map(() => name),
              ),
            },
          ]),
        )
        const seats = cells.filter(row => row.length > 20 && report.nodes.includes(row[1] ?? ''))
        expect(seats).toHaveLength(report.nodes.length)
        // Numbers may be negative, but text must not look like a formula.
        expect(cells.flat().filter(cell => /^\s*[=+\-@\uff1d]/.test(cell) && !/^-\d+(\.\d+)?$/.test(cell))).toEqual([])
      }),
      propertyRuns({ test: 150, soak: 1_500 }),
    )
  })

  test('escapes names that look like dates', () => {
    expect(csv([{ report, recordingInfo: recordingInfo('instructor', ['Jan 2']) }])).toContain(",A,'Jan 2,")
  })

  test('has a row per cluster and one for the class, in both languages', () => {
    const both = [
      { report, recordingInfo: null },
      { report: { ...report, cluster: 'Osprey' }, recordingInfo: null },
    ]
    expect(
      readCsv(csv(both))
        .slice(1, 4)
        .map(([name]) => name),
    ).toEqual(['Headless', 'Osprey', 'Whole class'])
    expect(readCsv(inLanguage('es', () => csv(both))).map(row => row.length)).toEqual(
      readCsv(csv(both)).map(row => row.length),
    )
    expect(inLanguage('es', () => csv(both))).toContain('Toda la clase')
  })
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
    for (const text of [csv([named]), reportJson(named), classReportJson([named])])
      for (const [index, name] of NAMES.entries()) expect(text.includes(name)).toBe(expectedNames[index] !== null)
  })

  test('omits names and their column when there is no recording info', () => {
    expect(visibleSeats({ report, recordingInfo: null }).map(({ name, isOwn }) => [name, isOwn])).toEqual(
      report.nodes.map(() => [null, false]),
    )
    expect(csv([{ report, recordingInfo: null }])).not.toContain('Name')
    expect(JSON.parse(reportJson({ report, recordingInfo: null }))).toEqual(report)
  })

  test('a student sees only their own seat in every format, and all cluster metrics', () => {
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
    const tables = (named: ReportWithViewerInfo): string[][][] => files([named]).map(file => readCsv(file))
    const [clusters = [], seats = [], violations = []] = tables(own)
    const [allClusters = [], allSeats = [], allViolations = []] = tables(instructor)
    // The cluster's row has the combined moves of all five.
    expect(clusters.slice(0, 2)).toEqual(allClusters.slice(0, 2))
    expect([seats.length, allSeats.length, seats[1]?.[1]]).toEqual([2, 6, 'B'])
    expect([violations[0]?.includes('Nodes involved'), allViolations[0]?.includes('Nodes involved')]).toEqual([
      false,
      true,
    ])
  })
})
