import { describe, expect, test } from 'vitest'
import type { LabelledFault, LabelledField, LabelledPreset } from '#shared/describe/faults.ts'
import { describeFault, labelFaults, labelledFaults } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { resolveSelectors } from '#shared/chaos/selectors.ts'
import { defaultFormValues } from '#client/model/faults/form.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../helpers/english.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { definitions } from './definitions/index.ts'
import { exampleParamsOf } from './examples.ts'

const spanishFaults = inLanguage('es', labelFaults)

/** Text that is the same in both languages: a preposition. */
const SAME = new Set(['A'])
/** Node names that are not words in either language. */
const selectorContext = { ids: ['B', 'C', 'D', 'F', 'G'], leader: 'D', pick: (_what: string, min: number) => min }

/** Returns a field without its display text. */
function withoutLabels(field: LabelledField): object {
  const { label: _label, ...rest } = field
  return Object.fromEntries(Object.entries(rest).filter(([name]) => !['unit', 'amount'].includes(name)))
}

/** Returns a preset without its display text. */
const presetBehaviour = ({ title: _title, leaderlessTitle: _leaderlessTitle, ...rest }: LabelledPreset) => rest

test('the Spanish registry has the same faults in the same order', () =>
  expect(Object.keys(spanishFaults)).toEqual(Object.keys(labelledFaults)))

describe.each(Object.entries(labelledFaults))('%s in Spanish', (type, fault) => {
  const spanish = spanishFaults[type]!
  const params = definitions[type as keyof typeof definitions].sample

  test('has the same effects, field constraints and preset parameters', () => {
    for (const part of ['link', 'node', 'clock', 'needs', 'phaseMs'] as const) expect(spanish[part]).toBe(fault[part])
    expect([spanish.defaultDurationMs, spanish.durationMsMax, spanish.canLastUntilHealed]).toEqual([
      fault.defaultDurationMs,
      fault.durationMsMax,
      fault.canLastUntilHealed,
    ])
    expect(Object.keys(spanish.formFields)).toEqual(Object.keys(fault.formFields))
    expect(Object.values(spanish.formFields).map(withoutLabels)).toEqual(
      Object.values(fault.formFields).map(withoutLabels),
    )
    expect(spanish.presets.map(presetBehaviour)).toEqual(fault.presets.map(presetBehaviour))
  })

  test('contains no English text', () => {
    const textsOf = (variant: LabelledFault): string[] => [
      variant.title,
      variant.compositionHelp,
      describeFault(type, params),
      ...variant.presets.map(({ title }) => title),
      ...Object.values(variant.formFields).flatMap(field => [
        field.label,
        ...(field.type === 'integer' && /[a-z]{3}/.test(field.unit) ? [field.unit] : []),
      ]),
    ]
    const englishTexts = textsOf(fault)
    const translated = inLanguage('es', () => textsOf(spanish))
    expect(translated).toHaveLength(englishTexts.length)
    expect(translated.filter((text, index) => text === englishTexts[index] && !SAME.has(text))).toEqual([])
    expect(
      translated.filter(text => text === '' || findEnglishWord(text) !== null || /undefined|NaN|null/.test(text)),
    ).toEqual([])
  })

  test('gives the same form values in both languages', () => {
    expect(defaultFormValues(spanish)).toEqual(defaultFormValues(fault))
  })
})

test.each(Object.entries(faultRegistry))(
  '%s is described with the same nodes and numbers in Spanish',
  (type, fault) => {
    const examples = exampleParamsOf(type).map(params => resolveSelectors(fault, params, selectorContext))
    for (const params of [definitions[type as keyof typeof definitions].sample, ...examples]) {
      const translated = inLanguage('es', () => describeFault(type, params))
      expect(extractInterpolatedValues(translated)).toEqual(extractInterpolatedValues(describeFault(type, params)))
      expect(findEnglishWord(translated)).toBeNull()
      expect(translated).toMatch(/^[A-ZÁÉÍÓÚ].*\.$/)
    }
  },
)
