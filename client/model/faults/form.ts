import { isNodeSelector, resolveSelectors, selectorsForRoles } from '#shared/chaos/targets.ts'
import type { SelectorContext, NodeSelector } from '#shared/chaos/targets.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Seed, Json, NodeId } from '#shared/sim/model/types.ts'
import type { Fault, FaultField, FaultParams, FaultPreset } from '#shared/sim/model/fault.ts'
import { texts } from '../../texts/cockpit.ts'
import { language } from '../../texts/language.ts'
import { formatDuration, formatSecondsWithUnit } from '#shared/i18n/format.ts'

/** A value in a fault's form. A node may be a selector such as `leader`, which is resolved when the fault starts. */
export type FormValue = number | string | readonly string[]
export type FormValues = { readonly [name: string]: FormValue }

/** Durations that the form offers, where the fault allows them. */
const durationsMs: readonly number[] = [
  500, 1_000, 2_000, 5_000, 10_000, 15_000, 20_000, 30_000, 45_000, 60_000, 120_000, 300_000,
]
/** Shortest duration offered for a fault that can last longer than this. */
const LONG_FAULT_MS_MIN = 5_000

const isNodes = (field: FaultField): field is Extract<FaultField, { type: 'nodes' | 'node' }> =>
  field.type === 'nodes' || field.type === 'node'

/** Returns the durations to offer for a fault, in ms. Null means until healed. */
export function durationsOf(fault: Fault): (number | null)[] {
  const minMs = fault.durationMsMax > LONG_FAULT_MS_MIN ? LONG_FAULT_MS_MIN : 0
  const allowed: (number | null)[] = durationsMs.filter(ms => ms >= minMs && ms <= fault.durationMsMax)
  return fault.canLastUntilHealed ? [...allowed, null] : allowed
}

/** Returns the allowed duration nearest to `wantedMs`. */
export function durationFor(fault: Fault, wantedMs: number | null): number | null {
  if (wantedMs === null) return fault.canLastUntilHealed ? null : fault.durationMsMax
  return Math.min(wantedMs, fault.durationMsMax)
}

/** Returns the form's initial values: the nodes of the fault's first preset and its default numbers. */
export function defaultFormValues(fault: Fault): FormValues {
  const preset = fault.presets[0]?.params ?? {}
  return Object.fromEntries(
    Object.entries(fault.fields).map(([name, field]): [string, FormValue] => {
      switch (field.type) {
        case 'nodes': {
          const nodes = preset[name]
          return [name, Array.isArray(nodes) ? nodes.filter(one => typeof one === 'string') : ['leader']]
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

/** Excludes role selectors: the instructor picks a role's node directly on the stage. */
const allTargetSelectors = selectorsForRoles([])
const whereSomebodyLeads: readonly NodeSelector[] = ['any', 'leaders-minority', 'leaders-majority']
/**
 * Returns the node selectors that the form offers, in display order. In a leaderless mission, `leader` means any node.
 */
export const targetSelectorsFor = (unled: boolean): readonly NodeSelector[] =>
  unled ? allTargetSelectors.filter(word => !whereSomebodyLeads.includes(word)) : allTargetSelectors

/** Creates the context for resolving selectors in a cluster. The same seed picks the same nodes. */
export const castOf = (ids: readonly NodeId[], leader: NodeId, drawn: Seed, cluster = 0): SelectorContext => ({
  ids,
  leader,
  pick: (what, min, max) => drawBetween(drawn, `target ${what}`, cluster, 0, min, max),
})

/** Resolves form values to fault parameters for one cluster, dropping nodes that it does not have. */
export function paramsFor(
  fault: Fault,
  values: { readonly [name: string]: Json | FormValue },
  cast: SelectorContext,
): FaultParams {
  const known = (one: Json): boolean => isNodeSelector(one) || cast.ids.some(id => id === one)
  const given = Object.entries(fault.fields).map(([name, field]): [string, Json] => {
    const value = values[name]
    if (field.type === 'nodes') return [name, Array.isArray(value) ? value.filter(known) : []]
    if (field.type === 'node') return [name, typeof value === 'string' && known(value) ? value : '']
    return [name, typeof value === 'number' || typeof value === 'string' ? value : null]
  })
  return resolveSelectors(fault, Object.fromEntries(given), cast)
}

/** Returns whether the values resolve to different nodes depending on which node is the leader. */
export function asksWhoLeads(
  fault: Fault,
  values: { readonly [name: string]: Json | FormValue },
  ids: readonly NodeId[],
): boolean {
  return new Set(ids.map(leader => JSON.stringify(paramsFor(fault, values, castOf(ids, leader, 0))))).size > 1
}

/** Returns the fault's presets. In a leaderless mission, those that mention the leader are retitled or omitted. */
export const presetsFor = ({ presets }: Fault, unled: boolean): FaultPreset[] =>
  presets.flatMap(preset =>
    !unled || preset.leaderlessTitle === undefined
      ? [preset]
      : preset.leaderlessTitle === null
        ? []
        : [{ ...preset, title: preset.leaderlessTitle }],
  )

export interface NodeChoice {
  key: string
  title: string
  params: { [name: string]: Json }
}

/** Returns the menu entries for one node: one per fault that targets nodes, or two if the direction matters. */
export function choicesFor(
  registry: { readonly [type: string]: Fault },
  node: NodeId,
  nodes: readonly NodeId[],
): (NodeChoice & { type: string; field: string })[] {
  const others = nodes.filter(id => id !== node)
  return Object.entries(registry).flatMap(([type, fault]) => {
    const places = Object.entries(fault.fields).filter(([, field]) => isNodes(field))
    const defaultParams = paramsFor(fault, defaultFormValues(fault), castOf(nodes, node, 0))
    const fill = (at: number): { [name: string]: Json } => ({
      ...defaultParams,
      ...Object.fromEntries(
        places.map(([name, field], index): [string, Json] =>
          index === at
            ? [name, field.type === 'node' ? node : [node]]
            : field.type === 'node'
              ? [name, others[0] ?? node]
              : [name, places[at]?.[1].type === 'node' ? (defaultParams[name] ?? []) : others],
        ),
      ),
    })
    // The menu targets the node's outgoing messages. Only a one-way partition also has an entry for incoming ones.
    const offeredFields = places.filter(([, field], at) => at === 0 || (type === 'one-way' && field.type === 'nodes'))
    return offeredFields.map(([name, field]) => ({
      type,
      field: name,
      key: `${type} ${name}`,
      title: places.length < 2 ? fault.title : `${fault.title}, ${field.label.toLowerCase()} ${node}`,
      params: fill(places.findIndex(([one]) => one === name)),
    }))
  })
}

/**
 * Summarises the targets and the first numeric parameter for a chip, e.g. `A to B C, 20%`. A target that covers all of
 * `nodes` is shown as `all`.
 */
export function summarizeParams(fault: Fault, params: FaultParams, nodes: readonly NodeId[] = []): string {
  const fields = Object.entries(fault.fields)
  const named = (value: readonly Json[]): string =>
    nodes.length > 0 && value.length === nodes.length ? texts.faults.whole : value.join(' ')
  const [from, to] = [params['from'], params['to']].map(value => named([value ?? ''].flat()))
  const whom =
    from === to && from?.includes(' ') === true
      ? `${from}, ${texts.faults.eachToEach}`
      : fields
          .filter(([, field]) => isNodes(field))
          .map(
            ([name, { label }], place) =>
              (place === 0 ? '' : name === 'to' ? ` ${texts.faults.to} ` : `, ${label.toLowerCase()} `) +
              named([params[name] ?? ''].flat()),
          )
          .join('')
  const dial = fields
    .map(([name, field]) => (field.type === 'integer' ? numberText(field, Number(params[name])) : ''))
    .find(word => word !== '')
  return [whom, dial ?? ''].filter(word => word !== '').join(', ')
}

/** Formats a number for the page's locale, with a typographic minus, e.g. `2,500`. */
export const formatNumber = (value: number): string => value.toLocaleString(language).replace('-', '−')

/** Formats a field's value with its unit, e.g. `20%` or `2,500 ms`. Uses the field's label if it has no unit. */
export function numberText(field: Extract<FaultField, { type: 'integer' }>, value: number): string {
  const number = formatNumber(value)
  const what = field.unit === '' ? field.label.toLowerCase() : field.unit
  return what === '%' ? `${number}%` : `${number} ${value === 1 ? what.replace(/^(\p{L}{3,})s\b/u, '$1') : what}`
}

/** Formats a fault's duration, e.g. `0.5 s`, `1:30` or `until healed`. */
export function lastsText(ms: number | null): string {
  if (ms === null) return texts.faults.untilHealed
  return ms < 1_000 ? formatSecondsWithUnit(ms, 'exact') : formatDuration(ms)
}
