import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, test } from 'vitest'
import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import { TERM_TABLES, termCsv } from '#shared/lesson/term/csv.ts'
import type { PlatformId } from '#shared/lesson/term/gradebook/roster.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { REPORT_TABLES, reportCsv } from '#shared/review/report/csv.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { missions } from '#shared/missions/index.ts'
import { texts } from '#text/lesson/term'
import { temporaryFolder } from '../../../cleanup.ts'
import { isMissing } from '../../../needs.ts'
import { readCsv } from '../../export/csv-reader.ts'
import { gradebookFor, exercises, POINTS, term } from './small-term.ts'
import { replay } from '../../../recordings.ts'

/** Checks the exported files with third-party programs. */

const folder = temporaryFolder()
/** A spreadsheet cell: a number, text, empty, or an unwanted type such as a date or formula. */
type CellValue = number | string | null | { type: string }

const ENTITIES: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

function parseCell(attributes: string, inner: string): CellValue {
  const type = attributes.includes('table:formula') ? 'formula' : /office:value-type="(\w+)"/.exec(attributes)?.[1]
  if (type === undefined) return null
  if (type === 'float') return Number(/office:value="([^"]+)"/.exec(attributes)?.[1])
  if (type !== 'string') return { type }
  return inner
    .replace(/<[^>]+>/g, '')
    .trim()
    .replace(/&(\w+);/g, (_, name: string) => ENTITIES[name] ?? '')
}

/** Parses the cells of a flat OpenDocument spreadsheet. */
const parseSpreadsheet = (xml: string): CellValue[][] =>
  [...xml.matchAll(/<table:table-row[^>]*>(.*?)<\/table:table-row>/gs)].map(([, row = '']) =>
    [...row.matchAll(/<table:table-cell([^>]*?)(?:\/>|>(.*?)<\/table:table-cell>)/gs)].flatMap(
      ([, attributes = '', inner = '']) =>
        Array.from({ length: Number(/columns-repeated="(\d+)"/.exec(attributes)?.[1] ?? 1) }, () =>
          parseCell(attributes, inner),
        ),
    ),
  )

/**
 * Imports UTF-8 files into LibreOffice Calc with a locale's list separator, and with date and formula detection on.
 * `language` is the locale's Windows language id, which the import filter requires.
 */
function openInLibreOffice(
  files: { [name: string]: string },
  separator: string,
  language: number,
): { [name: string]: CellValue[][] } {
  const directory = join(folder, String(language))
  const names = Object.keys(files)
  mkdirSync(directory)
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, `${name}.csv`), text)
  const filter = `CSV:${separator.charCodeAt(0)},34,76,1,,${language},false,true,false,false,false,0,true`
  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile')).href}`
  execFileSync(
    'soffice',
    [profile, '--headless', `--infilter=${filter}`, '--convert-to', 'fods', ...names.map(name => `${name}.csv`)],
    { cwd: directory, stdio: 'ignore' },
  )
  return Object.fromEntries(
    names.map(name => [name, parseSpreadsheet(readFileSync(join(directory, `${name}.fods`), 'utf8'))]),
  )
}

describe.skipIf(isMissing('soffice'))('tables in LibreOffice (needs soffice)', () => {
  const mission = missions['election']!
  const round = recordHeadlessRound(mission, {
    seed: 7,
    nodes: 5,
    durationMs: 300_000,
    rules: 'eager',
    chaos: 'default',
  })
  const named = [{ report: buildReport(replay(round), mission), recordingInfo: null }]
  const filesFor = (locale: string): { [name: string]: string } =>
    Object.fromEntries(
      [
        ...TERM_TABLES.map(table => [table, termCsv(table, term, POINTS, exercises, csvDialectFor(locale))] as const),
        ...REPORT_TABLES.map(table => [table, reportCsv(table, named, mission.title, csvDialectFor(locale))] as const),
      ].map(([table, parts]) => [table, [...parts].join('')]),
    )
  /** Returns the expected cells, from the file in the English dialect. */
  const expectedCells = (text: string): CellValue[][] =>
    readCsv(text.slice(1)).map(row =>
      row.map(cell => (cell === '' ? null : /^-?\d+(\.\d+)?$/.test(cell) ? Number(cell) : cell)),
    )

  test.each([
    ['en-US', ',', 1033],
    ['de-DE', ';', 1031],
    ['es-ES', ';', 3082],
    ['es-MX', ',', 2058],
    ['de-CH', ';', 2055],
  ] as const)('in %s, columns, numbers and text are preserved', (locale, separator, language) => {
    const { unescaped, ...actual } = openInLibreOffice(
      {
        ...filesFor(locale),
        unescaped: `2024-03-04${separator}=1+1${separator}7${csvDialectFor(locale).decimalMark === ',' ? '.' : ','}5\r\n`,
      },
      separator,
      language,
    )
    // Control: without escaping, this import creates dates and formulas, and misreads the other decimal separator.
    expect(unescaped?.[0]?.slice(0, 2)).toEqual([{ type: 'date' }, { type: 'formula' }])
    expect(unescaped?.[0]?.[2]).not.toBe(7.5)
    const { verified, unverified } = texts.identity
    expect(actual['students']?.slice(1, 4)).toEqual([
      ['José Ñúñez', 2, 95, 2, 2, 17.5, 8.75, 7.5, 10, 50, 100, verified, "'007"],
      ['Zoë Müller', 2, 38, 1, 1, 0, 0, 0, null, 0, 75, verified, "'008"],
      ["'Jan 2", 0, null, 1, 0, null, null, null, null, null, null, unverified, null],
    ])
    for (const [table, text] of Object.entries(filesFor('en'))) {
      // The time of a violation is correctly detected as a time.
      const rows = expectedCells(text).map((row, index) =>
        table === 'violations' && index > 0 ? row.with(1, { type: 'time' }) : row,
      )
      expect([table, actual[table]]).toEqual([table, rows])
    }
  })
})

describe('gradebook files', () => {
  /** Runs a program on a platform's file and parses its JSON output. */
  function parseWith(platform: PlatformId, program: string, ...script: string[]): unknown {
    const path = join(folder, `${platform}.csv`)
    writeFileSync(path, gradebookFor(platform))
    return JSON.parse(execFileSync(program, [...script, path], { encoding: 'utf8' }))
  }
  const [sheet, homework] = ['After round 2: Replication or sharding?', 'Homework 1: Election']

  test.skipIf(isMissing('ruby'))("Canvas's file parses with Ruby's CSV, which Canvas uses (needs ruby)", () => {
    const script = 'puts CSV.read(ARGV[0], encoding: "utf-8", skip_lines: /^[;, ]+$/).to_json'
    expect(parseWith('canvas', 'ruby', '-rcsv', '-rjson', '-e', script)).toEqual([
      ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', sheet, homework],
      ['Points Possible', null, null, null, null, '10', '10'],
      ['Ñúñez, José', '101', '007', 'jose', 'DS, group 1', '7.5', '10'],
      ['Müller, Zoë', '102', '008', 'zoe', 'DS, group 1', '0', null],
    ])
  })

  test.skipIf(isMissing('php'))("Moodle's file parses with PHP's fgetcsv, which Moodle uses (needs php)", () => {
    const script =
      '$f = fopen($argv[1], "r"); while ($row = fgetcsv($f, 0, ",", "\\"", "\\\\")) $all[] = $row; echo json_encode($all);'
    expect(parseWith('moodle', 'php', '-r', script)).toEqual([
      ['Nombre', 'Apellido(s)', 'Dirección de correo', 'Número de ID', sheet, homework],
      ['José', 'Ñúñez', 'jose@uni.example', '007', '7.5', '10'],
      ['Zoë', 'Mueller', 'zoe@uni.example', '008', '0', '-'],
    ])
  })

  test.skipIf(isMissing('python3'))("Brightspace's file parses with Python's csv (needs python3)", () => {
    const script =
      'import csv, json, sys; print(json.dumps(list(csv.reader(open(sys.argv[1], encoding="utf-8", newline=""), strict=True))))'
    expect(parseWith('brightspace', 'python3', '-c', script)).toEqual([
      ['OrgDefinedId', 'Username', `${sheet} Points Grade`, `${homework} Points Grade`, 'End-of-Line Indicator'],
      ['#007', '#jose', '7.5', '10', '#'],
      ['#008', '#zoe', '0', '', '#'],
    ])
  })
})
