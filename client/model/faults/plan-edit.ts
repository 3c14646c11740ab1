// Edits the steps that are still pending in a cluster's fault plans. The result is a single plan that replaces the
// running ones and contains no past steps.

import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { FaultSeen } from '../cluster/fault-effects.ts'
import { toCome } from './plan-script.ts'
import type { StepToCome } from './plan-script.ts'

/** A pending step. `atMs` is relative to the start of the round, and `key` is stable until the plans change. */
export interface Coming {
  key: string
  step: PlanStep
  /** The step's id within its plan. Replacement plans preserve it. */
  id: string
  atMs: SimMs
  /** The name of its plan. Conditions refer to steps of the same plan. */
  plan: string
}

/** How far an arrow key moves a step. */
const MOVE_MS = 1_000
/** How far an arrow key moves a step while Shift is held. */
export const MOVE_FAR_MS = 10_000

const keyOf = ({ plan, id, atMs }: StepToCome): string => `${plan.name} ${plan.fromMs} ${id} ${atMs}`

/** Returns the pending steps in time order. */
export const comingOf = (
  begun: readonly ActivePlan[],
  faults: readonly FaultSeen[],
  nowMs: SimMs,
  endMs: SimMs,
): Coming[] =>
  toCome(begun, faults, nowMs, endMs).map(one => ({
    key: keyOf(one),
    step: one.step,
    id: one.id,
    atMs: one.atMs,
    plan: one.plan.name,
  }))

const nameIn = (plan: string, id: string): string => (plan === '' ? id : `${plan}.${id}`)

/** Drops steps that have started since `sinceMs`, in their own plan or in a replacement. */
export const notBegun = (coming: readonly Coming[], faults: readonly FaultSeen[], sinceMs: SimMs): Coming[] =>
  coming.filter(
    ({ step, id }) =>
      step.do === 'halt' ||
      !faults.some(fault => fault.startedMs >= sinceMs && (fault.id === id || `${fault.id}`.endsWith(`.${id}`))),
  )

/** Drops steps that have started or whose time has passed. A step with a condition remains past its time. */
export const stillToCome = (
  coming: readonly Coming[],
  faults: readonly FaultSeen[],
  nowMs: SimMs,
  sinceMs: SimMs,
): Coming[] => notBegun(coming, faults, sinceMs).filter(({ step, atMs }) => atMs > nowMs || step.when !== undefined)

/** Moves one step by `byMs`, to no earlier than now and no later than the round's last second. */
export const moved = (coming: readonly Coming[], key: string, byMs: number, nowMs: SimMs, endMs: SimMs): Coming[] =>
  coming
    .map(one =>
      one.key === key ? { ...one, atMs: Math.max(Math.ceil(nowMs), Math.min(endMs - MOVE_MS, one.atMs + byMs)) } : one,
    )
    .toSorted((a, b) => a.atMs - b.atMs)

export const without = (coming: readonly Coming[], key: string): Coming[] => coming.filter(one => one.key !== key)

export const withAdded = (coming: readonly Coming[], step: PlannedFault, atMs: SimMs): Coming[] =>
  [
    ...coming,
    { key: `added ${coming.length} ${atMs}`, step, id: 'added', atMs: Math.ceil(atMs), plan: 'added' },
  ].toSorted((a, b) => a.atMs - b.atMs)

/** Returns `id`, with a numeric suffix if it is taken. */
function unlike(taken: readonly string[], id: string): string {
  for (let more = 2, own = id; ; own = `${id}-${more++}`) if (!taken.includes(own)) return own
}

/**
 * Builds a plan that starts at `fromMs`. Steps retain their ids unless these collide. An `after` condition is preserved
 * if its target is also pending. If the target has already started, the new plan cannot refer to it, so the condition
 * becomes a fixed time based on the target's known end.
 */
export function restOf(
  title: string,
  coming: readonly Coming[],
  faults: readonly FaultSeen[],
  fromMs: SimMs,
): FaultPlan {
  const halts = coming.flatMap(({ step }, place) => (step.do === 'halt' ? [stepId(step, place)] : []))
  const named: { old: string; id: string }[] = []
  for (const { id, plan } of coming)
    named.push({ old: nameIn(plan, id), id: unlike([...halts, ...named.map(one => one.id)], id) })
  const steps = coming.map(({ step, atMs, plan }, at): PlanStep => {
    const inMs = Math.max(0, atMs - fromMs)
    const { when, ...bare } = step
    const plain = bare.do === 'halt' ? bare : { ...bare, id: named[at]?.id ?? '' }
    if (when?.kind !== 'after') return { ...plain, atMs: inMs, ...(when === undefined ? {} : { when }) }
    const other = nameIn(plan, when.fault)
    const comes = named.find(one => one.old === other)
    if (comes !== undefined) return { ...plain, atMs: inMs, when: { ...when, fault: comes.id } }
    const began = faults.findLast(fault => fault.id === other)
    const overMs = began?.endedMs ?? began?.endsAtMs ?? null
    return { ...plain, atMs: overMs === null ? inMs : Math.max(inMs, Math.ceil(overMs + when.ms - fromMs)) }
  })
  return { format: PLAN_FORMAT, title, scenario: null, seed: null, steps }
}
