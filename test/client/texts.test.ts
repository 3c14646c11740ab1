import { describe, expect, test } from 'vitest'
import { pickLanguage } from '#client/texts/language.ts'
import { english as englishInstructorView } from '#client/texts/instructor-view.ts'
import { english as englishCommon } from '#client/texts/common.ts'
import { english as englishCourse } from '#client/texts/course.ts'
import { english as englishDirect } from '#client/texts/lesson-controls.ts'
import { english as englishHomework } from '#client/texts/homework.ts'
import { english as englishHomeworkTab } from '#client/texts/homework-tab.ts'
import { english as englishSession } from '#client/texts/session.ts'
import { texts as spanishSession } from '#client/texts/es/session.ts'
import { english as englishSlides } from '#client/texts/slides.ts'
import { texts as spanishSlides } from '#client/texts/es/slides.ts'
import { english as englishInstructor } from '#client/texts/instructor.ts'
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
import { english as englishProjector } from '#client/texts/projector.ts'
import { english as englishSurvey } from '#client/texts/survey.ts'
import { english as englishCoach } from '#client/texts/coach.ts'
import { texts as spanishCoach } from '#client/texts/es/coach.ts'
import { english as englishVote } from '#client/texts/vote.ts'
import { texts as spanishSurvey } from '#client/texts/es/survey.ts'
import { texts as spanishVote } from '#client/texts/es/vote.ts'
import { texts as spanishInstructorView } from '#client/texts/es/instructor-view.ts'
import { texts as spanishCommon } from '#client/texts/es/common.ts'
import { texts as spanishCourse } from '#client/texts/es/course.ts'
import { texts as spanishDirect } from '#client/texts/es/lesson-controls.ts'
import { texts as spanishHomework } from '#client/texts/es/homework.ts'
import { texts as spanishHomeworkTab } from '#client/texts/es/homework-tab.ts'
import { texts as spanishInstructor } from '#client/texts/es/instructor.ts'
import { texts as spanishJoin } from '#client/texts/es/join.ts'
import { texts as spanishLab } from '#client/texts/es/lab.ts'
import { texts as spanishSolo } from '#client/texts/es/solo.ts'
import { texts as spanishPlay } from '#client/texts/es/play.ts'
import { texts as spanishPreflight } from '#client/texts/es/preflight.ts'
import { texts as spanishReplay } from '#client/texts/es/replay.ts'
import { texts as spanishReport } from '#client/texts/es/report.ts'
import { texts as spanishPrivacy } from '#client/texts/es/privacy.ts'
import { texts as spanishProjector } from '#client/texts/es/projector.ts'
import { english as englishMarks } from '#client/texts/grades.ts'
import { texts as spanishMarks } from '#client/texts/es/grades.ts'
import { texts as englishTables } from '#text/tables'
import { english as englishTerm } from '#client/texts/term.ts'
import { texts as spanishTables } from '#client/texts/es/tables.ts'
import { texts as spanishTerm } from '#client/texts/es/term.ts'
import { spreadsheetLocale } from '#client/localized/spreadsheet-locale.ts'

/** Returns every text in a catalogue with its path. Functions are called with placeholder arguments. */
function flattenCatalogue(catalogue: object, path = ''): [string, string][] {
  return Object.entries(catalogue).flatMap(([key, value]: [string, unknown]): [string, string][] => {
    const keyPath = `${path}.${key}`
    if (typeof value === 'string') return [[keyPath, value]]
    if (typeof value === 'function')
      return flattenCatalogue(
        {
          made: (value as (...args: unknown[]) => unknown)(
            ...['L1', 2, 3].slice(0, Math.max(1, value.length)),
          ) as object,
        },
        keyPath,
      )
    return typeof value === 'object' && value !== null ? flattenCatalogue(value, keyPath) : []
  })
}

/** Texts that need no translation: names, numbers and symbols. */
const SAME_IN_BOTH_LANGUAGES = new Set([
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
  '1.5',
  '1,5',
  'L1 s',
])

describe.each([
  ['play', englishPlay, spanishPlay],
  ['marks', englishMarks, spanishMarks],
  ['instructor', englishInstructor, spanishInstructor],
  ['replay', englishReplay, spanishReplay],
  ['survey', englishSurvey, spanishSurvey],
  ['vote', englishVote, spanishVote],
  ['session', englishSession, spanishSession],
  ['slides', englishSlides, spanishSlides],
  ['projector', englishProjector, spanishProjector],
  ['direct', englishDirect, spanishDirect],
  ['instructorView', englishInstructorView, spanishInstructorView],
  ['common', englishCommon, spanishCommon],
  ['course', englishCourse, spanishCourse],
  ['solo', englishSolo, spanishSolo],
  ['coach', englishCoach, spanishCoach],
  ['join', englishJoin, spanishJoin],
  ['homework', englishHomework, spanishHomework],
  ['the tab of homework', englishHomeworkTab, spanishHomeworkTab],
  ['term', { ...englishTerm, saving: englishTables }, { ...spanishTerm, saving: spanishTables }],
  ['lab', englishLab, spanishLab],
  ['report', englishReport, spanishReport],
  ['sheet', englishSheet, spanishSheet],
  ['preflight', englishPreflight, spanishPreflight],
  ['privacy', englishPrivacy, spanishPrivacy],
])('the Spanish catalogue %s', (_, english, spanish) => {
  const spanishTexts = new Map(flattenCatalogue(spanish))

  test('translates every English entry', () => {
    const entries = flattenCatalogue(english)
    expect(entries.length).toBeGreaterThan(15)
    expect(
      entries
        .filter(([path, text]) => !spanishTexts.has(path) || (spanishTexts.get(path) === '' && text !== ''))
        .map(([path]) => path),
    ).toEqual([])
    expect(
      entries
        .filter(([path, text]) => spanishTexts.get(path) === text && text !== '' && !SAME_IN_BOTH_LANGUAGES.has(text))
        .map(([path, text]) => `${path}: ${text}`),
    ).toEqual([])
  })

  test('uses the same arguments as the English entries', () => {
    const missing = flattenCatalogue(english).filter(([path, text]) =>
      ['L1', '2', '3'].some(
        argument =>
          path.includes('.made') && text.includes(argument) && spanishTexts.get(path)?.includes(argument) !== true,
      ),
    )
    expect(missing).toEqual([])
  })
})

describe('language selection', () => {
  test.each([
    [['es', null, 'en-GB'], 'es'],
    [[null, 'es', 'en'], 'es'],
    [[null, null, 'es-AR', 'en'], 'es'],
    [[null, null, 'fr', 'de-DE'], 'en'],
    [['xx', undefined, 'ES-mx'], 'es'],
    [['C', '', 'es_ES.UTF-8'], 'es'],
    [[], 'en'],
  ] as const)('given %j, chooses %s', (preferences, language) => expect(pickLanguage(preferences)).toBe(language))

  test.each([
    ['es', ['en-US'], 'es'],
    ['es', ['en-US', 'es-MX'], 'es-MX'],
    ['en', ['de-DE', 'en'], 'de-DE'],
    ['en', ['en-US@posix'], 'en-US'],
  ] as const)('in %s with browser languages %j, formats spreadsheets for %s', (pageLanguage, preferences, locale) =>
    expect(spreadsheetLocale(pageLanguage, preferences)).toBe(locale),
  )
})
