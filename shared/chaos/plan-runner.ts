import { assert } from '../sim/model/assert.ts'
import { drawBetween } from '../sim/engine/random.ts'
import type { Seed, NodeId, Roles, SimMs } from '../sim/model/types.ts'
import { hashText } from '../sim/engine/hash.ts'
import type { Input } from '../sim/model/inputs.ts'
import { TURN_MS } from '../sim/model/plan.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { World } from '../sim/model/world.ts'
import { faultRegistry } from '../faults/index.ts'
import type { FaultParams } from '../sim/model/fault.ts'
import { isFaultParams } from '../sim/validate-fault.ts'
import { sameJson } from '../util/json.ts'
import type { LockHolder } from './leaders.ts'
import { resolveSelectors } from './selectors.ts'
import { awaitedIds, referencedIds, replaceReferences } from './step-references.ts'

/** Polling interval for the conditions of steps, in simulated ms. */
export const POLL_INTERVAL_MS = 500

type FaultInput = Extract<Input, { kind: 'fault' }>
/** An input that a plan submits. A `halt` ends all faults, except an instructor's (see `PlannedInputs`). */
export type PlanInput = FaultInput | Extract<Input, { kind: 'halt' }>

/** The cluster state that a plan needs to evaluate its conditions and choose its targets. */
export interface PlanContext {
  world: Pick<World, 'nowMs' | 'faults' | 'violations' | 'seed'>
  ids: readonly NodeId[]
  /** The leader according to the global state, or null. */
  leader: NodeId | null
  /** The last node to acquire the lock; absent or null if there is none. */
  holder?: LockHolder | null
  /** The nodes that students played when the round began. */
  students?: readonly NodeId[]
  /** Absent if the mission has no roles. */
  roles?: Roles | undefined
  /** Absent if the mission has no bot-only nodes. */
  botOnlyNodes?: number | undefined
  /** Returns whether the cluster has reached a milestone of its start position. If absent, none is reached. */
  hasReached?: (milestone: string) => boolean
  /** The ids of the faults that the instructor has started or extended. */
  manualIds?: ReadonlySet<string>
  /** When the latest of the instructor's partitions ended. Absent if none has. */
  manualPartitionEndMs?: SimMs | undefined
}

/** Returns a step's explicit id, or one derived from its index in the plan. */
export const stepId = (step: PlanStep, index: number): string =>
  step.do === 'fault' && step.id !== undefined ? step.id : `plan${index}`

/** Returns the id of the fault that a step of the plan with this name starts. */
export const faultIdOf = (planName: string, id: string): string => (planName === '' ? id : `${planName}.${id}`)

/**
 * Returns the node whose turn it is. All nodes take turns, in an order that depends on the seed. The first node never
 * goes first, because a solo player sits there and would start the round by sitting out.
 */
function nodeInTurnAt(atMs: SimMs, ids: readonly NodeId[], seed: Seed): NodeId | undefined {
  const rank = (id: NodeId): number => drawBetween(seed, 'turn', ids.indexOf(id), 0, 0, 1_000_000)
  const order = ids.toSorted((a, b) => rank(a) - rank(b))
  const skippedTurns = order[0] === ids[0] ? 1 : 0
  return order[(Math.floor(atMs / TURN_MS) + skippedTurns) % ids.length]
}

/**
 * Returns the input for a planned fault, with its node selectors resolved. If there is no leader, the first node is
 * used instead.
 */
export function toFaultInput(
  planned: PlannedFault,
  id: string,
  { world, ids, leader, holder, students, roles, botOnlyNodes }: PlanContext,
  seed: Seed = world.seed,
): FaultInput {
  const fault = faultRegistry[planned.type]
  const pick = (purpose: string, min: number, max: number): number =>
    drawBetween(seed, `target ${purpose}`, hashText(id), 0, min, max)
  const params =
    fault === undefined
      ? planned.params
      : resolveSelectors(fault, planned.params, {
          ids,
          leader: leader ?? ids[0] ?? '',
          holder: holder?.node,
          nodeInTurn: nodeInTurnAt(planned.atMs, ids, seed),
          students,
          roles,
          botOnlyNodes,
          pick,
        })
  return {
    kind: 'fault',
    atMs: world.nowMs,
    id,
    type: planned.type,
    params: { ...params },
    durationMs: planned.durationMs,
  }
}

/** Returns whether two steps wait for the same state, however long each needs it to have lasted. */
const haveSameCondition = (a: PlanStep, b: PlanStep): boolean =>
  sameJson({ ...a.when, forMs: 0 }, { ...b.when, forMs: 0 })

/** A pending step. `dueMs` is its start time, or its earliest start time if it has a condition. */
interface PendingStep {
  step: PlanStep
  id: string
  dueMs: SimMs
  /** Set once the step has had to wait for the instructor's partition. From then on it is polled. */
  deferredToMs?: SimMs
}

/** The least time from the end of the instructor's partition to a planned one, and between those that have waited. */
export const DEFERRAL_MS = 20_000

/** Returns whether a fault divides the cluster into sides. */
export const isPartition = ({ type }: { type: string }): boolean => ['partition', 'flapping', 'bridge'].includes(type)

const isPolled = ({ step, deferredToMs }: PendingStep): boolean =>
  step.when !== undefined || deferredToMs !== undefined || referencedIds(step).length > 0

/**
 * Returns whether a due step has to wait, and notes until when. A planned partition waits for the instructor's, because
 * both together would split the cluster in a way that neither intends. After that it waits for any, such as one in
 * `starting`, so that those that have piled up come one at a time.
 */
function defer(pending: PendingStep, context: PlanContext, starting: readonly PlanInput[]): boolean {
  const { world, manualIds, manualPartitionEndMs = -Infinity } = context
  const { step } = pending
  if (step.do !== 'fault' || !isPartition(step)) return false
  const isObstacle = (fault: { id: string; type: string }): boolean =>
    isPartition(fault) && (pending.deferredToMs !== undefined || manualIds?.has(fault.id) === true)
  if (world.faults.some(isObstacle) || starting.some(input => input.kind === 'fault' && isObstacle(input)))
    pending.deferredToMs = world.nowMs + DEFERRAL_MS
  else if (world.nowMs < manualPartitionEndMs + DEFERRAL_MS) pending.deferredToMs ??= manualPartitionEndMs + DEFERRAL_MS
  return world.nowMs < (pending.deferredToMs ?? 0)
}

/** The name, start time and seed of a running plan. */
export interface RunningPlanOptions {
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
  #pending: PendingStep[]
  readonly #started: (PendingStep & { startedMs: SimMs })[] = []
  /** For each started fault, the time of the first poll after it ended; null while it is active. */
  readonly #ended = new Map<string, SimMs | null>()
  /** The parameters with which each fault started, for the steps that name its nodes. */
  readonly #resolved = new Map<string, FaultParams>()
  readonly #cancelledIds: string[] = []
  /** Time of the next poll. Polls run from the start of the plan, because some conditions measure a duration. */
  #pollAtMs: SimMs
  #leaderSinceMs: SimMs | null = null
  #leaderlessSinceMs: SimMs | null = null

  /** Throws `AssertionFailed` if two steps have the same id. Validate plans from outside with `parsePlan` first. */
  constructor(steps: readonly PlanStep[], { name = '', fromMs = 0, seed = null }: RunningPlanOptions = {}) {
    this.#name = name
    this.#fromMs = fromMs
    this.#seed = seed
    this.#pollAtMs = fromMs
    this.#pending = steps
      .map((step, index) => ({ step, id: this.#qualifyId(stepId(step, index)), dueMs: fromMs + step.atMs }))
      .toSorted((a, b) => a.dueMs - b.dueMs)
    const names = this.#pending.map(({ id }) => id)
    assert(new Set(names).size === names.length, `the steps of a plan must have unique names, not ${names.join(', ')}`)
  }

  #qualifyId(id: string): string {
    return faultIdOf(this.#name, id)
  }

  /** Returns the time at which `poll` should next be called, or null if no steps remain. */
  nextAtMs(): SimMs | null {
    const atMs = Math.min(this.nextStepMs() ?? Infinity, this.#nextPollMs() ?? Infinity)
    return atMs === Infinity ? null : atMs
  }

  /** Returns the time of the next unconditional step, or null if there is none. */
  nextStepMs(): SimMs | null {
    return this.#pending.find(pending => !isPolled(pending))?.dueMs ?? null
  }

  /** Returns the time of the next poll, or null if no pending step waits for anything but its time. */
  #nextPollMs(): SimMs | null {
    return this.#pending.some(isPolled) ? this.#pollAtMs : null
  }

  /** Removes the steps that are due and whose conditions hold, and returns their inputs. */
  poll(context: PlanContext): PlanInput[] {
    const { nowMs } = context.world
    const isPollDue = nowMs >= this.#pollAtMs
    if (isPollDue) this.#updateConditions(context)
    const inputs: PlanInput[] = []
    for (const pending of this.#pending) {
      const { step, id, dueMs } = pending
      const { when = null } = step
      if (dueMs > nowMs) break
      if (defer(pending, context, inputs)) continue
      if (referencedIds(step).some(other => !this.#resolved.has(this.#qualifyId(other)))) continue
      if (when !== null && (!isPollDue || !this.#holds(when, context) || this.#awaitsTurn(pending, context))) continue
      this.#markStarted(pending, nowMs)
      inputs.push(step.do === 'halt' ? { kind: 'halt', atMs: nowMs, step: id } : this.#startFault(step, id, context))
    }
    return inputs
  }

  #startFault(planned: PlannedFault, id: string, context: PlanContext): FaultInput {
    const aimed = replaceReferences(planned, ({ step, field }) => this.#resolved.get(this.#qualifyId(step))?.[field])
    const input = toFaultInput(aimed, id, context, this.#seed ?? context.world.seed)
    this.#noteNodes(input)
    return input
  }

  #noteNodes({ id, params }: FaultInput): void {
    if (isFaultParams(params)) this.#resolved.set(id, params)
  }

  /** The ids of the faults that were cancelled before they started. */
  get cancelledIds(): readonly string[] {
    return this.#cancelledIds
  }

  /** Returns whether the fault with this id has yet to start. */
  isPending(id: string): boolean {
    return this.#pending.some(pending => pending.id === id)
  }

  /** Cancels a pending step, and those that wait for it or name its nodes. */
  #cancel(id: string): void {
    if (!this.isPending(id)) return
    this.#pending = this.#pending.filter(pending => pending.id !== id)
    this.#cancelledIds.push(id)
    for (const { step, id: other } of this.#pending)
      if (awaitedIds(step).some(awaited => this.#qualifyId(awaited) === id)) this.#cancel(other)
  }

  /** Records that an input was applied. If it came from a step of this plan, that step is no longer pending. */
  markApplied(input: Input): void {
    if (input.kind === 'cancel-fault') return this.#cancel(input.id)
    const id = input.kind === 'fault' ? input.id : input.kind === 'halt' ? input.step : undefined
    if (id === undefined || !this.#isOwn(id)) return
    const pending = this.#pending.find(other => other.id === id)
    if (pending !== undefined) this.#markStarted(pending, input.atMs)
    if (input.kind !== 'fault') return
    this.#ended.set(id, null)
    this.#noteNodes(input)
  }

  #markStarted(pending: PendingStep, startedMs: SimMs): void {
    this.#pending = this.#pending.filter(other => other !== pending)
    this.#started.push({ ...pending, startedMs })
  }

  /**
   * Returns whether a step has to wait for the fault of another with the same condition: until that fault has ended, or
   * has run for as long as the plan puts between the two. Steps that have piled up therefore start one at a time, and
   * overlap only if the plan says so.
   */
  #awaitsTurn({ step, dueMs }: PendingStep, { world: { nowMs, faults } }: PlanContext): boolean {
    return this.#started.some(
      other =>
        nowMs - other.startedMs < Math.abs(dueMs - other.dueMs) &&
        (other.startedMs === nowMs || faults.some(({ id }) => id === other.id)) &&
        haveSameCondition(step, other.step),
    )
  }

  /** Updates the times that conditions depend on, and schedules the next poll. */
  #updateConditions({ world, leader }: PlanContext): void {
    const { nowMs } = world
    if (leader === null) {
      this.#leaderSinceMs = null
      this.#leaderlessSinceMs ??= nowMs
    } else {
      this.#leaderlessSinceMs = null
      this.#leaderSinceMs ??= nowMs
    }
    for (const [id, endedMs] of this.#ended)
      if (endedMs === null && !world.faults.some(fault => fault.id === id)) this.#ended.set(id, nowMs)
    if (nowMs >= this.#pollAtMs)
      this.#pollAtMs = this.#fromMs + (Math.floor((nowMs - this.#fromMs) / POLL_INTERVAL_MS) + 1) * POLL_INTERVAL_MS
  }

  #isOwn(id: string): boolean {
    return this.#name === '' || id.startsWith(`${this.#name}.`)
  }

  #holds(when: PlanCondition, { world, holder, hasReached }: PlanContext): boolean {
    const hasElapsed = (fromMs: SimMs | null | undefined, ms: number): boolean =>
      fromMs !== null && fromMs !== undefined && world.nowMs - fromMs >= ms
    switch (when.kind) {
      case 'leader':
        return hasElapsed(this.#leaderSinceMs, when.forMs)
      case 'no-leader':
        return hasElapsed(this.#leaderlessSinceMs, when.forMs)
      case 'holder-at-work':
        return holder?.isInCriticalSection === true
      case 'lease-checked':
        return holder?.hasCheckedLease === true
      case 'after':
        return hasElapsed(this.#ended.get(this.#qualifyId(when.fault)), when.ms)
      case 'reached':
        return hasReached?.(when.milestone) === true
      case 'violation':
        return when.invariant === null
          ? Object.values(world.violations).some(keys => keys.length > 0)
          : (world.violations[when.invariant] ?? []).length > 0
    }
  }
}
