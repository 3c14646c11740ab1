import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { canPrefillFrom, missionsOfSheet, SHEET_IDS, sheetsForMission, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheets } from '#shared/lesson/sheets/registry.ts'
import {
  createSheetWork,
  criteriaOf,
  isBlank,
  highestAttainableLevel,
  graderCriteriaOf,
  parseSheetWork,
  SHEET_CHARS_MAX,
} from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { atLeastCriterion, describeCriterion } from '#shared/lesson/sheets/worksheet.ts'
import type { StudentRound, SheetText } from '#shared/lesson/sheets/worksheet.ts'
import { missions } from '#shared/missions/index.ts'
import { textsIn as detectorIn } from '#text/lesson/sheets/detector'
import { textsIn as explainIn } from '#text/lesson/sheets/explain'
import { textsIn as leaderMapIn } from '#text/lesson/sheets/leader-map'
import { textsIn as partitionTableIn } from '#text/lesson/sheets/partition-table'
import { textsIn as reflectionIn } from '#text/lesson/sheets/reflection'
import { textsIn as timeBudgetIn } from '#text/lesson/sheets/time-budget'
import { textsIn as timestampsIn } from '#text/lesson/sheets/timestamps'
import { textsIn as titlesIn } from '#text/lesson/sheets/titles'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { botsRound } from './bots-round.ts'

/**
 * The contract that every worksheet must meet. It runs over the registry, so new worksheets are covered automatically.
 */

const LANGUAGES = ['en', 'es'] as const
const CATALOGUES: { [Id in SheetId]: (language: string) => SheetText } = {
  detector: detectorIn,
  explain: explainIn,
  'leader-map': leaderMapIn,
  'partition-table': partitionTableIn,
  reflection: reflectionIn,
  'time-budget': timeBudgetIn,
  stamps: timestampsIn,
}
const jsonRoundTrip = (value: unknown): unknown => JSON.parse(JSON.stringify(value))
const isObject = (value: unknown): value is { [key: string]: unknown } => typeof value === 'object' && value !== null

/** Returns every string in a value, with its path. */
const stringsIn = (value: unknown, path = ''): [string, string][] =>
  typeof value === 'string'
    ? [[path, value]]
    : isObject(value)
      ? Object.entries(value).flatMap(([key, part]) => stringsIn(part, `${path}.${key}`))
      : []

/** Yields the value with one part replaced, for the root and for each nested part in turn. */
function* mutations(value: unknown, replace: (part: unknown) => unknown): Generator {
  yield replace(value)
  if (!isObject(value)) return
  for (const [key, part] of Object.entries(value).slice(0, Array.isArray(value) ? 2 : undefined))
    for (const other of mutations(part, replace))
      yield Array.isArray(value) ? value.with(Number(key), other) : { ...value, [key]: other }
}

/** Returns the paths at which a JSON Schema allows a string, array or object of unlimited size. */
function unboundedPaths(schema: unknown, path = ''): string[] {
  if (!isObject(schema)) return []
  const has = (...names: string[]): boolean => names.some(name => name in schema)
  const isOpen =
    (schema['type'] === 'string' && !has('maxLength', 'enum', 'const')) ||
    (schema['type'] === 'array' && !has('maxItems', 'prefixItems')) ||
    (schema['type'] === 'object' && schema['additionalProperties'] !== false)
  return [
    ...(isOpen ? [path] : []),
    ...Object.entries(schema).flatMap(([key, part]) => unboundedPaths(part, `${path}.${key}`)),
  ]
}

const HOSTILE_MUTATIONS: readonly ((part: unknown) => unknown)[] = [
  ...[null, -1, 0, 0.5, 7, 1e300, true, '', 'K', '__proto__', '<img src=x>\u202e\ud800', [], {}].map(
    value => () => value,
  ),
  part => (Array.isArray(part) ? [...part, ...part] : part),
  part => (Array.isArray(part) ? part.toReversed().slice(1) : part),
]

let cachedRounds: StudentRound[] | undefined
/** For each mission, rounds with its default faults, and with random faults in its largest cluster. */
const rounds = (): StudentRound[] =>
  (cachedRounds ??= Object.entries(missions).flatMap(
    ([
      id,
      {
        setup: { nodes },
      },
    ]) =>
      Array.from({ length: sampleSize({ test: 1, soak: 4 }) }, (_, index) => [
        botsRound(id, { seed: index + 1 }),
        botsRound(id, { seed: index + 1, chaos: 'random', nodes: nodes.max, durationMs: 40_000 }),
      ]).flat(),
  ))

describe.each(sheets.map(sheet => [sheet.id, sheet] as const))('worksheet %s', (id, sheet) => {
  const textsIn = CATALOGUES[id]
  const exampleIn = (language: string): SheetWork => ({
    sheet: id,
    from: null,
    given: sheet.examplePrefill,
    answers: sheet.exampleAnswers(textsIn(language).example),
  })

  test('bounds every string, array and object in its schemas', () => {
    expect(unboundedPaths(z.toJSONSchema(sheet.prefillSchema, { io: 'input' }))).toEqual([])
    expect(unboundedPaths(z.toJSONSchema(sheet.answersSchema, { io: 'input' }))).toEqual([])
  })

  test('starts blank, survives a JSON round trip, and is below the minimum', () => {
    const work = createSheetWork(id)
    expect(parseSheetWork(jsonRoundTrip(work))).toEqual({ ok: true, work })
    expect(isBlank(work)).toBe(true)
    expect(highestAttainableLevel(criteriaOf(work))).toBeNull()
  })

  test.each(LANGUAGES)('has an example in %s that meets all criteria', language => {
    const work = exampleIn(language)
    expect(parseSheetWork(jsonRoundTrip(work))).toEqual({ ok: true, work })
    expect(isBlank(work)).toBe(false)
    expect(graderCriteriaOf(work).filter(({ isMet }) => !isMet)).toEqual([])
  })

  test('translates every criterion, sentence and title', () => {
    const [english, spanish] = [textsIn('en'), textsIn('es')]
    const criteria = [createSheetWork(id), exampleIn('en')].flatMap(graderCriteriaOf)
    const textsOf = (catalogue: typeof english) =>
      stringsIn([catalogue, criteria.map(criterion => describeCriterion(catalogue, criterion) ?? 'undefined')])
    const spanishTexts = new Map(textsOf(spanish))
    expect([...spanishTexts.keys()].toSorted()).toEqual(
      textsOf(english)
        .map(([path]) => path)
        .toSorted(),
    )
    expect([...textsOf(english), ...spanishTexts].filter(([, text]) => /undefined|NaN/.test(text))).toEqual([])
    expect(
      textsOf(english).filter(([path, text]) => /[a-z]{2} [a-z]{2}/.test(text) && spanishTexts.get(path) === text),
    ).toEqual([])
    expect(titlesIn('es')[id]).not.toBe(sheetTitle(id))
  })

  test('rejects hostile content with its path, or evaluates it safely', { tags: 'slow' }, () => {
    const example = exampleIn('en')
    const results = HOSTILE_MUTATIONS.flatMap(replace => Array.from(mutations(example, replace), parseSheetWork))
    const errors = results.flatMap(result => (result.ok ? [] : [result.error]))
    const accepted = results.flatMap(result => (result.ok ? [result.work] : []))
    expect(Math.min(errors.length, accepted.length)).toBeGreaterThan(0)
    expect(errors.filter(error => !/^This is no worksheet: (work|given|answers)/.test(error))).toEqual([])
    expect(
      accepted.flatMap(graderCriteriaOf).filter(({ actual, required }) => !Number.isFinite(actual + required)),
    ).toEqual([])
    expect(() => accepted.map(isBlank)).not.toThrow()
    for (const value of mutations(example, () => 'x'.repeat(SHEET_CHARS_MAX)))
      expect(parseSheetWork(value).ok).toBe(false)
  })

  test('prefills from any seat in rounds of its missions, and from no others', { tags: 'slow' }, () => {
    const fromRounds = rounds().flatMap(round =>
      [round, { ...round, facts: [] }, ...round.header.nodes.slice(-2).map(node => ({ ...round, node }))].flatMap(
        variant => {
          const work = createSheetWork(id, variant, 'abc')
          expect(parseSheetWork(jsonRoundTrip(work)), `${round.header.missionId}, seed ${round.header.seed}`).toEqual({
            ok: true,
            work,
          })
          expect(highestAttainableLevel(graderCriteriaOf(work))).toBeNull()
          return work.from?.mission ?? []
        },
      ),
    )
    const testedMissions = missionsOfSheet(id)
    expect(fromRounds.filter(mission => !canPrefillFrom(id, mission))).toEqual([])
    expect(new Set(fromRounds).size).toBeGreaterThanOrEqual(testedMissions === 'any' ? 3 : testedMissions.length)
  })
})

describe('all worksheets', () => {
  test('each listed worksheet is registered once', () => {
    expect(sheets.map(({ id }) => id).toSorted()).toEqual(SHEET_IDS.toSorted())
  })

  test('sheetsForMission lists mission-specific worksheets first', () => {
    expect(sheetsForMission('quorum-store')).toEqual(['partition-table', 'explain', 'time-budget', 'reflection'])
    expect(sheetsForMission('cap')).toEqual(['time-budget', 'reflection'])
  })

  test('a level is unattainable if it or a lower one has an unmet criterion', () => {
    const reach = (minimum: number, target: number) =>
      highestAttainableLevel([atLeastCriterion('a', minimum, 1, 'minimum'), atLeastCriterion('b', target, 1, 'target')])
    expect([reach(0, 1), reach(1, 0), reach(1, 1)]).toEqual([null, 'minimum', 'excellent'])
  })

  test('rejects path traversal in the recording id', () => {
    const from = { mission: 'cap', cluster: 'Heron', round: 1, node: 'A' }
    expect(parseSheetWork({ ...createSheetWork('explain'), from: { ...from, recording: 'abc' } }).ok).toBe(true)
    expect(parseSheetWork({ ...createSheetWork('explain'), from: { ...from, recording: '../instructor#x' } }).ok).toBe(
      false,
    )
  })
})
