import { assert } from '../sim/model/assert.ts'
import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, NodeId, Roles, SimMs } from '../sim/model/types.ts'
import { hashText } from '../sim/engine/hash.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { World } from '../sim/model/world.ts'
import { registry } from '../faults/index.ts'
import type { Holder } from './leaders.ts'
import { resolve } from './targets.ts'

/** Polling interval for the conditions of steps, in simulated ms. */
export const LOOK_MS = 500

type FaultInput = Extract<Input, { kind: 'fault' }>
/** An input that a plan submits. A `halt` ends all faults. */
export type PlanInput = FaultInput | Extract<Input, { kind: 'halt' }>

/** The cluster state that a plan needs to evaluate its conditions and choose its targets. */
export interface Scene {
  world: Pick<World, 'nowMs' | 'faults' | 'violations' | 'seed'>
  ids: readonly NodeId[]
  /** The leader according to the global state, or null. */
  leader: NodeId | null
  /** The last node to acquire the lock; absent or null if there is none. */
  holder?: Holder | null
  /** Absent if the mission has no roles. */
  roles?: Roles | undefined
  /** Returns whether the cluster has reached a milestone of its start position. If absent, none is reached. */
  hasReached?: (milestone: string) => boolean
}

/** Returns a step's explicit id, or one derived from its index in the plan. */
export const idOf = (step: PlanStep, place: number): string =>
  step.do === 'fault' && step.id !== undefined ? step.id : `plan${place}`

/**
 * Returns the input for a planned fault, with its node selectors resolved. If there is no leader, the first node is
 * used instead.
 */
export function inputOf(
  planned: PlannedFault,
  id: string,
  { world, ids, leader, holder, roles }: Scene,
  seed: Seed = world.seed,
): FaultInput {
  const fault = registry[planned.type]
  const pick = (what: string, min: number, max: number): number =>
    drawBetween(seed, `target ${what}`, hashText(id), 0, min, max)
  const params =
    fault === undefined
      ? planned.params
      : resolve(fault, planned.params, { ids, leader: leader ?? ids[0] ?? '', holder: holder?.node, roles, pick })
  return {
    kind: 'fault',
    atMs: world.nowMs,
    id,
    type: planned.type,
    params: { ...params },
    durationMs: planned.durationMs,
  }
}

const conditionOf = (step: PlanStep): PlanCondition | null => step.when ?? null

/** A pending step. `dueMs` is its start time, or its earliest start time if it has a condition. */
interface Waiting {
  step: PlanStep
  id: string
  dueMs: SimMs
}

/** The name, start time and seed of a running plan. */
export interface PlanStart {
  /** Prefix of the plan's step ids, which keeps two plans in one round distinct. Empty for the round's own plan. */
  name?: string
  /** The plan's start time. The times of its steps are relative to it. */
  fromMs?: SimMs
  /** The seed for random node selectors. If null, the round's seed is used. */
  seed?: Seed | null
}

/**
 * Executes a fault plan. The caller advances the simulation to `nextAtMs()`, calls `poll`, submits the returned inputs
 * and reports each applied input to `markApplied`.
 *
 * The recording is the source of truth, so this state need not be persisted. A new instance that receives the recorded
 * inputs through `markApplied` and polls at the same times continues where the original stopped.
 */
export class RunningPlan {
  readonly #name: string
  readonly #fromMs: SimMs
  readonly #seed: Seed | null
  /** Pending steps, sorted by time and then by their order in the plan. */
  #waiting: Waiting[]
  /** For each started fault, the time of the first poll after it ended; null while it is active. */
  readonly #ended = new Map<string, SimMs | null>()
  /** Time of the next poll. Polls run from the start of the plan, because some conditions measure a duration. */
  #lookAtMs: SimMs
  #ledSinceMs: SimMs | null = null
  #leaderlessSinceMs: SimMs | null = null

  /** Throws `AssertionFailed` if two steps have the same id. Validate plans from outside with `parsePlan` first. */
  constructor(steps: readonly PlanStep[], { name = '', fromMs = 0, seed = null }: PlanStart = {}) {
    this.#name = name
    this.#fromMs = fromMs
    this.#seed = seed
    this.#lookAtMs = fromMs
    this.#waiting = steps
      .map((step, place) => ({ step, id: this.#full(idOf(step, place)), dueMs: fromMs + step.atMs }))
      .toSorted((a, b) => a.dueMs - b.dueMs)
    const names = this.#waiting.map(({ id }) => id)
    assert(new Set(names).size === names.length, `each step of a plan has a name of its own, not ${names.join(', ')}`)
  }

  #full(id: string): string {
    return this.#name === '' ? id : `${this.#name}.${id}`
  }

  /** Returns the time at which `poll` should next be called, or null if no steps remain. */
  nextAtMs(): SimMs | null {
    const atMs = Math.min(this.nextStepMs() ?? Infinity, this.#nextLookMs() ?? Infinity)
    return atMs === Infinity ? null : atMs
  }

  /** Returns the time of the next unconditional step, or null if there is none. */
  nextStepMs(): SimMs | null {
    return this.#waiting.find(({ step }) => conditionOf(step) === null)?.dueMs ?? null
  }

  /** Returns the time of the next poll, or null if no pending step has a condition. */
  #nextLookMs(): SimMs | null {
    return this.#waiting.some(({ step }) => conditionOf(step) !== null) ? this.#lookAtMs : null
  }

  /** Removes the steps that are due and whose conditions hold, and returns their inputs. */
  look(scene: Scene): PlanInput[] {
    const { nowMs } = scene.world
    const looks = nowMs >= this.#lookAtMs
    if (looks) this.#notice(scene)
    const inputs: PlanInput[] = []
    const staying: Waiting[] = []
    for (const one of this.#waiting) {
      const { step, id, dueMs } = one
      const when = conditionOf(step)
      if (dueMs > nowMs || (when !== null && !(looks && this.#holds(when, scene)))) staying.push(one)
      else
        inputs.push(
          step.do === 'halt'
            ? { kind: 'halt', atMs: nowMs, step: id }
            : inputOf(step, id, scene, this.#seed ?? scene.world.seed),
        )
    }
    this.#waiting = staying
    return inputs
  }

  /** Records that an input was applied. If it came from a step of this plan, that step is no longer pending. */
  took(input: Input): void {
    const id = input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined
    if (id === undefined || !this.#isOwn(id)) return
    this.#waiting = this.#waiting.filter(one => one.id !== id)
    if (input.kind === 'fault') this.#ended.set(id, null)
  }

  /** Updates the times that conditions depend on, and schedules the next poll. */
  #notice({ world, leader }: Scene): void {
    const { nowMs } = world
    if (leader === null) {
      this.#ledSinceMs = null
      this.#leaderlessSinceMs ??= nowMs
    } else {
      this.#leaderlessSinceMs = null
      this.#ledSinceMs ??= nowMs
    }
    for (const [id, endedMs] of this.#ended)
      if (endedMs === null && !world.faults.some(fault => fault.id === id)) this.#ended.set(id, nowMs)
    if (nowMs >= this.#lookAtMs)
      this.#lookAtMs = this.#fromMs + (Math.floor((nowMs - this.#fromMs) / LOOK_MS) + 1) * LOOK_MS
  }

  #isOwn(id: string): boolean {
    return this.#name === '' || id.startsWith(`${this.#name}.`)
  }

  #holds(when: PlanCondition, { world, holder, hasReached }: Scene): boolean {
    const since = (fromMs: SimMs | null | undefined, ms: number): boolean =>
      fromMs !== null && fromMs !== undefined && world.nowMs - fromMs >= ms
    switch (when.kind) {
      case 'leader':
        return since(this.#ledSinceMs, when.forMs)
      case 'no-leader':
        return since(this.#leaderlessSinceMs, when.forMs)
      case 'holder-at-work':
        return holder?.isAtWork === true
      case 'after':
        return since(this.#ended.get(this.#full(when.fault)), when.ms)
      case 'reached':
        return hasReached?.(when.milestone) === true
      case 'breach':
        return when.claim === null
          ? Object.values(world.violations).some(keys => keys.length > 0)
          : (world.violations[when.claim] ?? []).length > 0
    }
  }
}
