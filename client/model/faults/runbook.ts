// The runbook of a round: the instructor's cues, and the steps of the mission's plan that name them. A cue comes up
// when the cluster's facts show that its step's fault has started or ended, and never by the clock.

import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { stepId } from '#shared/chaos/plan-runner.ts'
import { faultLabel } from '#shared/describe/faults.ts'
import type { MissionStep, PlannedFault } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Cue, Lesson } from '#shared/sim/model/view/screen.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { ObservedFault } from '../cluster/observed-faults.ts'

export interface Runbook {
  cues: Lesson['cues']
  /** The mission's plan for all laps of the round, whether it is played or not. */
  steps: readonly MissionStep[]
}

/** What a cluster has played so far. */
export interface PlayedFaults {
  plans: readonly ActivePlan[]
  faults: readonly Pick<ObservedFault, 'id' | 'type' | 'startedMs' | 'endedMs'>[]
  /** The ids of the faults that started while nobody led. */
  leaderlessFaults: ReadonlySet<string>
}

/** A cue that has come up. It stops being true if its fault ends, or a new fault undoes the recovery. */
interface ReachedCue {
  cue: Cue
  atMs: SimMs
  isTrue: boolean
}

/** Returns the steps that start a fault, each with its id and its cues. */
const cuedSteps = ({ cues, steps }: Runbook) =>
  steps.flatMap((step, index) =>
    step.do === 'fault' && step.cues !== undefined
      ? [{ step, id: stepId(step, index), start: cues[step.cues.start ?? ''], end: cues[step.cues.end ?? ''] }]
      : [],
  )

/** Returns the mission's own plan if it runs. It is the only one without a name. */
const ownPlanOf = ({ plans }: PlayedFaults): ActivePlan | undefined => plans.find(({ name }) => name === '')

const faultOfStep = ({ faults }: PlayedFaults, id: string) => faults.find(fault => fault.id === id)

/** Without a leader, such a step hits a substitute, of which its cues are not true. */
const selectsByLeader = ({ params }: PlannedFault): boolean =>
  Object.values(params)
    .flat()
    .some(selector => typeof selector === 'string' && /leader|other/.test(selector))

/** Returns the cues that have come up in a cluster, the earliest first. */
export function reachedCues(runbook: Runbook, played: PlayedFaults): ReachedCue[] {
  const reached: ReachedCue[] = []
  for (const { step, id, start, end } of cuedSteps(runbook)) {
    const fault = faultOfStep(played, id)
    if (fault === undefined || (selectsByLeader(step) && played.leaderlessFaults.has(fault.id))) continue
    const { type, startedMs, endedMs } = fault
    const isBack = played.faults.some(next => next.type === type && next.startedMs > startedMs && next.endedMs === null)
    if (start) reached.push({ cue: start, atMs: startedMs, isTrue: endedMs === null })
    if (end && endedMs !== null) reached.push({ cue: end, atMs: endedMs, isTrue: !isBack })
  }
  const { opening } = runbook.cues
  if (opening && (runbook.steps.length === 0 || ownPlanOf(played) !== undefined))
    reached.unshift({ cue: opening, atMs: 0, isTrue: reached.length === 0 })
  return reached.toSorted((a, b) => a.atMs - b.atMs)
}

/** Returns the latest cue that is true of a cluster, and when it came up. */
export const currentCue = (runbook: Runbook, played: PlayedFaults): ReachedCue | undefined =>
  reachedCues(runbook, played).findLast(({ isTrue }) => isTrue)

/**
 * Returns when a cue with this question first came up. That is Infinity while a running plan may yet bring one up,
 * and null if none will.
 */
export function questionTimeMs(runbook: Runbook, played: PlayedFaults, question: string): SimMs | null {
  const reached = reachedCues(runbook, played).find(({ cue }) => cue.question === question)
  if (reached !== undefined) return reached.atMs
  const plan = ownPlanOf(played)
  if (plan === undefined) return null
  const isToCome = cuedSteps(runbook).some(
    ({ id, start, end }) =>
      [start?.question, end?.question].includes(question) &&
      plan.cancelledIds?.includes(id) !== true &&
      (faultOfStep(played, id)?.endedMs ?? null) === null,
  )
  return isToCome ? Infinity : null
}

/** A cue and its earliest time, which is Infinity if the plan does not fix one. */
interface PlannedCue {
  cue: Cue
  atMs: SimMs
}

/**
 * Returns the cues that a round of this length may bring up, each once, for reading before the round. A fault without a
 * cue appears by its name, unless it is the adversary, which runs throughout.
 */
export function plannedCues(runbook: Runbook, endMs: SimMs): PlannedCue[] {
  const { opening } = runbook.cues
  const planned: PlannedCue[] = opening ? [{ cue: opening, atMs: 0 }] : []
  for (const { step, start, end } of cuedSteps(runbook)) {
    const { atMs, durationMs } = step
    if (start && atMs < endMs) planned.push({ cue: start, atMs })
    if (end && atMs + (durationMs ?? 0) < endMs) planned.push({ cue: end, atMs: atMs + (durationMs ?? Infinity) })
  }
  for (const [index, step] of runbook.steps.entries()) {
    if (step.do !== 'fault' || isPlannedAdversary({ id: stepId(step, index), type: step.type })) continue
    if (step.cues?.start === undefined && step.atMs < endMs)
      planned.push({ cue: { text: faultLabel(step) }, atMs: step.atMs })
  }
  return planned
    .toSorted((a, b) => a.atMs - b.atMs)
    .filter(({ cue }, index, all) => all.findIndex(first => first.cue === cue) === index)
}
