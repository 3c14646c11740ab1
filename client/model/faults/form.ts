import { isNodeSelector, resolveSelectors, selectorsFor, createTargetContext } from '#shared/chaos/selectors.ts'
import type { SelectorContext, NodeSelector } from '#shared/chaos/selectors.ts'
import type { LabelledFault, LabelledField, LabelledPreset } from '#shared/describe/faults.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import { texts } from '#text/instructor-view'
import { texts as stepTexts } from '#text/plan-steps'
import { language } from '#language'
import { groupBy } from '#shared/util/group-by.ts'
import { describeFault, describeFaultRefusal } from '#shared/describe/faults.ts'
import { partition } from '#shared/faults/network/partition.ts'
import { suggestedPresets } from '#shared/faults/suggested.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { checkFaultAllowed, computeFaultScope, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { FaultPermissions } from '#shared/sim/validate-fault.ts'
import type { FaultPreview } from '../../phaser/scene.ts'

/** A value in a fault's form. A node may be a selector such as `leader`, which is resolved when the fault starts. */
export type FormValue = number | string | readonly string[]
export type FormValues = { readonly [name: string]: FormValue }

/** Durations that the form offers, where the fault allows them. */
const DURATIONS_MS: readonly number[] = [
  1_000, 2_000, 5_000, 10_000, 15_000, 20_000, 30_000, 45_000, 60_000, 120_000, 300_000,
]

/** Returns the durations to offer for a fault, in ms. Null means until healed. */
export function allowedDurations(fault: Fault): (number | null)[] {
  const allowed: (number | null)[] = DURATIONS_MS.filter(ms => ms <= fault.durationMsMax)
  return fault.canLastUntilHealed ? [...allowed, null] : allowed
}

/** Returns the form's initial values: the nodes of the first of its presets, and the fault's default numbers. */
export function defaultFormValues(fault: LabelledFault, presets = fault.presets): FormValues {
  const preset = presets[0]?.params ?? {}
  const values = Object.entries(fault.formFields).map(([name, field]): [string, FormValue] => {
    if (field.type === 'integer') return [name, field.defaultValue]
    const nodes = [preset[name]].flat().filter(item => typeof item === 'string')
    return [name, field.type === 'node' ? (nodes[0] ?? '') : nodes]
  })
  return { ...fault.fixedInForm, ...Object.fromEntries(values) }
}

/** Only a plan knows whose turn it is, and which nodes the students played when the round began. */
const PLAN_ONLY_SELECTORS: readonly NodeSelector[] = [
  'in-turn',
  'student',
  'students-peer',
  'students-minority',
  'students-majority',
]
const LEADER_ONLY_SELECTORS: readonly NodeSelector[] = ['any', 'leaders-minority', 'leaders-majority']

export const isLeaderless = ({ faults }: Pick<Mission, 'faults'>): boolean => faults.leaderTracker === undefined

/**
 * Returns the node selectors that the form offers, in display order. In a leaderless mission, `leader` means any node.
 */
export const targetSelectorsFor = (mission: Mission): NodeSelector[] =>
  selectorsFor(mission).filter(
    item => !PLAN_ONLY_SELECTORS.includes(item) && !(isLeaderless(mission) && LEADER_ONLY_SELECTORS.includes(item)),
  )

/** Returns form values without the nodes that a cluster does not have. Selectors are kept. */
export function keepValidTargets(fault: Fault, values: FaultParams, ids: readonly NodeId[]): FaultParams {
  const isValidTarget = (item: Json): boolean => isNodeSelector(item) || ids.some(id => id === item)
  const entries = Object.entries(fault.fields).map(([name, field]): [string, Json] => {
    const value = values[name]
    if (field.type === 'nodes') return [name, Array.isArray(value) ? value.filter(isValidTarget) : []]
    return [name, typeof value === 'number' || typeof value === 'string' ? value : null]
  })
  return Object.fromEntries(entries)
}

/** Resolves form values to fault parameters for one cluster, dropping nodes that it does not have. */
export const resolveFormValues = (fault: Fault, values: FaultParams, context: SelectorContext): FaultParams =>
  resolveSelectors(fault, keepValidTargets(fault, values, context.ids), context)

/**
 * Returns the presets of a fault's form. Of a fault that the mission suggests, these are the ones that make a point
 * there. Of any other, they are all those whose roles the mission has. Without a leader, their titles name none.
 */
export function presetsFor({ type, presets }: LabelledFault, mission: Mission): LabelledPreset[] {
  const suggestedIds = suggestedPresets(mission).map(({ id }) => id)
  const suggested = presets.filter(({ id }) => suggestedIds.includes(`${type}/${id}`))
  const selectors = selectorsFor(mission)
  const fitsMission = ({ params }: LabelledPreset): boolean =>
    Object.values(params)
      .flat()
      .every(value => !isNodeSelector(value) || selectors.includes(value))
  const offered = suggested.length > 0 ? suggested : presets.filter(fitsMission)
  return isLeaderless(mission) ? offered.map(preset => ({ ...preset, title: preset.leaderlessTitle })) : offered
}

/** Formats a number for the page's locale, with a typographic minus, e.g. `2,500`. */
export const formatNumber = (value: number): string => value.toLocaleString(language).replace('-', '−')

/** Formats a field's value with its unit, e.g. `20%` or `2,500 ms`. */
export function formatFieldValue(field: Extract<LabelledField, { type: 'integer' }>, value: number): string {
  if (field.amount !== undefined) return field.amount({ count: value })
  const number = formatNumber(value)
  return field.unit === '%' ? `${number}%` : `${number} ${field.unit}`
}

/** Formats a fault's duration, e.g. `90 s` or `until healed`. */
export function formatFaultDuration(ms: number | null): string {
  return ms === null ? texts.faults.untilHealed : texts.faults.seconds({ ms })
}

/** Says how long a new fault will last, e.g. `for 60 s` or `until healed`. */
export const describeDuration = (ms: number | null): string =>
  ms === null ? texts.faults.untilHealed : texts.faults.forSeconds({ ms })

/** A category of faults in the palette. */
type FaultGroup = keyof typeof texts.groups

/** Returns the form's label for a node selector. A node id is returned unchanged. */
export const targetName = (target: string, mission: Mission): string =>
  isNodeSelector(target) ? stepTexts.targets[isLeaderless(mission) && target === 'leader' ? 'any' : target] : target

/** A sample cluster to which a fault is applied in order to classify it. */
const SAMPLE_NODES = ['A', 'B', 'C', 'D', 'E']

/** Classifies a fault by its effects, so that new faults need not declare a group. */
function faultGroupOf(fault: LabelledFault): FaultGroup {
  if (fault.clock !== undefined) return 'clocks'
  if (fault.node !== undefined) return 'nodes'
  const params = resolveFormValues(fault, defaultFormValues(fault), createTargetContext(SAMPLE_NODES, [], 0))
  const isPartition = SAMPLE_NODES.some(from =>
    SAMPLE_NODES.some(
      to => to !== from && fault.link?.(params, from, to, { ids: SAMPLE_NODES, phase: 0 })?.partitioned === true,
    ),
  )
  return isPartition ? 'network' : 'messages'
}

/** Groups faults in palette order, preserving their order within each group. Omits empty groups. */
export function groupByFaultGroup(faults: readonly LabelledFault[]): { title: string; types: string[] }[] {
  const byGroup = groupBy<LabelledFault, string>(faults, faultGroupOf)
  return Object.entries(texts.groups).flatMap(([group, title]) => {
    const types = byGroup.get(group)?.map(({ type }) => type)
    return types === undefined ? [] : { title, types }
  })
}

/** What a fault would do if started, or why it cannot be started. */
export type FaultEffectPreview =
  | { refusal: string }
  | { refusal: null; aim: FaultPreview; sentence: string; composes: string }

/** Previews a fault with resolved parameters on a cluster, subject to what the mission allows. */
export function previewFault(
  fault: LabelledFault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): FaultEffectPreview {
  const refusal = faultRefusalText(fault, params, nodes, mission)
  if (refusal !== null) return { refusal }
  const aim = computeFaultScope(fault, params, nodes)
  if (aim.nodes.length + aim.links.length === 0) return { refusal: texts.faults.nobody }
  return {
    refusal: null,
    aim,
    sentence: describeFault(fault.type, params),
    composes: fault.compositionHelp,
  }
}

/**
 * Returns why the fault cannot be started with these parameters, or null if it can. The mission's restrictions are
 * reported first, because editing the form would not help.
 */
export function faultRefusalText(
  fault: LabelledFault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): string | null {
  const forbidden = checkFaultAllowed(fault, params, mission)
  if (forbidden !== null) return describeFaultRefusal(forbidden)
  const emptyField = Object.entries(fault.formFields).find(
    ([name, field]) => field.type === 'nodes' && isEmpty(params[name]),
  )
  if (emptyField !== undefined) return texts.faults.chooseOne({ field: emptyField[1].label })
  const paramsError = validateFaultParams(fault, params, nodes)
  return paramsError === null ? null : describeFaultRefusal(paramsError)
}

const isEmpty = (value: Json | undefined): boolean => Array.isArray(value) && value.length === 0

/** Returns the two sides of a partition and all links between them. */
export const previewPartition = (side: readonly NodeId[], nodes: readonly NodeId[]): FaultPreview => ({
  ...computeFaultScope(partition, { side: [...side] }, nodes),
  sides: [side, nodes.filter(node => !side.includes(node))],
})

/** Returns why the mission does not allow the fault, or null if it does. */
export function disallowedReason(fault: LabelledFault, mission: FaultPermissions): string | null {
  const refusal = checkFaultAllowed(fault, defaultFormValues(fault), mission)
  return refusal === null ? null : describeFaultRefusal(refusal)
}
