import { describe, expect, test } from 'vitest'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { describeRefusal } from '#shared/describe/refusals.ts'
import { missions } from '#shared/missions/index.ts'
import type { Refusal } from '#shared/sim/model/refusals.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../helpers/english.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { spanishMissions } from '../missions/spanish-missions.ts'
import { actionRefusalSamples, faultRefusalSamples } from './refusal-samples.ts'

/** Every mission-specific refusal, with all the values that any of their texts needs. */
const missionRefusals = Object.entries(missions).flatMap(([id, mission]) =>
  Object.keys(mission.protocol.refusals).map((code): [string, string, Refusal] => [
    id,
    code,
    { code, name: 'B7', id: 'B7', count: 5, logLength: 5, ballot: 11, promisedBallot: 12 } as Refusal,
  ]),
)

/** Asserts that both texts are complete sentences in their own language, with the same values. */
function expectSentences(englishText: string, spanishText: string): void {
  for (const text of [englishText, spanishText]) {
    expect(text).toMatch(/^["A-ZÁÉÍÓÚx].*\.$/)
    expect(text).not.toMatch(/undefined|null|NaN|\[object|\{\d\}|\(/)
  }
  expect(spanishText).not.toBe(englishText)
  expect(findEnglishWord(spanishText)).toBeNull()
  expect(extractInterpolatedValues(spanishText)).toEqual(extractInterpolatedValues(englishText))
}

describe('every refusal is a complete sentence in both languages', () => {
  test.each(actionRefusalSamples.map(sample => [JSON.stringify(sample), sample] as const))(
    'of an action: %s',
    (_name, refusal) =>
      expectSentences(
        describeRefusal(refusal, null),
        inLanguage('es', () => describeRefusal(refusal, null)),
      ),
  )
  test.each(faultRefusalSamples.map(sample => [JSON.stringify(sample), sample] as const))(
    'of a fault: %s',
    (_name, refusal) =>
      expectSentences(
        describeFaultRefusal(refusal),
        inLanguage('es', () => describeFaultRefusal(refusal)),
      ),
  )
  test.each(missionRefusals)('of the mission %s: %s', (id, _code, refusal) =>
    expectSentences(
      describeRefusal(refusal, missions[id] as Mission),
      inLanguage('es', () => describeRefusal(refusal, spanishMissions[id] as Mission)),
    ),
  )
  test('covers refusals of several missions', () => {
    expect(new Set(missionRefusals.map(([id]) => id)).size).toBeGreaterThan(2)
    expect(missionRefusals.length).toBeGreaterThan(10)
  })
})

test.each(['en', 'es'])('names an unknown code (%s)', language =>
  inLanguage(language, () => {
    for (const code of ['gone-with-version-7', 'constructor', '__proto__'])
      expect(describeRefusal({ code }, missions['election']!)).toContain(`(${code})`)
    expect(describeFaultRefusal({ code: 'invalid', why: 'toString' })).toContain('(toString)')
  }),
)
