import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { formatInteger } from '#server/cli/print.ts'
import { exportFormats } from '#shared/export/index.ts'
import { encodeLine } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { historyErrors } from '../../shared/export/jepsen-validators.ts'
import { logErrors, readLog } from '../../shared/export/shiviz-reader.ts'
import { netsplit, runCliProcess } from './run.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

let folder = ''
let recording = ''
beforeAll(async () => {
  folder = temporaryFolder()
  await netsplit(
    ['sim', '--seed', '7', '--rules', 'eager', '--chaos', 'default', '--minutes', '5', '--out', 'round.jsonl'],
    folder,
  )
  recording = readFileSync(join(folder, 'round.jsonl'), 'utf8')
})

const runExport = (...args: string[]): ReturnType<typeof netsplit> => netsplit(['export', ...args], folder)
/** Writes `text` to a file and exports it. */
function exportText(text: string, ...args: string[]): ReturnType<typeof netsplit> {
  writeFileSync(join(folder, 'changed.jsonl'), text)
  return runExport('changed.jsonl', ...args)
}
const factsIn = (text: string): unknown[] => (JSON.parse(text) as { facts: unknown[] }).facts
const factsOf = (text: string): unknown[] => {
  const read = parseRecording(text)
  if (!read.ok) throw new Error(read.error)
  return JSON.parse(JSON.stringify(replay(read.recording).facts)) as unknown[]
}

describe('netsplit export', () => {
  test('exports a round with violations in every applicable format and exits 0', async () => {
    for (const format of Object.keys(exportFormats).filter(name => name !== 'elle')) {
      const { status, out, err } = await runExport('round.jsonl', '--format', format)
      expect([format, status, err]).toEqual([format, 0, ''])
      expect(out.endsWith('\n')).toBe(true)
      expect(out.replaceAll('\r\n', '\n')).not.toMatch(/[^\P{Cc}\n]/u)
    }
  })

  test('json contains the facts of the replay', async () => {
    expect(factsIn((await runExport('round.jsonl', '--format', 'json')).out)).toEqual(factsOf(recording))
  })

  test('jepsen and shiviz output passes the checks of those tools', async () => {
    expect(historyErrors((await runExport('round.jsonl', '--format', 'jepsen')).out, 10)).toEqual([])
    const events = readLog((await runExport('round.jsonl', '--format', 'shiviz')).out)
    expect(events.length).toBeGreaterThan(1_000)
    expect(logErrors(events)).toEqual([])
  })

  test('--out writes the same output to a file and prints a summary', async () => {
    for (const format of ['facts', 'shiviz']) {
      const { status, out, err } = await runExport('round.jsonl', '--format', format, '--out', `round.${format}`)
      expect([status, out, err]).toEqual([
        0,
        `${formatInteger(factsOf(recording).length)} facts, as ${format}, to round.${format}\n`,
        '',
      ])
      expect(readFileSync(join(folder, `round.${format}`), 'utf8')).toBe(
        (await runExport('round.jsonl', '--format', format)).out,
      )
    }
  })

  test('prints the same as a process, and tolerates a closed pipe', { tags: 'slow' }, async () => {
    expect((await runCliProcess(['export', 'round.jsonl', '--format', 'facts'], folder)).out).toBe(
      (await runExport('round.jsonl', '--format', 'facts')).out,
    )
    const { status, err } = await runCliProcess(['export', 'round.jsonl', '--format', 'facts'], folder, 1)
    expect([status, err]).toEqual([0, ''])
  })

  test('exports a damaged recording up to the damage, reports it and exits 1', async () => {
    const lines = recording.split('\n')
    const damaged = [...lines.slice(0, 4), 'x', ...lines.slice(5)].join('\n')
    const { status, out, err } = await exportText(damaged, '--format', 'json')
    expect(status).toBe(1)
    expect(err).toMatch(/^netsplit: Damaged: Line 5 is damaged/)
    const facts = factsIn(out)
    expect(facts.length).toBeGreaterThan(100)
    expect(facts).toEqual(factsOf(recording).slice(0, facts.length))
    expect(JSON.parse(out)).toMatchObject({
      source: { damage: expect.stringMatching(/^Line 5 is damaged/) as unknown },
    })
  })

  test('exports a diverging replay with a warning and exits 1', async () => {
    const other = recording
      .split('\n')
      .map(line =>
        line.includes('"t":"digest"')
          ? encodeLine({ t: 'digest', fact: 999, digest: '0123456789abcdef' } satisfies RecordingEntry)
          : line,
      )
      .join('\n')
    const { status, err } = await exportText(other, '--format', 'facts')
    expect([status, err]).toEqual([
      1,
      'netsplit: This replay differs from the recording at fact 0 or soon after. Do not trust what follows.\n',
    ])
  })

  const usage = 'Usage: netsplit export --format jepsen|elle|shiviz|json|facts [options] <file>'
  test.each([
    [['--format', 'json'], `Missing required argument 'file'. ${usage}`],
    [['round.jsonl'], `Required option '--format <name>' not specified. ${usage}`],
    [
      ['round.jsonl', '--format', 'xml'],
      "Option '--format <name>' argument 'xml' is invalid. Allowed choices are jepsen, elle, shiviz, json, facts.",
    ],
    [
      ['round.jsonl', '--format', 'toString'],
      "Option '--format <name>' argument 'toString' is invalid. Allowed choices are jepsen, elle, shiviz, json, facts.",
    ],
    [['round.jsonl', '--format', 'facts', '--key', 'x'], '--key is for jepsen.'],
    [
      ['round.jsonl', '--format', 'jepsen', '--key', 'x'],
      'round.jsonl: The clients of election act on no object, so there is no key to choose.',
    ],
    [
      ['round.jsonl', '--format', 'elle'],
      'round.jsonl: The clients of election act on no object, so Elle has nothing to check.',
    ],
    [
      ['round.jsonl', '--format', 'facts', '--out', './round.jsonl'],
      '--out names the recording itself, which would be overwritten.',
    ],
    [
      ['round.jsonl', '--format', 'facts', '--out', 'no/such/folder'],
      'Cannot write no/such/folder: there is no such file or folder.',
    ],
    [['nothing.jsonl', '--format', 'facts'], 'Cannot read nothing.jsonl: there is no such file or folder.'],
    [
      ['round.jsonl', 'other.jsonl', '--format', 'facts'],
      `Too many arguments for 'export'. Expected 1 argument but got 2: round.jsonl, other.jsonl. ${usage}`,
    ],
  ])('%j: exits 2 with a one-line error', async (args, message) => {
    expect(await runExport(...args)).toEqual({ status: 2, out: '', err: `netsplit: ${message}\n` })
  })

  test('omits the text of bookmarks and predictions', async () => {
    const [head = '', ...rest] = recording.split('\n')
    const written = [
      { t: 'input', input: { kind: 'bookmark', atMs: 0, text: 'Ada was here' } },
      {
        t: 'input',
        input: { kind: 'prediction', atMs: 0, seat: 0, n: 1, question: 'who', answer: 'Ada', confidence: 50 },
      },
    ] satisfies RecordingEntry[]
    const text = [head, ...written.map(encodeLine), ...rest].join('\n')
    expect(text).toContain('Ada')
    for (const format of Object.keys(exportFormats).filter(name => name !== 'elle')) {
      const { status, out } = await exportText(text, '--format', format)
      expect([format, status, out.includes('Ada')]).toEqual([format, 0, false])
    }
  })

  test('exits 2 and writes nothing if the file is not a recording', async () => {
    expect(await exportText('{"hello":1}\n', '--format', 'facts')).toEqual({
      status: 2,
      out: '',
      err: 'netsplit: changed.jsonl: Line 1 is damaged or this is not a recording: expected a header with its checksum.\n',
    })
  })

  test('--help lists every format', async () => {
    const { status, out } = await runExport('--help')
    expect(status).toBe(0)
    for (const [name, { title }] of Object.entries(exportFormats))
      expect(out).toMatch(new RegExp(`^ +${name} +${title.replaceAll(/[().]/g, '.')}$`, 'm'))
  })
})
