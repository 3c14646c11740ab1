import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import { cleanName, NAME_LENGTH_MAX, suggestName } from '#shared/classroom/names.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'
import { distinctName, nameFields } from '#shared/classroom/distinct-name.ts'
import { splitCharacters } from '#shared/classroom/sanitize-text.ts'

const cleaned = (raw: string): string | null => {
  const result = cleanName(raw)
  return result.ok ? result.name : null
}

describe('names', () => {
  test.each([
    ['blanks inside and outside', '  Ada \t\n  Lovelace ', 'Ada Lovelace'],
    ['markup, which is text', '<img src=x>', '<img src=x>'],
    ['letters that turn others round', 'abc\u202e\u2066cba\u2069', 'abccba'],
    ['invisible letters', 'A\u200bd\u00ada\ufeff', 'Ada'],
    ['control characters', 'A\u0000d\u001b[31ma\u007f', 'Ad[31ma'],
    ['letters made of two', 'Zoe\u0308', 'Zo\u00eb'],
    ['twenty characters that take more units', '\u{1f600}'.repeat(20), '\u{1f600}'.repeat(20)],
    ['other alphabets', 'Søren Ünal 王', 'Søren Ünal 王'],
    ['a letter under a tower of marks', `a${'\u0316'.repeat(50)}`, 'a\u0316\u0316'],
    ['marks that nobody sees', 'A\u034fd\ufe0fa\u17b4\u{e0100}\u180b', 'Ada'],
    ['joiners and tags that shape nothing', 'A\u200dd\u200ca\u{e0067}', 'Ada'],
    ['a row of joiners', 'علی\u200c\u200c\u200cرضا', 'علی\u200cرضا'],
    ['a Thai tower', `ก${'\u0e49'.repeat(30)}`, 'ก\u0e49\u0e49'],
    ['accents heaped on a Burmese letter', 'က\u0300\u0301\u0302\u0303', 'က\u0300\u0301'],
    ['a tower with joiners in it', `ب${'\u064e\u200d'.repeat(30)}`, 'ب\u064e\u200d\u064e\u064e'],
    ['marks on nothing', '\u0301Ada \u0301', 'Ada'],
    ['a lone half of a pair', 'Ada\ud800', 'Ada'],
  ])('sanitises %s', (_what, raw, name) => {
    expect(cleaned(raw)).toBe(name)
  })

  test.each([
    ['nothing', ''],
    ['blanks', ' \t '],
    ['nothing to be seen', '\u200b\u202e'],
    ['blank letters', '\u3164\u2800\u115f'],
    ['marks alone', '\u0301\u0302'],
    ['twenty-one characters', 'x'.repeat(21)],
    ['emoji joined without end', '😀\u200d'.repeat(100)],
    ['a page of text', 'x'.repeat(100_000)],
  ])('rejects %s', (_what, raw) => {
    expect(cleanName(raw)).toEqual({
      ok: false,
      reason: expect.toBeOneOf([{ code: 'name-empty' }, { code: 'name-too-long', max: 20 }]) as unknown,
    })
  })

  test('sanitising any input gives a clean, bounded name, and is idempotent', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'binary', maxLength: 30 }), fc.string({ unit: 'grapheme', maxLength: 30 })),
        raw => {
          const name = cleaned(raw)
          if (name === null) return
          expect(splitCharacters(name).length).toBeLessThanOrEqual(NAME_LENGTH_MAX)
          expect(name).not.toMatch(/[\p{Cc}\p{Bidi_Control}\p{Co}\p{Cn}\p{Cs}]|^ | $| {2}/u)
          expect(cleaned(name)).toBe(name)
        },
      ),
      propertyRuns({ test: 500, soak: 5_000 }),
    )
  })

  test.each([
    ['Burmese', 'ကျော်', 1],
    ['Burmese with five marks', 'လျှော့', 1],
    ['Tibetan', 'བསྒྲུབས', 4],
    ['Thai', 'สมศักดิ์', 5],
    ['Marathi', 'सुर्\u200dया', 3],
    ['Sinhala', 'ශ්\u200dරී', 2],
    ['Malayalam', 'രാമന്\u200d', 3],
    ['Persian', 'علی\u200cرضا', 6],
    ['Hebrew', 'ש\u05b8\u05bc\u05c1ל', 2],
    ['Mongolian', 'ᠨᠠᠷ\u180eᠠ', 4],
    ['Japanese', '葛\u{e0100}城', 2],
    ['Japanese, in the older forms of family names', '\ufa19\ufa10\u{2f8fc}', 3],
    ['Yoruba', 'Ọ\u0300ṣun', 4],
    ['joined emoji', '👩🏽\u200d💻🏳\ufe0f\u200d🌈👨\u200d👩\u200d👧\u200d👦', 3],
    ['flags and keys', '🇪🇸1\ufe0f\u20e3🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}', 3],
  ])('preserves %s', (_script, name, length) => {
    expect([cleaned(name), splitCharacters(name).length]).toEqual([name, length])
  })

  test.each([
    ['Ada', '\u0410d\u0430'],
    ['Ada', '\u0391da'],
    ['Ada', 'Ａｄａ'],
    ['Ada', '𝖠𝖽𝖺'],
    ['\u795e', '\ufa19'],
    ['Ian', 'lan'],
    ['Ian', 'ian'],
    ['Tom', '\u0422\u041e\u041c'],
    ['Mia', 'Mi\u0307a'],
    ['Zoë', 'Zo\u0451'],
    ['رضا', 'ر\u200cضا'],
  ])('given %s, numbers the look-alike %s', (first, second) => {
    expect(distinctName(second, [{ name: first }])).toBe(`${second} 2`)
  })

  test('does not number names that look different', () => {
    const names = ['Jose', 'José', 'Ada', 'Ада', 'Eli', 'Ell', 'ကျော်', 'ကျေ', '王', '玉']
    expect(names.map((name, index) => distinctName(name, names.slice(0, index).map(nameFields)))).toEqual(names)
  })

  test('makes long duplicate names distinct within the length limit', () => {
    const taken: string[] = []
    for (let n = 0; n < 84; n++)
      taken.push(distinctName(n % 2 === 0 ? 'Maximilian Alexander' : 'MAXIMILIAN ALEXANDER', taken.map(nameFields)))
    expect(new Set(taken.map(name => name.toLowerCase())).size).toBe(84)
    expect(taken.every(name => splitCharacters(name).length <= NAME_LENGTH_MAX)).toBe(true)
    expect(taken.slice(0, 3)).toEqual(['Maximilian Alexander', 'MAXIMILIAN ALEXAND 2', 'Maximilian Alexand 3'])
  })

  test.each(['en', 'es'] as const)('suggested names (%s) and cluster names are valid', language => {
    const proposed = Array.from({ length: 576 }, (_, n) => inLanguage(language, () => suggestName(n)))
    expect(new Set(proposed).size).toBe(576)
    for (const name of [...proposed, ...CLUSTER_NAMES]) expect(cleaned(name)).toBe(name)
    expect(inLanguage(language, () => suggestName(-1.5))).toBe(inLanguage(language, () => suggestName(1)))
  })

  test('suggests Spanish names for Spanish pages', () => {
    const english = new Set(Array.from({ length: 576 }, (_, n) => suggestName(n).split(' ')).flat())
    // Some words are the same in both.
    const shared = new Set(
      Array.from({ length: 576 }, (_, n) => inLanguage('es', () => suggestName(n)).split(' '))
        .flat()
        .filter(word => english.has(word)),
    )
    expect([...shared].toSorted()).toEqual(['Gecko', 'Ibis', 'Noble', 'Panda'])
  })
})
