import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { missionsIn } from '../missions/spanish-missions.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { pictureOf } from '#shared/lesson/cards/deck/pictures.ts'
import { CONCEPT_CARD_IDS, isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { normalizeCell } from '#shared/lesson/cards/table.ts'
import { buildGlossary, searchGlossary } from '#shared/lesson/reading/glossary.ts'
import { readings } from '#shared/lesson/reading/list.ts'
import { sources } from '#shared/lesson/reading/sources.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { OPTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { textsIn as cardIndexIn } from '#text/lesson/card-index'
import { textsIn as cardsIn } from '#text/lesson/cards'
import { textsIn as lessonTermsIn } from '#text/lesson/glossary'
import { textsIn as readingIn } from '#text/lesson/reading'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

/** The most characters in a line of a card's idea, and in its question, that the back row can read when projected. */
const IDEA_LENGTH_MAX = 48
const QUESTION_LENGTH_MAX = 72

function glossaryIn(language: 'en' | 'es') {
  const missionGlossaries = Object.values(missionsIn[language]).map(({ id, lesson }) => [id, lesson.glossary])
  return buildGlossary(Object.fromEntries(missionGlossaries), lessonTermsIn(language), cardIndexIn(language))
}
const glossaries = { en: glossaryIn('en'), es: glossaryIn('es') }

/** Returns whether an option is a bound, or another option repeats it and adds something. */
function hasOverlap(options: readonly string[]): boolean {
  const isBound = /^(At least|Al menos) \d|\d (at most|como mucho)$/
  // A leading "only" and a reason after a colon are not part of the answer itself.
  const answers = options.map(option => option.toLowerCase().replaceAll(/^(only|solo) |: .*|\.$/g, ''))
  const isExtended = (answer: string): boolean =>
    [', ', ' and ', ' y '].some(separator => answers.some(other => other.startsWith(answer + separator)))
  return options.some(option => isBound.test(option)) || answers.some(isExtended)
}

describe.each(['en', 'es'] as const)('concept cards in %s', language => {
  const deck = cardsIn(language)
  const all = CONCEPT_CARD_IDS.map(id => getConceptCard(id, deck))

  test('each answer explains more than its correct option', () => {
    const echoes = all.filter(
      ({ answer, vote }) => answer.length < (vote?.options[vote.correctOption ?? -1]?.length ?? 0) + 20,
    )
    expect(echoes.map(({ answer }) => answer)).toEqual([])
  })

  test('projected lines are within the length limits', () => {
    expect(
      all.flatMap(({ idea }) => idea).filter(line => line.length > IDEA_LENGTH_MAX || line.split(' ').length > 12),
    ).toEqual([])
    expect(all.map(({ question }) => question).filter(question => question.length > QUESTION_LENGTH_MAX)).toEqual([])
  })

  test('each vote has two to four distinct, short options and a valid correct one', () => {
    for (const { options, correctOption } of all.flatMap(({ vote }) => vote ?? [])) {
      expect([2, 3, 4]).toContain(options.length)
      expect(new Set(options).size).toBe(options.length)
      expect(Math.max(...options.map(option => option.length))).toBeLessThanOrEqual(OPTION_LENGTH_MAX)
      expect([null, ...options.keys()]).toContain(correctOption)
    }
  })

  test('no option of a card or a mission is contained in another, so that only one can be right', () => {
    const missions = Object.values(missionsIn[language])
    const optionLists = [
      ...all.map(({ vote }) => vote?.options ?? []),
      ...missions
        .flatMap(({ lesson }) => [...Object.values(lesson.cues), ...lesson.questions])
        .map(({ answers }) => answers ?? []),
    ]
    expect(optionLists.filter(hasOverlap)).toEqual([])
  })

  test('the Raft card commits by majority only the entries of the leader’s own term', () =>
    expect(deck.raft.idea.join(' ')).toMatch({ en: 'of its own term', es: 'de su propio mandato' }[language]))

  test('the card on measuring shows that one slow answer in 100 moves the average', () =>
    expect(deck['measure-first'].commonResponses.map(({ reply }) => reply).join(' ')).toContain('110 ms'))

  test('the card on clocks measures timeouts with a monotonic clock', () =>
    expect(deck.clocks.speakerNotes).toContain({ en: 'monotonic clock', es: 'reloj monótono' }[language]))

  test('the readings on Raft and Paxos include the sections that the missions play', () => {
    expect(readingIn(language).raft.where).toContain('5.4')
    expect(readingIn(language).paxos.where).toContain('2.2')
  })

  test('each label appears in its picture', () => {
    for (const id of CONCEPT_CARD_IDS) {
      const captions = pictureOf(id, deck).flatMap(shape =>
        shape.kind === 'text' ? shape.text : shape.kind === 'slip' ? shape.caption : [],
      )
      expect(captions).toEqual(expect.arrayContaining(Object.values<string>(deck[id].labels)))
    }
  })

  test('each card term is in the glossary, and each lesson term has a card', () => {
    const known = glossaries[language].map(({ term }) => term)
    const cardTerms = CONCEPT_CARD_IDS.flatMap(id => cardIndexIn(language)[id].terms.split(', '))
    expect(cardTerms.filter(term => !known.includes(term))).toEqual([])
    expect(Object.values(lessonTermsIn(language)).filter(({ term }) => !cardTerms.includes(term))).toEqual([])
  })
})

test('each comparison row spans all columns', () => {
  const { columns, groups } = getConceptCard('compared').table!
  for (const { cells } of groups.flatMap(({ rows }) => rows))
    expect(cells.reduce((sum, cell) => sum + normalizeCell(cell)[0], 0)).toBe(columns.length)
})

test.each([
  ['replicated-log', 'raft'],
  ['paxos', 'paxos'],
])('the lesson plan of %s shows the card %s first', (missionId, card) => {
  const cues = missionLesson(missionId).steps.flatMap(step => step.cues)
  expect(cues.find(({ kind }) => kind === 'card')).toMatchObject({ card })
})

test('isConceptCardId accepts only exact card ids', () =>
  expect(['cap', 'CAP', '', 'constructor', 'terms', 'reading', 'all'].filter(isConceptCardId)).toEqual(['cap']))

test('each source is cited', () => {
  const cited = [
    ...readings.map(({ source }) => source),
    ...CONCEPT_CARD_IDS.flatMap(id => Object.keys(getConceptCard(id).sources)),
  ]
  expect(new Set(cited)).toEqual(new Set(Object.keys(sources)))
})

describe('the glossary', () => {
  const first = (typed: string, language: 'en' | 'es') =>
    searchGlossary(glossaries[language], typed, cardIndexIn(language))[0]

  test('ranks an exact match first, with all its meanings and cards', () => {
    expect(first(' Lease', 'en')).toMatchObject({ term: 'lease', cards: ['lease', 'fencing', 'ladder'] })
    expect(first('quorum', 'en')?.meanings.map(meaning => meaning.missions)).toEqual([
      ['quorum-store'],
      ['cap'],
      ['election'],
    ])
    expect(first('hot', 'en')?.term).toBe('hot')
  })

  test('ignores accents and hyphens, and finds a Spanish term by its English name', () => {
    expect(first('quorum', 'es')?.term).toBe('quórum')
    expect(first('fan out', 'en')?.term).toBe('fan-out')
    expect(searchGlossary(glossaries.es, 'lease', cardIndexIn('es')).map(({ term }) => term)).toContain('concesión')
  })

  test('matches everything for an empty query, and treats regex syntax literally', () => {
    expect(searchGlossary(glossaries.en, '')).toEqual(glossaries.en)
    expect(searchGlossary(glossaries.en, '.*(')).toEqual([])
  })
})

test('the curriculum lists every worksheet and mission, and refers only to existing ids', () => {
  const named = [
    ...readFileSync(join(REPO_ROOT, 'docs/instructors/curriculum.md'), 'utf8').matchAll(
      /(?:card|sheet|mission|reading|term) `[^`]+`/g,
    ),
  ].map(([reference]) => reference)
  const references = (kind: string, ids: readonly string[]): string[] => ids.map(id => `${kind} \`${id}\``)
  const needed = [...references('sheet', SHEET_IDS), ...references('mission', Object.keys(missionRegistry))]
  const known = [
    ...needed,
    ...references('card', CONCEPT_CARD_IDS),
    ...references(
      'reading',
      readings.map(({ id }) => id),
    ),
    ...references(
      'term',
      glossaries.en.map(({ term }) => term),
    ),
  ]
  expect(named.filter(reference => !known.includes(reference))).toEqual([])
  expect(needed.filter(reference => !named.includes(reference))).toEqual([])
})
