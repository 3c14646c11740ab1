import { createTargetContext, isNodeSelector, resolveSelectors, selectorsFor } from '#shared/chaos/selectors.ts'
import type { SelectorContext, NodeSelector } from '#shared/chaos/selectors.ts'
import type { LabelledFault, LabelledField, LabelledPreset } from '#shared/describe/faults.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import type { Fault, FaultField, FaultParams } from '#shared/sim/model/fault.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/instructor-view'
import { language } from '#language'
import { formatDuration } from '#shared/i18n/format.ts'

/** A value in a fault's form. A node may be a selector such as `leader`, which is resolved when the fault starts. */
export type FormValue = number | string | readonly string[]
export type FormValues = { readonly [name: string]: FormValue }

/** Durations that the form offers, where the fault allows them. */
const DURATIONS_MS: readonly number[] = [
  500, 1_000, 2_000, 5_000, 10_000, 15_000, 20_000, 30_000, 45_000, 60_000, 120_000, 300_000,
]
/** Shortest duration offered for a fault that can last longer than this. */
const LONG_FAULT_MS_MIN = 5_000

const isNodeField = (field: FaultField): field is Extract<FaultField, { type: 'nodes' | 'node' }> =>
  field.type === 'nodes' || field.type === 'node'

/** Returns the durations to offer for a fault, in ms. Null means until healed. */
export function allowedDurations(fault: Fault): (number | null)[] {
  const minMs = fault.durationMsMax > LONG_FAULT_MS_MIN ? LONG_FAULT_MS_MIN : 0
  const allowed: (number | null)[] = DURATIONS_MS.filter(ms => ms >= minMs && ms <= fault.durationMsMax)
  return fault.canLastUntilHealed ? [...allowed, null] : allowed
}

/** Returns the form's initial values: the nodes of the fault's first preset and its default numbers. */
export function defaultFormValues(fault: Fault): FormValues {
  const preset = fault.presets[0]?.params ?? {}
  return Object.fromEntries(
    Object.entries(fault.fields).map(([name, field]): [string, FormValue] => {
      switch (field.type) {
        case 'nodes': {
          const nodes = preset[name]
          return [name, Array.isArray(nodes) ? nodes.filter(item => typeof item === 'string') : ['leader']]
        }
        case 'node':
          return [name, String(preset[name] ?? 'leader')]
        case 'integer':
          return [name, field.defaultValue]
        case 'choice':
          return [name, field.options[0] ?? '']
      }
    }),
  )
}

/**
 * All node selectors except those for mission roles, whose nodes the instructor picks directly on the stage, and
 * `in-turn`, which needs a plan.
 */
const allTargetSelectors = selectorsFor().filter(selector => selector !== 'in-turn')
const LEADER_ONLY_SELECTORS: readonly NodeSelector[] = ['any', 'leaders-minority', 'leaders-majority']
/**
 * Returns the node selectors that the form offers, in display order. In a leaderless mission, `leader` means any node.
 */
export const targetSelectorsFor = (isLeaderless: boolean): readonly NodeSelector[] =>
  isLeaderless ? allTargetSelectors.filter(item => !LEADER_ONLY_SELECTORS.includes(item)) : allTargetSelectors

/** Returns form values without the nodes that a cluster does not have. Selectors are kept. */
export function keepValidTargets(fault: Fault, values: FaultParams, ids: readonly NodeId[]): FaultParams {
  const isValidTarget = (item: Json): boolean => isNodeSelector(item) || ids.some(id => id === item)
  const entries = Object.entries(fault.fields).map(([name, field]): [string, Json] => {
    const value = values[name]
    if (field.type === 'nodes') return [name, Array.isArray(value) ? value.filter(isValidTarget) : []]
    if (field.type === 'node') return [name, typeof value === 'string' && isValidTarget(value) ? value : '']
    return [name, typeof value === 'number' || typeof value === 'string' ? value : null]
  })
  return Object.fromEntries(entries)
}

/** Resolves form values to fault parameters for one cluster, dropping nodes that it does not have. */
export const resolveFormValues = (fault: Fault, values: FaultParams, context: SelectorContext): FaultParams =>
  resolveSelectors(fault, keepValidTargets(fault, values, context.ids), context)

/** Returns whether the values resolve to different nodes depending on which node is the leader. */
export function dependsOnLeader(fault: Fault, values: FaultParams, ids: readonly NodeId[]): boolean {
  return (
    new Set(ids.map(leader => JSON.stringify(resolveFormValues(fault, values, createTargetContext(ids, [leader], 0)))))
      .size > 1
  )
}

/** Returns the fault's presets. In a leaderless mission, those that mention the leader are retitled or omitted. */
export const presetsFor = ({ presets }: LabelledFault, isLeaderless: boolean): readonly LabelledPreset[] =>
  isLeaderless
    ? presets.flatMap(preset => (preset.needsLeader === true ? [] : [{ ...preset, title: preset.leaderlessTitle }]))
    : presets

/**
 * Summarises the targets and the first numeric parameter for a chip, e.g. `A to B C, 20%`. A target that covers all of
 * `nodes` is shown as `all`.
 */
export function summarizeParams(fault: LabelledFault, params: FaultParams, nodes: readonly NodeId[] = []): string {
  const fields = Object.entries(fault.fields)
  const formatNodes = (value: readonly Json[]): string =>
    nodes.length > 0 && value.length === nodes.length ? texts.faults.whole : value.join(' ')
  const [from, to] = [params['from'], params['to']].map(value => formatNodes([value ?? ''].flat()))
  const targetText =
    from === to && from?.includes(' ') === true
      ? `${from}, ${texts.faults.eachToEach}`
      : fields
          .filter(([, field]) => isNodeField(field))
          .map(
            ([name, { label }], index) =>
              (index === 0 ? '' : name === 'to' ? ` ${texts.faults.to} ` : `, ${label.toLowerCase()} `) +
              formatNodes([params[name] ?? ''].flat()),
          )
          .join('')
  const numberLabel = fields
    .map(([name, field]) => (field.type === 'integer' ? formatFieldValue(field, Number(params[name])) : ''))
    .find(item => item !== '')
  return [targetText, numberLabel ?? ''].filter(item => item !== '').join(', ')
}

/** Formats a number for the page's locale, with a typographic minus, e.g. `2,500`. */
export const formatNumber = (value: number): string => value.toLocaleString(language).replace('-', '−')

/** Formats a field's value with its unit, e.g. `20%` or `2,500 ms`. Uses the field's label if it has no unit. */
export function formatFieldValue(field: Extract<LabelledField, { type: 'integer' }>, value: number): string {
  if (field.amount !== undefined) return field.amount({ count: value })
  const number = formatNumber(value)
  const unit = field.unit === '' ? field.label.toLowerCase() : field.unit
  return unit === '%' ? `${number}%` : `${number} ${unit}`
}

/** Formats a fault's duration, e.g. `0.5 s`, `1:30` or `until healed`. */
export function formatFaultDuration(ms: number | null): string {
  if (ms === null) return texts.faults.untilHealed
  return ms < 1_000 ? common.seconds.exact({ ms }) : formatDuration(ms)
}
