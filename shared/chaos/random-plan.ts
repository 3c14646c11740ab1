import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, Json, NodeId, SimMs } from '../sim/model/types.ts'
import { assert } from '../sim/model/assert.ts'
import { nodeIds } from '../sim/create-world.ts'
import type { Fault, FaultField } from '../sim/model/fault.ts'
import { validateFaultParams } from '../sim/validate-fault.ts'
import type { MissionModel, RandomFaultLimits } from '../sim/model/mission-model.ts'
import type { PlannedFault, PlanStep } from '../sim/model/plan.ts'
import { faultRegistry } from '../faults/index.ts'
import { sampleNodes } from './selectors.ts'

/** Minimum and maximum time between the starts of two random faults, in ms. Faults may overlap. */
const GAP_MS = [1_000, 24_000] as const
/** Minimum and maximum duration of a fault if the mission sets none, in ms. */
const DEFAULT_DURATION_MS = [2_000, 60_000] as const
/** Maximum attempts to draw a valid combination of parameters. A few suffice unless the mission's limits are wrong. */
const ATTEMPTS_MAX = 50

/** Returns an integer from `min` to `max` inclusive, determined by the seed, the step and `purpose`. */
type Draw = (purpose: string, min: number, max: number) => number

const isWithinLimit = (option: string, limit: readonly unknown[] | undefined): boolean =>
  limit?.includes(option) ?? true

function sampleField(
  field: FaultField,
  limit: readonly [number, number] | readonly string[] | undefined,
  purpose: string,
  draw: Draw,
  ids: readonly NodeId[],
): Json {
  switch (field.type) {
    case 'nodes': {
      const pool = ids.filter(id => isWithinLimit(id, limit))
      const count = draw(`${purpose} count`, 1, Math.min(pool.length, field.proper ? ids.length - 1 : ids.length))
      return sampleNodes({ ids, pick: draw }, purpose, pool, count)
    }
    case 'node':
      return ids[draw(purpose, 0, ids.length - 1)] ?? ''
    case 'integer': {
      const [min, max] = limit ?? []
      const range =
        typeof min === 'number' && typeof max === 'number'
          ? ([Math.max(min, field.min), Math.min(max, field.max)] as const)
          : ([field.min, field.max] as const)
      return draw(purpose, range[0], range[1])
    }
    case 'choice': {
      const options = field.options.filter(option => isWithinLimit(option, limit))
      return options[draw(purpose, 0, options.length - 1)] ?? ''
    }
  }
}

function sampleParams(
  type: string,
  fault: Fault,
  limits: RandomFaultLimits,
  draw: Draw,
  ids: readonly NodeId[],
): { [name: string]: Json } | null {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const params = Object.fromEntries(
      Object.entries(fault.fields).map(([name, field]): [string, Json] => [
        name,
        sampleField(field, limits[type]?.params?.[name], `${type} ${name} ${attempt}`, draw, ids),
      ]),
    )
    if (validateFaultParams(fault, params, ids) === null) return params
  }
  return null
}

/**
 * Generates a plan of random faults within a mission's limits. All faults start after `fromMs` and end by `untilMs`,
 * when a final step heals everything so that liveness can be checked. The same seed gives the same plan. Faults that
 * are invalid for this cluster size are skipped. Throws `AssertionFailed` if it draws a fault type from `limits` that
 * does not exist.
 */
export function generateRandomPlan(
  seed: Seed,
  limits: RandomFaultLimits,
  ids: readonly NodeId[],
  fromMs: SimMs,
  untilMs: SimMs,
): PlanStep[] {
  const types = Object.keys(limits)
  const plan: PlanStep[] = []
  let atMs = fromMs
  for (let n = 0; types.length > 0; n++) {
    // The prefix only seeds the draws. Changing it would change every random plan.
    const draw: Draw = (purpose, min, max) => drawBetween(seed, `monkey ${purpose}`, n, 0, min, max)
    atMs += draw('gap', ...GAP_MS)
    const type = types[draw('type', 0, types.length - 1)] ?? ''
    const fault = faultRegistry[type]
    assert(fault !== undefined, `the limits name an unknown fault ${type}`)
    const [min, max] = limits[type]?.durationMs ?? DEFAULT_DURATION_MS
    const durationMs = draw('duration', Math.min(min, fault.durationMsMax), Math.min(max, fault.durationMsMax))
    if (atMs + durationMs > untilMs) break
    const params = sampleParams(type, fault, limits, draw, ids)
    if (params !== null) plan.push({ do: 'fault', id: `m${n}`, atMs, type, params, durationMs } satisfies PlannedFault)
  }
  return [...plan, { do: 'halt', atMs: untilMs }]
}

/** Generates the random faults for a round of this length. They end after 60% of the round. */
export function randomStepsForRound(mission: MissionModel, seed: Seed, nodes: number, durationMs: SimMs): PlanStep[] {
  return generateRandomPlan(seed, mission.faults.randomLimits, nodeIds(nodes), 5_000, Math.floor(durationMs * 0.6))
}
