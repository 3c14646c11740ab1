// Validates untrusted fault plans once, where they enter the program. The schema is checked first, and then the plan's
// faults, selectors and conditions against the mission. Only the first error is returned, with the path of the
// offending field.

import type { z } from 'zod'
import { faultRegistry } from '../faults/index.ts'
import { stepId } from './plan-runner.ts'
import { resolveSelectors, selectorsFor } from './selectors.ts'
import { PLAN_CHARS_MAX, PLAN_FORMAT } from './plan.ts'
import type { FaultPlan } from './plan.ts'
import type { ActualValue, PlanError, PlanExpectedValue } from './plan-errors.ts'
import { decodeExpected, planSchema } from './plan-schema.ts'
import { awaitedIds, replaceReferences } from './step-references.ts'
import { nodeIds } from '../sim/create-world.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import { NODES_MAX } from '../sim/model/limits.ts'
import { checkFaultAllowed, validateFaultDuration, validateFaultParams } from '../sim/validate-fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { FaultRefusal } from '../sim/model/refusals.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { Json, NodeId } from '../sim/model/types.ts'
import { upgradeFaultPlan } from '../sim/model/stored-names.ts'
import { getOrInsert } from '../util/collections.ts'
import { findMission } from '../sim/model/missions-by-id.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'

export type ParsePlanResult = { ok: true; plan: FaultPlan } | { ok: false; error: PlanError }
/**
 * The mission and cluster size in which a fault plan will run. If the mission is omitted, the plan only has to be valid
 * in at least one mission; likewise for the cluster size.
 */
export interface PlanTarget {
  mission?: Mission
  nodes?: number
  /** The id of the round's start position, or null if it has none. */
  position?: string | null
}

/** Maximum length of the text to parse, in characters, including whitespace. */
const TEXT_LENGTH_MAX = 65_536
/** Default cluster size when no mission is known. */
const DEFAULT_NODES = 5

type Path = readonly (string | number)[]
const formatPath = (path: Path): string =>
  path
    .map(item => (typeof item === 'number' ? `[${item}]` : `.${item.slice(0, 40)}`))
    .join('')
    .replace(/^\./, '')

/** Returns a short description of a value for an error message. Never throws. */
function summarizeValue(value: unknown): ActualValue {
  switch (typeof value) {
    case 'string':
      return { code: 'value', text: JSON.stringify(value).slice(0, 42) }
    case 'number':
    case 'boolean':
      return { code: 'value', text: String(value) }
    case 'object':
      if (value === null) return { code: 'value', text: 'null' }
      return Array.isArray(value) ? { code: 'list', length: value.length } : { code: 'object' }
    case 'undefined':
      return { code: 'nothing' }
    default:
      return { code: 'something' }
  }
}
const mustBeError = (path: Path, expected: PlanExpectedValue, value: unknown): PlanError => ({
  code: 'must-be',
  path: formatPath(path),
  expected,
  actual: summarizeValue(value),
})

/** Returns the value at `path`, or undefined. */
function valueAt(value: unknown, path: readonly PropertyKey[]): unknown {
  let current: unknown = value
  for (const name of path)
    current =
      current !== null && typeof current === 'object'
        ? (current as { readonly [name: PropertyKey]: unknown })[name]
        : undefined
  return current
}

/** Converts the first Zod issue to a `PlanError`. */
function toPlanError(error: z.ZodError, value: unknown): PlanError {
  const issue = error.issues[0]
  if (issue === undefined) return { code: 'wrong-shape' }
  const path = issue.path.map(item => (typeof item === 'number' ? item : String(item)))
  if (issue.code === 'unrecognized_keys')
    return { code: 'unknown-field', path: formatPath([...path, issue.keys[0] ?? '']) }
  if (issue.code === 'invalid_key') return { code: 'unknown-field', path: formatPath(path) }
  const expected = decodeExpected(issue.message)
  return expected === null ? { code: 'wrong-shape' } : mustBeError(path, expected, valueAt(value, issue.path))
}

/**
 * Parses and validates a plan, given as the text of a file or as a value from a network message.
 * `shared/describe/plan-errors.ts` formats the error, e.g. `steps[2].params.share must be a whole number from 1 to 100
 * %, not 120.`
 */
export function parsePlan(missions: MissionsById, input: unknown, target: PlanTarget = {}): ParsePlanResult {
  const value = typeof input === 'string' ? parseJson(input) : { ok: true as const, value: input }
  if (!value.ok) return value
  const format = valueAt(value.value, ['format'])
  if (format !== PLAN_FORMAT && value.value !== null && typeof value.value === 'object')
    return { ok: false, error: { code: 'other-format', actual: summarizeValue(format), supported: PLAN_FORMAT } }
  const upgraded = upgradeFaultPlan(value.value)
  const result = planSchema.safeParse(upgraded)
  if (!result.success) return { ok: false, error: toPlanError(result.error, upgraded) }
  const plan: FaultPlan = result.data
  const error = validatePlan(missions, plan, target)
  return error === null ? { ok: true, plan } : { ok: false, error }
}

/** Returns the id of the mission that the text of a plan names, so that it can be loaded, or null if it names none. */
export function plannedMissionId(text: string): string | null {
  const json = parseJson(text)
  const id = json.ok ? valueAt(upgradeFaultPlan(json.value), ['missionId']) : null
  return typeof id === 'string' ? id : null
}

function parseJson(text: string): { ok: true; value: unknown } | { ok: false; error: PlanError } {
  if (text.length > TEXT_LENGTH_MAX) return { ok: false, error: { code: 'text-too-long', max: TEXT_LENGTH_MAX } }
  try {
    return { ok: true, value: JSON.parse(text) }
  } catch (error) {
    // The parser's message quotes the text around the error, including line breaks.
    const reason = error instanceof Error ? error.message.replace(/[\s\p{C}]+/gu, ' ').replace(/\.$/, '') : null
    return { ok: false, error: { code: 'not-json', reason } }
  }
}

/**
 * Validates a plan that matches the schema against its intended use. Returns the first error, or null. `missions` are
 * those that the plan may name, or be valid in if neither it nor the target names one.
 */
export function validatePlan(missions: MissionsById, plan: FaultPlan, target: PlanTarget = {}): PlanError | null {
  const { missionId, steps } = plan
  const planMission = missionId === null ? undefined : (findMission(missions, missionId) ?? null)
  if (planMission === null)
    return mustBeError(['missionId'], { code: 'one-of-or-null', options: Object.keys(missions) }, missionId)
  if (planMission !== undefined && target.mission !== undefined && planMission.id !== target.mission.id)
    return { code: 'other-mission', planMission: planMission.id, mission: target.mission.id }
  const chars = JSON.stringify(plan).length
  if (chars > PLAN_CHARS_MAX) return { code: 'too-long', chars, max: PLAN_CHARS_MAX }
  const mission = target.mission ?? planMission
  const names = steps.map(stepId)
  const cycle = findCycle(steps, names)
  if (cycle !== null) return cycle
  for (const [stepIndex, step] of inlineReferences(steps, names).entries()) {
    const conditionError = validateCondition(missions, steps, stepIndex, mission, target.position)
    if (step.do === 'halt') {
      if (conditionError !== null) return conditionError
      continue
    }
    // A `halt` step has an implicit id too, derived from its index.
    const other = names.findIndex(
      (name, index) =>
        index !== stepIndex && name === names[stepIndex] && (index < stepIndex || steps[index]?.do === 'halt'),
    )
    if (other >= 0)
      return {
        code: 'same-name',
        path: `steps[${stepIndex}].id`,
        other: `steps[${other}]`,
        name: names[stepIndex] ?? '',
      }
    const error = validateStep(step, ['steps', stepIndex], mission, target.nodes) ?? conditionError
    if (error !== null) return error
  }
  return null
}

/** Returns an error if steps wait for each other in a cycle, because none of them would ever start. */
function findCycle(steps: readonly PlanStep[], names: readonly string[]): PlanError | null {
  const awaited = steps.map((step, own) =>
    awaitedIds(step)
      .map(id => names.indexOf(id))
      .filter(index => index >= 0 && index !== own),
  )
  for (const [first, step] of steps.entries()) {
    const chains = new Map([[first, [first]]])
    // The iteration also visits the entries that it adds.
    for (const [last, chain] of chains)
      for (const next of awaited[last] ?? []) {
        if (next === first)
          return {
            code: 'circle',
            path: `steps[${first}].${step.when?.kind === 'after' ? 'when.fault' : 'params'}`,
            names: [...chain, first].map(index => names[index] ?? ''),
          }
        if (!chains.has(next)) chains.set(next, [...chain, next])
      }
  }
  return null
}

/**
 * Returns the steps of a plan without cycles, with each reference replaced by the nodes or selectors that it stands
 * for. A reference to no other step's nodes stays, and is reported like an unknown selector.
 */
function inlineReferences(steps: readonly PlanStep[], names: readonly string[]): PlanStep[] {
  const inlined = new Map<PlannedFault, PlannedFault>()
  const inline = (step: PlannedFault): PlannedFault =>
    getOrInsert(inlined, step, () =>
      replaceReferences(step, ({ step: id, field }) => {
        const other = steps[names.indexOf(id)]
        if (other?.do !== 'fault' || other === step) return undefined
        const type = faultRegistry[other.type]?.fields?.[field]?.type
        return type === 'nodes' || type === 'node' ? inline(other).params[field] : undefined
      }),
    )
  return steps.map(step => (step.do === 'halt' ? step : inline(step)))
}

function validateStep(
  step: PlannedFault,
  path: Path,
  mission: Mission | undefined,
  nodes: number | undefined,
): PlanError | null {
  const fault = Object.hasOwn(faultRegistry, step.type) ? faultRegistry[step.type] : undefined
  if (fault === undefined)
    return mustBeError([...path, 'type'], { code: 'one-of', options: Object.keys(faultRegistry) }, step.type)
  const defaultIds = nodeIds(nodes ?? mission?.setup.nodes.defaultCount ?? DEFAULT_NODES)
  const selectorError = validateSelectors(fault, step, [...path, 'params'], mission)
  if (selectorError !== null) return selectorError
  const error = validateParamsFor(fault, step, [...path, 'params'], defaultIds)
  // A plan need not fit every cluster size: it may name a node that only large clusters have.
  const sizes =
    nodes === undefined
      ? Array.from({ length: NODES_MAX }, (_, index) => index + 1).filter(
          size => mission === undefined || (size >= mission.setup.nodes.min && size <= mission.setup.nodes.max),
        )
      : []
  if (error !== null && !sizes.some(size => validateParamsFor(fault, step, path, nodeIds(size)) === null)) return error
  const durationError = validateFaultDuration(fault, step.durationMs)
  if (durationError !== null) return refusalError([...path, 'durationMs'], durationError)
  const refusal =
    mission === undefined ? null : checkFaultAllowed(fault, resolveForValidation(fault, step, defaultIds), mission)
  return refusal === null ? null : refusalError([...path, 'type'], refusal)
}

/**
 * Checks that each node parameter is a node id or a selector. Role selectors are valid only in a mission with that
 * role. These errors do not depend on the cluster size.
 */
function validateSelectors(
  fault: Fault,
  { params }: PlannedFault,
  path: Path,
  mission: Mission | undefined,
): PlanError | null {
  const selectors = selectorsFor(mission)
  const expected: PlanExpectedValue = { code: 'node-or-word', selectors }
  const isKnown = (item: unknown): boolean =>
    selectors.some(selector => selector === item) || NODE_IDS.includes(item as NodeId)
  for (const [name, field] of Object.entries(fault.fields)) {
    const value = params[name]
    const index =
      field.type === 'nodes' && Array.isArray(value) ? (value as readonly Json[]).findIndex(item => !isKnown(item)) : -1
    if (index >= 0) return mustBeError([...path, name, index], expected, (value as readonly Json[])[index])
    if (field.type === 'node' && !isKnown(value)) return mustBeError([...path, name], expected, value)
  }
  return null
}

/** Resolves the selectors for validation, with the first node as leader and the lowest value for each random draw. */
function resolveForValidation(fault: Fault, { params }: PlannedFault, ids: readonly NodeId[]): FaultParams {
  return resolveSelectors(fault, params, { ids, leader: ids[0] ?? '', pick: (_what, min) => min })
}

const refusalError = (path: Path, refusal: FaultRefusal): PlanError => ({
  code: 'refused',
  path: formatPath(path),
  refusal,
})

function validateParamsFor(fault: Fault, step: PlannedFault, path: Path, ids: readonly NodeId[]): PlanError | null {
  const refusal = validateFaultParams(fault, { ...resolveForValidation(fault, step, ids) }, ids)
  if (refusal === null) return null
  // Report the value as written in the plan, not with its selectors resolved.
  if (refusal.code === 'must-be')
    return mustBeError([...path, refusal.name], refusal.expected, step.params[refusal.name])
  return refusalError(refusal.code === 'unknown-parameter' ? [...path, refusal.name] : path, refusal)
}

function validateCondition(
  missions: MissionsById,
  steps: readonly PlanStep[],
  stepIndex: number,
  mission: Mission | undefined,
  position: PlanTarget['position'],
): PlanError | null {
  const when = steps[stepIndex]?.when
  const path = ['steps', stepIndex, 'when']
  switch (when?.kind) {
    case undefined:
    case 'leader':
    case 'no-leader':
      return null
    case 'holder-at-work':
    case 'lease-checked':
      return mission === undefined || mission.faults.lockTracker !== undefined
        ? null
        : mustBeError([...path, 'kind'], { code: 'no-lock' }, when.kind)
    case 'after': {
      const others = steps.flatMap((step, index) =>
        step.do === 'fault' && index !== stepIndex ? [stepId(step, index)] : [],
      )
      return others.includes(when.fault)
        ? null
        : mustBeError([...path, 'fault'], { code: 'other-step', names: others }, when.fault)
    }
    case 'reached': {
      const milestones = (mission === undefined ? Object.values(missions) : [mission])
        .flatMap(item => Object.values(item.setup.positions ?? {}))
        .flatMap(item => Object.keys(item.milestones ?? {}))
      if (!milestones.includes(when.milestone))
        return mustBeError([...path, 'milestone'], { code: 'milestone', names: milestones }, when.milestone)
      const owners = Object.entries(mission?.setup.positions ?? {}).flatMap(([id, item]) =>
        Object.hasOwn(item.milestones ?? {}, when.milestone) ? id : [],
      )
      const [owner] = owners
      return position === undefined || owner === undefined || owners.includes(position ?? '')
        ? null
        : mustBeError([...path, 'milestone'], { code: 'own-milestone', position: owner }, when.milestone)
    }
    case 'violation': {
      const invariants = (mission === undefined ? Object.values(missions) : [mission]).flatMap(item =>
        Object.keys(item.scoring.invariants),
      )
      return when.invariant === null || invariants.includes(when.invariant)
        ? null
        : mustBeError([...path, 'invariant'], { code: 'one-of-or-null', options: invariants }, when.invariant)
    }
  }
}
