import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { buildReport } from '#shared/review/report/index.ts'
import type { Report } from '#shared/review/report/report.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { netsplit } from './run.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { withTestPlan } from '../../shared/missions/test-rounds.ts'

let folder = ''
let text = ''
beforeAll(() => {
  folder = temporaryFolder()
  const options = { seed: 7, nodes: 5, durationMs: 300_000, rules: 'eager', chaos: 'default' } as const
  text = encodeRecording(recordHeadlessRound(withTestPlan(missions['election']!), options))
  writeFileSync(join(folder, 'round.jsonl'), text)
})

const runReport = (...args: string[]): ReturnType<typeof netsplit> => netsplit(['report', ...args], folder)
function expectedReport(): Report {
  const read = parseRecording(text)
  if (!read.ok) throw new Error(read.error)
  return buildReport(replay(read.recording), missions['election']!)
}

describe('netsplit report', () => {
  test('prints all metrics, nodes and violations as tables, and exits 0 despite violations', async () => {
    const { status, out, err } = await runReport('round.jsonl')
    const { metrics, seats, violations, incidents } = expectedReport()
    expect([status, err]).toEqual([0, ''])
    expect(out).toMatch(
      /^Leader election \(election\), cluster Headless, round 1: 5 nodes, seed 7, level L2, 05:00\.0\n/,
    )
    expect(out).toMatch(new RegExp(`Requests made +${metrics.clients?.asked}\n`))
    expect(out).toMatch(/Time without a working leader +103\.9 s\n/)
    expect(out).toMatch(/No leader with a lease +\d\d% +met +\(at most 80%\)\n/)
    expect(out).toContain('- (no student played)')
    expect(out).toMatch(new RegExp(`Messages received +${seats.map(({ messages }) => messages.received).join(' +')}\n`))
    expect(out).toMatch(/\nNot safe, \d+% served\n/)
    const { id, decision, harm } = incidents[0]!
    for (const text of [`#decision=${id}`, decision!.sentence, harm!.sentence]) expect(out).toContain(text)
    expect(out).toContain(`${violations.length} violations:`)
    expect(
      Math.max(
        ...out
          .slice(out.indexOf('\nResult\n'))
          .split('\n')
          .map(line => line.length),
      ),
    ).toBeLessThan(110)
  })

  test('json is the whole report', async () => {
    expect(JSON.parse((await runReport('round.jsonl', '--format', 'json')).out)).toEqual(expectedReport())
  })

  test('--output and --out write to a file, but never over the recording', async () => {
    for (const [option, format] of [
      ['--output', 'text'],
      ['--out', 'json'],
    ] as const) {
      const { status, out } = await runReport('round.jsonl', '--format', format, option, `report.${format}`)
      expect([status, out]).toEqual([0, `Report on 5 nodes and 3 violations, as ${format}, to report.${format}\n`])
      expect(readFileSync(join(folder, `report.${format}`), 'utf8')).toBe(
        (await runReport('round.jsonl', '--format', format)).out,
      )
    }
    expect((await runReport('round.jsonl', '--output', 'round.jsonl')).err).toBe(
      'netsplit: --output names the recording itself, which would be overwritten.\n',
    )
    expect(readFileSync(join(folder, 'round.jsonl'), 'utf8')).toBe(text)
  })

  test('exits 1 for a damaged recording, and 2 for bad arguments or no recording', async () => {
    writeFileSync(join(folder, 'cut.jsonl'), text.split('\n').slice(0, 4).join('\n'))
    const truncated = await runReport('cut.jsonl')
    expect([truncated.status, truncated.out.includes('The round was not finished.')]).toEqual([1, true])
    expect(truncated.err).toMatch(/^netsplit: Damaged: Line 4 /)
    writeFileSync(join(folder, 'none.jsonl'), 'none')
    for (const [args, message] of [
      [['none.jsonl'], /Line 1 is damaged/],
      [['nowhere.jsonl'], /there is no such file/],
      [[], /Missing required argument 'file'/],
      [['round.jsonl', '--format', 'pdf'], /choices are text, json/],
      [['round.jsonl', '--out', 'a', '--output', 'b'], /'--out <file>' cannot be used with option '--output <file>'/],
    ] as const) {
      const { status, err } = await runReport(...args)
      expect(status).toBe(2)
      expect(err).toMatch(message)
    }
  })

  test('is described in the help', async () => {
    expect((await netsplit(['--help'])).out).toMatch(/^ {2}report +reports on a recorded round/m)
    expect((await runReport('--help')).out).toMatch(
      /netsplit report .*<file>.*--format .*"text",\s+"json".*--output <file>/s,
    )
  })
})
