// Validates untrusted fault plans once, where they enter the program. The schema is checked first, and then the plan's
// faults, selectors and conditions against the mission. Only the first error is returned, with the path of the
// offending field.

import type { z } from 'zod'
import { registry } from '../faults/index.ts'
import { idOf } from './plan-runner.ts'
import { resolve, selectorsForRoles } from './targets.ts'
import { PLAN_FORMAT } from './plan.ts'
import type { ChaosPlan } from './plan.ts'
import type { Found, PlanError, PlanExpected } from './plan-errors.ts'
import { expectedBy, PLAN_CHARS_MAX, planShape } from './plan-schema.ts'
import { scenarios } from '../missions/index.ts'
import { nodeIds } from '../sim/create.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import { NODES_MAX } from '../sim/model/limits.ts'
import { checkFaultAllowed, validateFaultDuration, validateFaultParams } from '../sim/fault-check.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { FaultRefusal } from '../sim/model/refusals.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { Json, NodeId } from '../sim/model/types.ts'

export type ReadPlan = { ok: true; plan: ChaosPlan } | { ok: false; error: PlanError }
/**
 * The mission and cluster size in which a plan will run. If either is omitted, the plan only has to be valid for some
 * value of it.
 */
export interface PlanUse {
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
const pathText = (path: Path): string =>
  path
    .map(one => (typeof one === 'number' ? `[${one}]` : `.${one.slice(0, 40)}`))
    .join('')
    .replace(/^\./, '')

/** Returns a short description of a value for an error message. Never throws. */
function foundIn(value: unknown): Found {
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
const must = (path: Path, expected: PlanExpected, value: unknown): PlanError => ({
  code: 'must-be',
  path: pathText(path),
  expected,
  found: foundIn(value),
})

/** Returns the value at `path`, or undefined. */
function valueAt(value: unknown, path: readonly PropertyKey[]): unknown {
  let at: unknown = value
  for (const name of path)
    at = at !== null && typeof at === 'object' ? (at as { readonly [name: PropertyKey]: unknown })[name] : undefined
  return at
}

/** Converts the first Zod issue to a `PlanError`. */
function wrongShape(error: z.ZodError, value: unknown): PlanError {
  const issue = error.issues[0]
  if (issue === undefined) return { code: 'wrong-shape' }
  const path = issue.path.map(one => (typeof one === 'number' ? one : String(one)))
  if (issue.code === 'unrecognized_keys')
    return { code: 'unknown-field', path: pathText([...path, issue.keys[0] ?? '']) }
  if (issue.code === 'invalid_key') return { code: 'unknown-field', path: pathText(path) }
  const expected = expectedBy(issue.message)
  return expected === null ? { code: 'wrong-shape' } : must(path, expected, valueAt(value, issue.path))
}

/**
 * Parses and validates a plan, given as the text of a file or as a value from a network message.
 * `shared/describe/plan-errors.ts` formats the error, e.g. `steps[2].params.share must be a whole number from 1 to 100
 * %, not 120.`
 */
export function readPlan(given: unknown, use: PlanUse = {}): ReadPlan {
  const value = typeof given === 'string' ? parsed(given) : { ok: true as const, value: given }
  if (!value.ok) return value
  const of = valueAt(value.value, ['format'])
  if (of !== PLAN_FORMAT && value.value !== null && typeof value.value === 'object')
    return { ok: false, error: { code: 'other-format', found: foundIn(of), reads: PLAN_FORMAT } }
  const shape = planShape.safeParse(value.value)
  if (!shape.success) return { ok: false, error: wrongShape(shape.error, value.value) }
  const plan: ChaosPlan = shape.data
  const error = wrongPlan(plan, use)
  return error === null ? { ok: true, plan } : { ok: false, error }
}

function parsed(text: string): { ok: true; value: unknown } | { ok: false; error: PlanError } {
  if (text.length > TEXT_LENGTH_MAX) return { ok: false, error: { code: 'text-too-long', max: TEXT_LENGTH_MAX } }
  try {
    return { ok: true, value: JSON.parse(text) }
  } catch (error) {
    // The parser's message quotes the text around the error, including line breaks.
    const reason = error instanceof Error ? error.message.replace(/[\s\p{C}]+/gu, ' ').replace(/\.$/, '') : null
    return { ok: false, error: { code: 'not-json', reason } }
  }
}

/** Validates a plan that matches the schema against its intended use. Returns the first error, or null. */
export function wrongPlan(plan: ChaosPlan, use: PlanUse = {}): PlanError | null {
  const { scenario: missionId, steps } = plan
  const made = missionId === null ? undefined : Object.hasOwn(scenarios, missionId) ? scenarios[missionId] : null
  if (made === null) return must(['scenario'], { code: 'one-of-or-null', options: Object.keys(scenarios) }, missionId)
  if (made !== undefined && use.mission !== undefined && made.id !== use.mission.id)
    return { code: 'other-mission', madeFor: made.id, mission: use.mission.id }
  const chars = JSON.stringify(plan).length
  if (chars > PLAN_CHARS_MAX) return { code: 'too-long', chars, max: PLAN_CHARS_MAX }
  const mission = use.mission ?? made
  const names = steps.map(idOf)
  for (const [place, step] of steps.entries()) {
    const condition =
      step.when === undefined
        ? null
        : wrongCondition(step.when, ['steps', place, 'when'], steps, place, mission, use.position)
    if (step.do === 'halt') {
      if (condition !== null) return condition
      continue
    }
    // A `halt` step has an implicit id too, derived from its index.
    const other = names.findIndex(
      (name, at) => at !== place && name === names[place] && (at < place || steps[at]?.do === 'halt'),
    )
    if (other >= 0)
      return { code: 'same-name', path: `steps[${place}].id`, other: `steps[${other}]`, name: names[place] ?? '' }
    const error = wrongStep(step, ['steps', place], mission, use.nodes) ?? condition
    if (error !== null) return error
  }
  return circle(steps, names)
}

/** Returns an error if steps wait for each other in a cycle, because none of them would ever start. */
function circle(steps: readonly PlanStep[], names: readonly string[]): PlanError | null {
  const next = (place: number): number => {
    const step = steps[place]
    return step?.do === 'fault' && step.when?.kind === 'after' ? names.indexOf(step.when.fault) : -1
  }
  for (const place of steps.keys()) {
    const chain: number[] = []
    for (let at = place; at >= 0 && !chain.includes(at); at = next(at)) chain.push(at)
    if (next(chain.at(-1) ?? place) === place)
      return {
        code: 'circle',
        path: `steps[${place}].when.fault`,
        names: [...chain, place].map(at => names[at] ?? ''),
      }
  }
  return null
}

function wrongStep(
  step: PlannedFault,
  path: Path,
  mission: Mission | undefined,
  nodes: number | undefined,
): PlanError | null {
  const fault = Object.hasOwn(registry, step.type) ? registry[step.type] : undefined
  if (fault === undefined) return must([...path, 'type'], { code: 'one-of', options: Object.keys(registry) }, step.type)
  const defaultIds = nodeIds(nodes ?? mission?.nodes.defaultCount ?? DEFAULT_NODES)
  const word = wrongWord(fault, step, [...path, 'params'], mission)
  if (word !== null) return word
  const error = wrongAt(fault, step, [...path, 'params'], defaultIds)
  // A plan need not fit every cluster size: it may name a node that only large clusters have.
  const sizes =
    nodes === undefined
      ? Array.from({ length: NODES_MAX }, (_, at) => at + 1).filter(
          size => mission === undefined || (size >= mission.nodes.min && size <= mission.nodes.max),
        )
      : []
  if (error !== null && !sizes.some(size => wrongAt(fault, step, path, nodeIds(size)) === null)) return error
  const duration = validateFaultDuration(fault, step.durationMs)
  if (duration !== null) return refused([...path, 'durationMs'], duration)
  const refusal = mission === undefined ? null : checkFaultAllowed(fault, resolved(fault, step, defaultIds), mission)
  return refusal === null ? null : refused([...path, 'type'], refusal)
}

/**
 * Checks that each node parameter is a node id or a selector. Role selectors are valid only in a mission with that
 * role. These errors do not depend on the cluster size.
 */
function wrongWord(fault: Fault, { params }: PlannedFault, path: Path, mission: Mission | undefined): PlanError | null {
  const selectors = selectorsForRoles(Object.keys(mission?.lesson.roles ?? {}))
  const expected: PlanExpected = { code: 'node-or-word', selectors }
  const known = (one: unknown): boolean => selectors.some(word => word === one) || NODE_IDS.includes(one as NodeId)
  for (const [name, field] of Object.entries(fault.fields)) {
    const value = params[name]
    const at =
      field.type === 'nodes' && Array.isArray(value) ? (value as readonly Json[]).findIndex(one => !known(one)) : -1
    if (at >= 0) return must([...path, name, at], expected, (value as readonly Json[])[at])
    if (field.type === 'node' && !known(value)) return must([...path, name], expected, value)
  }
  return null
}

/** Resolves the selectors for validation, with the first node as leader and the lowest value for each random draw. */
function resolved(fault: Fault, { params }: PlannedFault, ids: readonly NodeId[]): FaultParams {
  return resolve(fault, params, { ids, leader: ids[0] ?? '', pick: (_what, min) => min })
}

const refused = (path: Path, refusal: FaultRefusal): PlanError => ({ code: 'refused', path: pathText(path), refusal })

function wrongAt(fault: Fault, step: PlannedFault, path: Path, ids: readonly NodeId[]): PlanError | null {
  const wrong = validateFaultParams(fault, { ...resolved(fault, step, ids) }, ids)
  if (wrong === null) return null
  // Report the value as written in the plan, not with its selectors resolved.
  if (wrong.code === 'must-be') return must([...path, wrong.name], wrong.expected, step.params[wrong.name])
  return refused(wrong.code === 'unknown-parameter' ? [...path, wrong.name] : path, wrong)
}

function wrongCondition(
  when: PlanCondition,
  path: Path,
  steps: readonly PlanStep[],
  place: number,
  mission: Mission | undefined,
  position: PlanUse['position'],
): PlanError | null {
  switch (when.kind) {
    case 'leader':
    case 'no-leader':
      return null
    case 'holder-at-work':
      return mission === undefined || mission.locking !== undefined
        ? null
        : must([...path, 'kind'], { code: 'no-lock' }, when.kind)
    case 'after': {
      const others = steps.flatMap((step, at) => (step.do === 'fault' && at !== place ? [idOf(step, at)] : []))
      return others.includes(when.fault)
        ? null
        : must([...path, 'fault'], { code: 'other-step', names: others }, when.fault)
    }
    case 'reached': {
      const milestones = (mission === undefined ? Object.values(scenarios) : [mission])
        .flatMap(one => Object.values(one.positions ?? {}))
        .flatMap(one => Object.keys(one.milestones ?? {}))
      if (!milestones.includes(when.milestone))
        return must([...path, 'milestone'], { code: 'milestone', names: milestones }, when.milestone)
      const owners = Object.entries(mission?.positions ?? {}).flatMap(([id, one]) =>
        Object.hasOwn(one.milestones ?? {}, when.milestone) ? id : [],
      )
      const [owner] = owners
      return position === undefined || owner === undefined || owners.includes(position ?? '')
        ? null
        : must([...path, 'milestone'], { code: 'own-milestone', position: owner }, when.milestone)
    }
    case 'breach': {
      const invariants = (mission === undefined ? Object.values(scenarios) : [mission]).flatMap(one =>
        Object.keys(one.invariants),
      )
      return when.claim === null || invariants.includes(when.claim)
        ? null
        : must([...path, 'claim'], { code: 'one-of-or-null', options: invariants }, when.claim)
    }
  }
}
