import type { z } from 'zod'
import { registry } from '../faults/index.ts'
import { idOf } from './plan-runner.ts'
import { resolve, targetWordsWith } from './targets.ts'
import { PLAN_FORMAT } from './plan.ts'
import type { ChaosPlan } from './plan.ts'
import type { Found, PlanError, PlanExpected } from './plan-errors.ts'
import { expectedBy, PLAN_CHARS_MAX, planShape } from './plan-schema.ts'
import { scenarios } from '../missions/index.ts'
import { nodeIds } from '../sim/create.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import { NODES_MAX } from '../sim/model/limits.ts'
import { notAllowed, wrongDuration, wrongParams } from '../sim/fault-check.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { FaultRefusal } from '../sim/model/refusals.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { Json, NodeId } from '../sim/model/types.ts'

/** Chaos plans from outside, checked once at the edge; what is wrong comes with the path of the field. */

export type ReadPlan = { ok: true; plan: ChaosPlan } | { ok: false; error: PlanError }
/**
 * What a plan is to be used for: in this mission, in clusters of this size. Without either it need only be of use
 * somewhere.
 */
export interface PlanUse {
  mission?: Scenario
  nodes?: number
  /** The id of the round's start position; null: it has none. */
  position?: string | null
}

/** Longest text that is looked at, in characters: blanks count here. */
const TEXT_LENGTH_MAX = 65_536
/** Size of a cluster where nothing names a mission. */
const NODES_USUAL = 5

type Path = readonly (string | number)[]
const pathText = (path: Path): string =>
  path
    .map(one => (typeof one === 'number' ? `[${one}]` : `.${one.slice(0, 40)}`))
    .join('')
    .replace(/^\./, '')

/** A value in a few words. Never throws. */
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

/** The value at a path of what was given, if there is one. */
function valueAt(value: unknown, path: readonly PropertyKey[]): unknown {
  let at: unknown = value
  for (const name of path)
    at = at !== null && typeof at === 'object' ? (at as { readonly [name: PropertyKey]: unknown })[name] : undefined
  return at
}

/** The first thing wrong with the shape. */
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
 * Reads a plan: the text of a file, or a value that came over the wire. `shared/describe/plan-errors.ts` makes a
 * sentence of the error, e.g. `steps[2].params.share must be a whole number from 1 to 100 %, not 120.`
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
  if (text.length > TEXT_LENGTH_MAX) return { ok: false, error: { code: 'text-too-long', most: TEXT_LENGTH_MAX } }
  try {
    return { ok: true, value: JSON.parse(text) }
  } catch (error) {
    // The engine quotes the text around the spot, line breaks and all.
    const reason = error instanceof Error ? error.message.replace(/[\s\p{C}]+/gu, ' ').replace(/\.$/, '') : null
    return { ok: false, error: { code: 'not-json', reason } }
  }
}

/** What is wrong with a plan of the right shape for this use, with the path of the field; null when nothing is. */
export function wrongPlan(plan: ChaosPlan, use: PlanUse = {}): PlanError | null {
  const { scenario, steps } = plan
  const made = scenario === null ? undefined : Object.hasOwn(scenarios, scenario) ? scenarios[scenario] : null
  if (made === null) return must(['scenario'], { code: 'one-of-or-null', options: Object.keys(scenarios) }, scenario)
  if (made !== undefined && use.mission !== undefined && made.id !== use.mission.id)
    return { code: 'other-mission', madeFor: made.id, mission: use.mission.id }
  const chars = JSON.stringify(plan).length
  if (chars > PLAN_CHARS_MAX) return { code: 'too-long', chars, most: PLAN_CHARS_MAX }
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
    // A halt has a name too, that of its place.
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

/** Steps that wait for each other's end, with the path of the first of them; none of them would ever begin. */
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
  mission: Scenario | undefined,
  nodes: number | undefined,
): PlanError | null {
  const fault = Object.hasOwn(registry, step.type) ? registry[step.type] : undefined
  if (fault === undefined) return must([...path, 'type'], { code: 'one-of', options: Object.keys(registry) }, step.type)
  const usual = nodeIds(nodes ?? mission?.nodes.usual ?? NODES_USUAL)
  const word = wrongWord(fault, step, [...path, 'params'], mission)
  if (word !== null) return word
  const error = wrongAt(fault, step, [...path, 'params'], usual)
  // A plan need not fit clusters of every size: it may name a node that only large ones have.
  const sizes =
    nodes === undefined
      ? Array.from({ length: NODES_MAX }, (_, at) => at + 1).filter(
          size => mission === undefined || (size >= mission.nodes.min && size <= mission.nodes.max),
        )
      : []
  if (error !== null && !sizes.some(size => wrongAt(fault, step, path, nodeIds(size)) === null)) return error
  const duration = wrongDuration(fault, step.durationMs)
  if (duration !== null) return refused([...path, 'durationMs'], duration)
  const refusal = mission === undefined ? null : notAllowed(fault, resolved(fault, step, usual), mission)
  return refusal === null ? null : refused([...path, 'type'], refusal)
}

/**
 * Nodes may be named by words, by those for roles in their mission alone; all else is wrong in a cluster of any size.
 */
function wrongWord(
  fault: Fault,
  { params }: PlannedFault,
  path: Path,
  mission: Scenario | undefined,
): PlanError | null {
  const words = targetWordsWith(Object.keys(mission?.lesson.roles ?? {}))
  const expected: PlanExpected = { code: 'node-or-word', words }
  const known = (one: unknown): boolean => words.some(word => word === one) || NODE_IDS.includes(one as NodeId)
  for (const [name, field] of Object.entries(fault.fields)) {
    const value = params[name]
    const at =
      field.type === 'nodes' && Array.isArray(value) ? (value as readonly Json[]).findIndex(one => !known(one)) : -1
    if (at >= 0) return must([...path, name, at], expected, (value as readonly Json[])[at])
    if (field.type === 'node' && !known(value)) return must([...path, name], expected, value)
  }
  return null
}

/** The parameters with their words resolved for these nodes: the first one leads, and chance takes the first it can. */
function resolved(fault: Fault, { params }: PlannedFault, ids: readonly NodeId[]): FaultParams {
  return resolve(fault, params, { ids, leader: ids[0] ?? '', pick: (_what, least) => least })
}

const refused = (path: Path, refusal: FaultRefusal): PlanError => ({ code: 'refused', path: pathText(path), refusal })

function wrongAt(fault: Fault, step: PlannedFault, path: Path, ids: readonly NodeId[]): PlanError | null {
  const wrong = wrongParams(fault, { ...resolved(fault, step, ids) }, ids)
  if (wrong === null) return null
  // What stands in the plan is told, and not what its words were resolved to.
  if (wrong.code === 'must-be') return must([...path, wrong.name], wrong.expected, step.params[wrong.name])
  return refused(wrong.code === 'unknown-parameter' ? [...path, wrong.name] : path, wrong)
}

function wrongCondition(
  when: PlanCondition,
  path: Path,
  steps: readonly PlanStep[],
  place: number,
  mission: Scenario | undefined,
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
      const claims = (mission === undefined ? Object.values(scenarios) : [mission]).flatMap(one =>
        Object.keys(one.claims),
      )
      return when.claim === null || claims.includes(when.claim)
        ? null
        : must([...path, 'claim'], { code: 'one-of-or-null', options: claims }, when.claim)
    }
  }
}
