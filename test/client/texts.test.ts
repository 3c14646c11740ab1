import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from 'vite'
import { describe, expect, test } from 'vitest'
import { languageOf } from '#client/texts/language.ts'
import { english as englishCockpit } from '#client/texts/cockpit.ts'
import { english as englishCommon } from '#client/texts/common.ts'
import { english as englishCourse } from '#client/texts/course.ts'
import { english as englishDirect } from '#client/texts/direct.ts'
import { english as englishHomework } from '#client/texts/homework.ts'
import { english as englishHomeworkTab } from '#client/texts/homework-tab.ts'
import { english as englishSession } from '#client/texts/session.ts'
import { texts as spanishSession } from '#client/texts/es/session.ts'
import { english as englishSlides } from '#client/texts/slides.ts'
import { texts as spanishSlides } from '#client/texts/es/slides.ts'
import { english as englishHost } from '#client/texts/host.ts'
import { english as englishJoin } from '#client/texts/join.ts'
import { english as englishLab } from '#client/texts/lab.ts'
import { english as englishSolo } from '#client/texts/solo.ts'
import { english as englishPlay } from '#client/texts/play.ts'
import { english as englishPreflight } from '#client/texts/preflight.ts'
import { english as englishReplay } from '#client/texts/replay.ts'
import { english as englishReport } from '#client/texts/report.ts'
import { english as englishSheet } from '#client/texts/sheet.ts'
import { texts as spanishSheet } from '#client/texts/es/sheet.ts'
import { english as englishPrivacy } from '#client/texts/privacy.ts'
import { english as englishWall } from '#client/texts/wall.ts'
import { english as englishSurvey } from '#client/texts/survey.ts'
import { english as englishVote } from '#client/texts/vote.ts'
import { texts as spanishSurvey } from '#client/texts/es/survey.ts'
import { texts as spanishVote } from '#client/texts/es/vote.ts'
import { texts as spanishCockpit } from '#client/texts/es/cockpit.ts'
import { texts as spanishCommon } from '#client/texts/es/common.ts'
import { texts as spanishCourse } from '#client/texts/es/course.ts'
import { texts as spanishDirect } from '#client/texts/es/direct.ts'
import { texts as spanishHomework } from '#client/texts/es/homework.ts'
import { texts as spanishHomeworkTab } from '#client/texts/es/homework-tab.ts'
import { texts as spanishHost } from '#client/texts/es/host.ts'
import { texts as spanishJoin } from '#client/texts/es/join.ts'
import { texts as spanishLab } from '#client/texts/es/lab.ts'
import { texts as spanishSolo } from '#client/texts/es/solo.ts'
import { texts as spanishPlay } from '#client/texts/es/play.ts'
import { texts as spanishPreflight } from '#client/texts/es/preflight.ts'
import { texts as spanishReplay } from '#client/texts/es/replay.ts'
import { texts as spanishReport } from '#client/texts/es/report.ts'
import { texts as spanishPrivacy } from '#client/texts/es/privacy.ts'
import { texts as spanishWall } from '#client/texts/es/wall.ts'
import { english as englishMarks } from '#client/texts/marks.ts'
import { texts as spanishMarks } from '#client/texts/es/marks.ts'
import { reportWords as spanishFigures } from '#shared/report/words-es.ts'
import { reportWords as englishFigures } from '#shared/report/words.ts'
import { english as englishTables } from '#client/texts/tables.ts'
import { english as englishTerm } from '#client/texts/term.ts'
import { texts as spanishTables } from '#client/texts/es/tables.ts'
import { texts as spanishTerm } from '#client/texts/es/term.ts'
import { sentences } from '#client/texts/es/said.ts'
import { inWordsOf } from '#client/texts/translate.ts'
import { top } from '../tools/top.ts'
import { spreadsheetLocale } from '#client/localized/spreadsheet-locale.ts'

/** Where the room's sentences to pages are made. */
const speakers = [
  ...globSync('server/class/**/*.ts', { cwd: top }),
  ...globSync('server/{work,http/work}/*.ts', { cwd: top }),
  ...[
    'http/class-rounds',
    'http/recording-access',
    'http/recordings',
    'http/retention-routes',
    'http/shares',
    'ownership/classes',
    'ownership/erase',
    'round/round',
    'round/round-inputs',
    'socket/class-room',
  ].map(name => `server/${name}.ts`),
  'shared/seat/action.ts',
  'shared/classroom/class-record.ts',
  'shared/classroom/asking/questions.ts',
  'shared/lesson/survey/sittings.ts',
  'shared/classroom/names.ts',
  'shared/wire/parse.ts',
]
/** Sentences that no page is shown: they mean that the page itself is another one than ours. */
const UNSEEN = [/^\{0\} cannot be read/]

/** Every sentence that stands in a file as text, with `{0}`, `{1}` for what is put in. */
function sentencesIn(path: string): string[] {
  const found: string[] = []
  const text = readFileSync(join(top, path), 'utf8')
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) {
      value.forEach(visit)
      return
    }
    if (typeof value !== 'object' || value === null) return
    const node = value as { [field: string]: unknown }
    // The journal is read by whoever runs the server.
    if (
      node['type'] === 'CallExpression' &&
      (node['callee'] as { object?: { name?: string } }).object?.name === 'journal'
    )
      return
    if (node['type'] === 'Literal' && typeof node['value'] === 'string') found.push(node['value'])
    if (node['type'] === 'TemplateLiteral')
      found.push(
        (node['quasis'] as { value: { cooked: string } }[])
          .map((part, at) => (at === 0 ? '' : `{${at - 1}}`) + part.value.cooked)
          .join(''),
      )
    Object.values(node).forEach(visit)
  }
  visit(parseSync(path, text).program)
  return found.filter(one => /^(?:[A-Z]|\{0\})[^.]*\s.*\.$/.test(one) && !UNSEEN.some(pattern => pattern.test(one)))
}

/** Every word of a catalogue by its path; a function is asked with stand-ins. */
function wordsOf(catalogue: object, path = ''): [string, string][] {
  return Object.entries(catalogue).flatMap(([key, value]: [string, unknown]): [string, string][] => {
    const at = `${path}.${key}`
    if (typeof value === 'string') return [[at, value]]
    if (typeof value === 'function')
      return wordsOf(
        {
          made: (value as (...given: unknown[]) => unknown)(
            ...['L1', 2, 3].slice(0, Math.max(1, value.length)),
          ) as object,
        },
        at,
      )
    return typeof value === 'object' && value !== null ? wordsOf(value, at) : []
  })
}

/** What is the same in both languages: names, figures, and what has no words. */
const SAME = new Set([
  'L1',
  'p99',
  '+',
  'Bot',
  'bot',
  'Demo',
  '+1 min',
  'Error',
  'L1, Netsplit',
  'L1 2',
  'L1 x2',
  'L1 2, 3',
  'L1 2, 3 min',
  'L1, 2 min',
  'L1: 2',
  'L1 min',
  'L1: 2.',
  'No',
  'L1 2, in exchange with 3',
  'ShiViz',
  'Jepsen',
  'Elle',
  'Moodle',
  'Canvas',
  'Brightspace',
  'Par',
  'L1, par 2',
  '1.5',
  '1,5',
  'L1 s',
])

describe.each([
  ['play', englishPlay, spanishPlay],
  ['marks', englishMarks, spanishMarks],
  ['host', englishHost, spanishHost],
  ['replay', englishReplay, spanishReplay],
  ['survey', englishSurvey, spanishSurvey],
  ['vote', englishVote, spanishVote],
  ['session', englishSession, spanishSession],
  ['slides', englishSlides, spanishSlides],
  ['wall', englishWall, spanishWall],
  ['direct', englishDirect, spanishDirect],
  ['cockpit', englishCockpit, spanishCockpit],
  ['common', englishCommon, spanishCommon],
  ['course', englishCourse, spanishCourse],
  ['solo', englishSolo, spanishSolo],
  ['join', englishJoin, spanishJoin],
  ['homework', englishHomework, spanishHomework],
  ['the tab of homework', englishHomeworkTab, spanishHomeworkTab],
  ['term', { ...englishTerm, saving: englishTables }, { ...spanishTerm, saving: spanishTables }],
  ['lab', englishLab, spanishLab],
  ['report', englishReport, spanishReport],
  ['sheet', englishSheet, spanishSheet],
  ['preflight', englishPreflight, spanishPreflight],
  ['privacy', englishPrivacy, spanishPrivacy],
  ['the figures of a report', englishFigures, spanishFigures],
])('the Spanish catalogue %s', (_, english, spanish) => {
  const there = new Map(wordsOf(spanish))

  test('has every word of the English one, in Spanish', () => {
    const words = wordsOf(english)
    expect(words.length).toBeGreaterThan(15)
    expect(
      words.filter(([path, word]) => !there.has(path) || (there.get(path) === '' && word !== '')).map(([path]) => path),
    ).toEqual([])
    expect(
      words
        .filter(([path, word]) => there.get(path) === word && word !== '' && !SAME.has(word))
        .map(([path, word]) => `${path}: ${word}`),
    ).toEqual([])
  })

  test('names the same numbers and names that were put in', () => {
    const forgotten = wordsOf(english).filter(([path, word]) =>
      ['L1', '2', '3'].some(
        given => path.includes('.made') && word.includes(given) && there.get(path)?.includes(given) !== true,
      ),
    )
    expect(forgotten).toEqual([])
  })
})

describe('which language a page speaks', () => {
  test.each([
    [['es', null, 'en-GB'], 'es'],
    [[null, 'es', 'en'], 'es'],
    [[null, null, 'es-AR', 'en'], 'es'],
    [[null, null, 'fr', 'de-DE'], 'en'],
    [['xx', undefined, 'ES-mx'], 'es'],
    [[], 'en'],
  ] as const)('of %j it is %s', (wishes, language) => expect(languageOf(wishes)).toBe(language))

  test.each([
    ['es', ['en-US'], 'es'],
    ['es', ['en-US', 'es-MX'], 'es-MX'],
    ['en', ['de-DE', 'en'], 'de-DE'],
    ['en', ['en-US@posix'], 'en-US'],
  ] as const)('in %s, where the browser has %j, tables are for %s', (spoken, wishes, locale) =>
    expect(spreadsheetLocale(spoken, wishes)).toBe(locale),
  )
})

describe('what the server says, in Spanish', () => {
  test('every sentence of the room stands in the catalogue', () => {
    const said = speakers.flatMap(sentencesIn)
    expect(said.length).toBeGreaterThan(50)
    // A name and a title are refused by the same sentence.
    const whole = [...new Set(said)].flatMap(one =>
      /^\{0\} (?:has at most|needs at least)/.test(one)
        ? ['A name', 'A title'].map(what => one.replace('{0}', what).replace('{1}', '{0}'))
        : [one],
    )
    expect(whole.filter(one => !Object.hasOwn(sentences, one))).toEqual([])
  })

  test('a sentence keeps what was put in, and one that is not known stays as it is', () => {
    const own = inWordsOf(sentences)
    expect(own('Cluster Heron has ended.')).toBe('El grupo Heron ha acabado.')
    expect(own('A cluster of this mission has 3 to 7 nodes.')).toBe('Un grupo de esta misión tiene de 3 a 7 nodos.')
    expect(own('That fault is over.')).toBe('Ese fallo ha acabado.')
    for (const other of ['Read page 4 first.', '', 'constructor', 'Cluster Heron has ended. Really.'])
      expect(own(other)).toBe(other)
    expect(inWordsOf({})('That fault is over.')).toBe('That fault is over.')
  })
})
