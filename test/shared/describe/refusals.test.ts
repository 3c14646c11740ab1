import { describe, expect, test } from 'vitest'
import * as english from '#shared/describe/refusals.ts'
import type { Refusing } from '#shared/describe/refusals.ts'
import * as spanish from '#shared/describe/refusals-es.ts'
import { registry } from '#shared/faults/index.ts'
import { inSpanish as faultsInSpanish } from '#shared/faults/spanish.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Refusal } from '#shared/sim/model/refusals.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { englishIn, putIn } from '../../english.ts'
import { inSpanish } from '../missions/in-spanish.ts'
import { samplesOfActions, samplesOfFaults } from './refusals.ts'

/** Why each mission refuses something itself, with every value that any of its sentences is made of. */
const own = Object.entries(scenarios).flatMap(([id, mission]) =>
  Object.keys(mission.refusals).map((code): [string, string, Refusal] => [
    id,
    code,
    { code, name: 'B7', count: 5 } as Refusal,
  ]),
)

/** Whole sentences that say the same, each in its own language. */
function expectSentences(here: string, there: string): void {
  for (const text of [here, there]) {
    expect(text).toMatch(/^["A-ZÁÉÍÓÚx].*\.$/)
    expect(text).not.toMatch(/undefined|null|NaN|\[object|\{\d\}|\(/)
  }
  expect(there).not.toBe(here)
  expect(englishIn(there)).toBeNull()
  expect(putIn(there)).toEqual(putIn(here))
}

describe('every refusal is a whole sentence in both languages', () => {
  test.each(samplesOfActions.map(one => [JSON.stringify(one), one] as const))('of an action: %s', (_name, refusal) =>
    expectSentences(english.refusalWords(refusal, null), spanish.refusalWords(refusal, null)),
  )
  test.each(samplesOfFaults.map(one => [JSON.stringify(one), one] as const))('of a fault: %s', (_name, refusal) =>
    expectSentences(english.faultRefusalWords(refusal, registry), spanish.faultRefusalWords(refusal, faultsInSpanish)),
  )
  test.each(own)('of the mission %s: %s', (id, _code, refusal) =>
    expectSentences(
      english.refusalWords(refusal, scenarios[id] as Scenario),
      spanish.refusalWords(refusal, inSpanish[id] as Scenario),
    ),
  )
  test('there are some of each sort', () => {
    expect(new Set(own.map(([id]) => id)).size).toBeGreaterThan(2)
    expect(own.length).toBeGreaterThan(10)
  })
})

test('no two faults refuse by the same key, or one would speak for the other', () => {
  const keys = Object.values(registry).flatMap(({ invalid }) => Object.keys(invalid?.sentences ?? {}))
  expect(keys.length).toBeGreaterThan(2)
  expect(new Set(keys).size).toBe(keys.length)
})

test.each([english, spanish] as readonly Refusing[])(
  'a sentence that an earlier version kept stays as it is, and a code that no version here knows is named',
  ({ refusalWords, faultRefusalWords }) => {
    expect(refusalWords('No te presentas.', scenarios['election']!)).toBe('No te presentas.')
    expect(faultRefusalWords('The bridge stands on neither side.', registry)).toBe('The bridge stands on neither side.')
    for (const code of ['gone-with-version-7', 'constructor', '__proto__'])
      expect(refusalWords({ code }, scenarios['election']!)).toContain(`(${code})`)
    expect(faultRefusalWords({ code: 'invalid', why: 'toString' }, registry)).toContain('(toString)')
  },
)
