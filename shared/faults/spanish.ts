import type { Fault, FaultField, FaultRegistry } from '../sim/model/fault.ts'
import { faults } from './index.ts'
import type { FaultId } from './index.ts'
import { spanish } from './text/es.ts'
import type { FaultText } from './text/fault-text.ts'

/** Returns the field with its label, unit and option names translated. The accepted values do not change. */
function translateField(field: FaultField, label: string, { options, units }: FaultText): FaultField {
  switch (field.type) {
    case 'integer':
      return { ...field, label, unit: units?.[field.unit] ?? field.unit }
    case 'choice':
      return { ...field, label, names: options ?? {} }
    case 'nodes':
    case 'node':
      return { ...field, label }
  }
}

/** Returns the fault with its text translated. */
function translateFault(fault: Fault, t: FaultText): Fault {
  const { validator } = fault
  return {
    ...fault,
    title: t.title,
    compositionHelp: t.compositionHelp,
    sentence: params => t.sentence(params),
    fields: Object.fromEntries(
      Object.entries(fault.fields).map(([name, field]) => [name, translateField(field, t.fields[name] ?? name, t)]),
    ),
    presets: fault.presets.map((preset, index) => {
      const [title = preset.title, leaderlessTitle = preset.leaderlessTitle] = [t.presets[index] ?? []].flat()
      return { ...preset, title, ...(leaderlessTitle === undefined ? {} : { leaderlessTitle }) }
    }),
    ...(validator === undefined || t.invalid === undefined
      ? {}
      : { validator: { ...validator, sentences: t.invalid } }),
  }
}

/**
 * All faults with Spanish text, in the order of the fault palette. Their behaviour and their recorded form do not
 * change.
 */
export const spanishFaults: FaultRegistry = Object.fromEntries(
  Object.entries(faults).map(([type, fault]) => [type, translateFault(fault, spanish[type as FaultId])]),
)
