import { faultTitle, labelledFaults } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { Json } from '#shared/sim/model/types.ts'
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

function exampleValueOf(name: string, field: FaultField): Json {
  switch (field.type) {
    case 'nodes':
      return name === 'to' ? ['B'] : ['A']
    case 'node':
      return 'C'
    case 'integer':
      return field.defaultValue
    case 'choice':
      return field.options[0] ?? ''
  }
}

/** Describes a fault with its default parameters. */
function exampleOf(type: string, { fields }: Fault): string {
  const params = Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, exampleValueOf(name, field)]))
  return describeStep({ do: 'fault', atMs: 0, type, params, durationMs: null })
}

/** Returns the output of `plan --faults`: every fault type with its effect, parameters and limits. */
export function formatFaultCatalogue(): string[] {
  const entries = Object.entries(faultRegistry).flatMap(([type, fault]) => [
    '',
    `${type}: ${faultTitle(type)}. ${exampleOf(type, fault)}`,
    ...indented(
      formatTable([
        ...Object.entries(fault.fields).map(([name, field]) => {
          const label = labelledFaults[type]?.fields[name]?.label
          return [name, label === undefined ? describeField(field) : `${label}: ${describeField(field)}`]
        }),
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
