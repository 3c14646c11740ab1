import { describe, expect, test } from 'vitest'
import { faultRegistry } from '#shared/faults/index.ts'
import { spanishFaults } from '#shared/faults/spanish.ts'
import type { Fault, FaultField, FaultPreset } from '#shared/sim/model/fault.ts'
import { resolveSelectors } from '#shared/chaos/targets.ts'
import { nodeFaultOptions, defaultFormValues } from '#client/model/faults/form.ts'
import { englishIn, putIn } from '../../english.ts'
import { definitions } from './defined/index.ts'

/** Text that is the same in both languages: a distribution and a preposition. */
const SAME = new Set(['normal', 'A'])
/** Node names that are not words in either language. */
const cast = { ids: ['B', 'C', 'D', 'F', 'G'], leader: 'D', pick: (_what: string, min: number) => min }

/** Returns a field without its display text. */
function takes(field: FaultField): object {
  const { label: _label, ...rest } = field
  return Object.fromEntries(Object.entries(rest).filter(([name]) => name !== 'names' && name !== 'unit'))
}

/** Returns a preset's parameters, and whether a mission without a leader offers it. */
const offered = ({ title: _title, leaderlessTitle: unled, ...does }: FaultPreset) => ({ ...does, unled: typeof unled })

test('the Spanish registry has the same faults in the same order', () =>
  expect(Object.keys(spanishFaults)).toEqual(Object.keys(faultRegistry)))

describe.each(Object.entries(faultRegistry))('%s in Spanish', (type, fault: Fault) => {
  const there = spanishFaults[type]!
  const params = definitions[type as keyof typeof definitions].sample

  test('has the same effects, field constraints and preset parameters', () => {
    for (const part of ['link', 'node', 'clock', 'needs', 'phaseMs'] as const) expect(there[part]).toBe(fault[part])
    expect([there.defaultDurationMs, there.durationMsMax, there.canLastUntilHealed]).toEqual([
      fault.defaultDurationMs,
      fault.durationMsMax,
      fault.canLastUntilHealed,
    ])
    expect(Object.keys(there.fields)).toEqual(Object.keys(fault.fields))
    expect(Object.values(there.fields).map(takes)).toEqual(Object.values(fault.fields).map(takes))
    expect(there.presets.map(offered)).toEqual(fault.presets.map(offered))
  })

  test('contains no English text', () => {
    const textsOf = (one: Fault): string[] => [
      one.title,
      one.compositionHelp,
      one.sentence(params),
      ...one.presets.map(({ title }) => title),
      ...Object.values(one.fields).flatMap(field => [
        field.label,
        ...(field.type === 'integer' && /[a-z]{3}/.test(field.unit) ? [field.unit] : []),
        ...(field.type === 'choice' ? field.options.map(option => field.names?.[option] ?? option) : []),
      ]),
    ]
    const here = textsOf(fault)
    const translated = textsOf(there)
    expect(translated).toHaveLength(here.length)
    expect(translated.filter((text, at) => text === here[at] && !SAME.has(text))).toEqual([])
    expect(
      translated.filter(text => text === '' || englishIn(text) !== null || /undefined|NaN|null/.test(text)),
    ).toEqual([])
  })

  test('mentions the same nodes and numbers for every preset', () => {
    for (const given of [params, ...fault.presets.map(preset => resolveSelectors(fault, preset.params, cast))]) {
      const translated = there.sentence(given)
      expect(putIn(translated)).toEqual(putIn(fault.sentence(given)))
      expect(englishIn(translated)).toBeNull()
      expect(translated).toMatch(/^[A-ZÁÉÍÓÚ].*\.$/)
    }
  })

  test('gives the same form values in both languages', () => {
    const sent = (one: Fault): unknown[] => [
      defaultFormValues(one),
      ...nodeFaultOptions({ [type]: one }, 'B', cast.ids).map(({ title: _title, ...rest }) => rest),
    ]
    expect(sent(there)).toEqual(sent(fault))
  })

  test('rejects the same parameters', () => {
    for (const ids of [
      ['A', 'B', 'C'],
      ['A', 'B', 'C', 'D', 'E'],
    ]) {
      for (const tried of [params, { bridge: 'A', side: ['A'] }, { bridge: 'A', side: ids.slice(1) }]) {
        expect(there.validator?.check(tried, ids)).toBe(fault.validator?.check(tried, ids))
      }
    }
  })
})
