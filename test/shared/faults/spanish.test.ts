import { describe, expect, test } from 'vitest'
import { faultRegistry } from '#shared/faults/index.ts'
import { spanishFaults } from '#shared/faults/spanish.ts'
import type { Fault, FaultField, FaultPreset } from '#shared/sim/model/fault.ts'
import { resolveSelectors } from '#shared/chaos/selectors.ts'
import { nodeFaultOptions, defaultFormValues } from '#client/model/faults/form.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../english.ts'
import { definitions } from './definitions/index.ts'

/** Text that is the same in both languages: a distribution and a preposition. */
const SAME = new Set(['normal', 'A'])
/** Node names that are not words in either language. */
const selectorContext = { ids: ['B', 'C', 'D', 'F', 'G'], leader: 'D', pick: (_what: string, min: number) => min }

/** Returns a field without its display text. */
function withoutLabels(field: FaultField): object {
  const { label: _label, ...rest } = field
  return Object.fromEntries(Object.entries(rest).filter(([name]) => name !== 'names' && name !== 'unit'))
}

/** Returns a preset's parameters, and whether a mission without a leader offers it. */
const presetBehaviour = ({ title: _title, leaderlessTitle, ...rest }: FaultPreset) => ({
  ...rest,
  leaderlessTitle: typeof leaderlessTitle,
})

test('the Spanish registry has the same faults in the same order', () =>
  expect(Object.keys(spanishFaults)).toEqual(Object.keys(faultRegistry)))

describe.each(Object.entries(faultRegistry))('%s in Spanish', (type, fault: Fault) => {
  const spanish = spanishFaults[type]!
  const params = definitions[type as keyof typeof definitions].sample

  test('has the same effects, field constraints and preset parameters', () => {
    for (const part of ['link', 'node', 'clock', 'needs', 'phaseMs'] as const) expect(spanish[part]).toBe(fault[part])
    expect([spanish.defaultDurationMs, spanish.durationMsMax, spanish.canLastUntilHealed]).toEqual([
      fault.defaultDurationMs,
      fault.durationMsMax,
      fault.canLastUntilHealed,
    ])
    expect(Object.keys(spanish.fields)).toEqual(Object.keys(fault.fields))
    expect(Object.values(spanish.fields).map(withoutLabels)).toEqual(Object.values(fault.fields).map(withoutLabels))
    expect(spanish.presets.map(presetBehaviour)).toEqual(fault.presets.map(presetBehaviour))
  })

  test('contains no English text', () => {
    const textsOf = (variant: Fault): string[] => [
      variant.title,
      variant.compositionHelp,
      variant.sentence(params),
      ...variant.presets.map(({ title }) => title),
      ...Object.values(variant.fields).flatMap(field => [
        field.label,
        ...(field.type === 'integer' && /[a-z]{3}/.test(field.unit) ? [field.unit] : []),
        ...(field.type === 'choice' ? field.options.map(option => field.names?.[option] ?? option) : []),
      ]),
    ]
    const englishTexts = textsOf(fault)
    const translated = textsOf(spanish)
    expect(translated).toHaveLength(englishTexts.length)
    expect(translated.filter((text, index) => text === englishTexts[index] && !SAME.has(text))).toEqual([])
    expect(
      translated.filter(text => text === '' || findEnglishWord(text) !== null || /undefined|NaN|null/.test(text)),
    ).toEqual([])
  })

  test('mentions the same nodes and numbers for every preset', () => {
    for (const faultParams of [
      params,
      ...fault.presets.map(preset => resolveSelectors(fault, preset.params, selectorContext)),
    ]) {
      const translated = spanish.sentence(faultParams)
      expect(extractInterpolatedValues(translated)).toEqual(extractInterpolatedValues(fault.sentence(faultParams)))
      expect(findEnglishWord(translated)).toBeNull()
      expect(translated).toMatch(/^[A-ZÁÉÍÓÚ].*\.$/)
    }
  })

  test('gives the same form values in both languages', () => {
    const formValues = (variant: Fault): unknown[] => [
      defaultFormValues(variant),
      ...nodeFaultOptions({ [type]: variant }, 'B', selectorContext.ids).map(({ title: _title, ...rest }) => rest),
    ]
    expect(formValues(spanish)).toEqual(formValues(fault))
  })

  test('rejects the same parameters', () => {
    for (const ids of [
      ['A', 'B', 'C'],
      ['A', 'B', 'C', 'D', 'E'],
    ]) {
      for (const candidate of [params, { bridge: 'A', side: ['A'] }, { bridge: 'A', side: ids.slice(1) }]) {
        expect(spanish.validator?.check(candidate, ids)).toBe(fault.validator?.check(candidate, ids))
      }
    }
  })
})
