import { labelledFaults } from '#shared/describe/faults.ts'
import type { Fault, FaultField } from '#shared/sim/model/fault.ts'
import { texts } from '#text/instructor-view'
import { describeStep } from './describe-plan.ts'
import { indented, formatTable } from './print.ts'
import { formatSeconds } from '#shared/i18n/format.ts'

/** Describes the values that a fault parameter accepts. */
function describeField(field: FaultField): string {
  switch (field.type) {
    case 'nodes':
      return `a list of nodes or selectors${field.proper ? ', not all of the nodes' : ''}`
    case 'node':
      return 'a node or a selector'
    case 'integer':
      return (
        `a whole number from ${field.min} to ${field.max} ${field.unit}`.trimEnd() + `; default ${field.defaultValue}`
      )
    case 'choice':
      return `one of ${field.options.join(', ')}`
  }
}

/** Describes a fault, using the parameters of its first preset. */
function exampleOf(type: string, fault: Fault): string {
  return describeStep({ do: 'fault', atMs: 0, type, params: fault.presets[0]?.params ?? {}, durationMs: null })
}

/** Returns the output of `plan --faults`: every fault type with its effect, parameters and limits. */
export function formatFaultCatalogue(): string[] {
  const entries = Object.entries(labelledFaults).flatMap(([type, fault]) => [
    '',
    `${type}: ${fault.title}. ${exampleOf(type, fault)}`,
    ...indented(
      formatTable([
        ...Object.entries(fault.fields).map(([name, field]) => [name, `${field.label}: ${describeField(field)}`]),
        [
          'durationMs',
          `at most ${formatSeconds(fault.durationMsMax)} s${fault.canLastUntilHealed ? ', or null: until healed' : ''}`,
        ],
      ]),
    ),
  ])
  return [
    'A step of a plan names its fault in type, has these parameters in params, and lasts durationMs. Nodes are named A, B, C and so on, or by selectors:',
    ...indented(formatTable(Object.entries(texts.targets))),
    ...entries,
  ]
}
