import { csvDialectFor } from '#shared/export/csv-dialect.ts'
import { missions } from '#shared/missions/index.ts'
import { reportCsv } from '#shared/review/report/csv.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { expectOk, joinAt, openClassAt, startRound } from '../../../server/harness/classroom.ts'
import { fetchRecordingInfo, httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { readCsv } from '../../../shared/export/csv-reader.ts'
import { parseRecording, replay } from '../../../recordings.ts'

/** Spreadsheets evaluate these. The last one needs a semicolon as the delimiter, as in Spanish locales. */
const NAMES = ['=1+1', '+1+1', '-1+1', '@SUM(1)', '\t=1+1', '\uff1d1+1', 'Ada;=1+1;,=1+1,']

/** Splits CSV text as a spreadsheet with this delimiter would. */
const cellsOf = (text: string, delimiter: string): string[] =>
  text
    .split(/\r\n/)
    .flatMap(line => line.split(delimiter))
    .map(cell => cell.replace(/^"|"$/g, ''))
const isFormula = (cell: string): boolean =>
  /^\s*[=+\-@\uff1d\uff0b\uff0d\uff20]/.test(cell) && !/^-?\d+([.,]\d+)?$/.test(cell)

export const formulas: Attack = {
  description: "formulas as names and titles, for the instructor's spreadsheet",
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url, '=1+1')
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    for (const name of NAMES) await joinAt(url, code, { role: 'student', name })
    await startRound(instructor, 7)
    await expectOk(instructor.command({ kind: 'end' }))
    const {
      recordings: [first],
    } = await instructor.first('recordings')
    const id = first?.id ?? ''
    const parsed = parseRecording((await httpRequest(url, `/api/recordings/${id}`)).text)
    const mission = missions['election']
    if (!parsed.ok || mission === undefined) throw new Error('the recording cannot be read')
    const named = {
      report: buildReport(replay(parsed.recording), mission),
      recordingInfo: (await fetchRecordingInfo(url, id, secret)).body,
    }
    for (const [locale, separator] of Object.entries({ en: ',', es: ';' })) {
      const text = [...reportCsv('seats', [named], mission.title, csvDialectFor(locale))].join('')
      assertBlocked(text.includes('SUM(1)') && text.includes('Ada;'), 'the names are not in the table at all')
      for (const delimiter of [',', ';', '\t']) {
        const formulaCells = (
          delimiter === separator ? readCsv(text, delimiter).flat() : cellsOf(text, delimiter)
        ).filter(isFormula)
        assertBlocked(
          formulaCells.length === 0,
          `where ${JSON.stringify(delimiter)} parts the cells, one is the formula ${formulaCells[0]}`,
        )
      }
    }
    return `${NAMES.length} names stand there as text, in either kind of spreadsheet`
  },
}
