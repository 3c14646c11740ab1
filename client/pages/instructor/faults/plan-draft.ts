// Edits to the fault plan of the running round. They appear immediately and are sent to the server after a debounce.

import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import {
  pendingSteps,
  withStepMoved,
  dropStartedSteps,
  pendingStepsToPlan,
  dropStartedOrPastSteps,
  addStep,
  withoutStep,
} from '../../../model/faults/plan-edit.ts'
import type { PendingStep } from '../../../model/faults/plan-edit.ts'
import type { PlanCondition, PlannedFault } from '#shared/sim/model/plan.ts'
import { texts } from '#text/instructor'
import { targetOf } from './fault-commands.ts'
import type { ClusterProps, InstructorSession } from '../state/session.ts'
import type { PlanDraft } from '../state/round.ts'
import { requireRound } from '../state/session.ts'
import { classTimeMs } from '../../../room/class-time.ts'

/** Edits within this wall-clock interval are sent as one change. */
const DEBOUNCE_MS = 450
const UNDO_DEPTH_MAX = 20

const nowOf = (cluster: ObservedCluster): number => cluster.clock.at(classTimeMs())

/** Returns the steps that have not yet started in a cluster, including pending edits. */
export function upcomingSteps({ session, lobby, cluster }: ClusterProps): readonly PendingStep[] {
  const ownDraft = requireRound(session).planDraft.value
  const nowMs = nowOf(cluster)
  return ownDraft !== null &&
    ownDraft.cluster === cluster.cluster &&
    (ownDraft.isPending || ownDraft.basePlans === cluster.plans)
    ? dropStartedOrPastSteps(ownDraft.upcoming, cluster.observer.faults, nowMs, ownDraft.atMs)
    : pendingSteps(cluster.plans, cluster.observer.faults, nowMs, lobby.durationMs)
}

export const canUndo = (session: InstructorSession, cluster: ObservedCluster): boolean =>
  requireRound(session).undoStack.value.some(entry => entry.cluster === cluster.cluster)

function applyDraft({ session, lobby, cluster }: ClusterProps, next: readonly PendingStep[]): void {
  const ownDraft: PlanDraft = {
    cluster: cluster.cluster,
    upcoming: next,
    atMs: nowOf(cluster),
    basePlans: cluster.plans,
    isPending: true,
  }
  const draft = requireRound(session).planDraft
  draft.value = ownDraft
  setTimeout(() => {
    // A later edit or the next round has replaced the draft.
    if (session.round.value?.planDraft.value !== ownDraft) return
    const plan = pendingStepsToPlan(
      texts.plans.savedTitle({ title: lobby.title, round: lobby.roundNumber, cluster: cluster.name }),
      dropStartedSteps(next, cluster.observer.faults, ownDraft.atMs),
      cluster.observer.faults,
      nowOf(cluster),
    )
    void session.command({ kind: 'run-plan', cluster: targetOf(cluster), plan }).then(accepted => {
      if (draft.value === ownDraft)
        draft.value = accepted ? { ...ownDraft, basePlans: cluster.plans, isPending: false } : null
    })
  }, DEBOUNCE_MS)
}

function applyWithUndo(target: ClusterProps, next: readonly PendingStep[]): void {
  const { session, cluster } = target
  const { undoStack } = requireRound(session)
  undoStack.value = [
    ...undoStack.value,
    { cluster: cluster.cluster, upcoming: upcomingSteps(target), atMs: nowOf(cluster) },
  ].slice(-UNDO_DEPTH_MAX)
  applyDraft(target, next)
}

/** Shifts an upcoming step by `deltaMs` and returns its new index. */
export function moveStep(target: ClusterProps, stepIndex: number, deltaMs: number): number {
  const upcoming = upcomingSteps(target)
  const key = upcoming[stepIndex]?.key ?? ''
  const next = withStepMoved(upcoming, key, deltaMs, nowOf(target.cluster), target.lobby.durationMs)
  applyWithUndo(target, next)
  return Math.max(
    0,
    next.findIndex(entry => entry.key === key),
  )
}

export function removeStep(target: ClusterProps, stepIndex: number): void {
  const upcoming = upcomingSteps(target)
  const key = upcoming[stepIndex]?.key
  if (key !== undefined) applyWithUndo(target, withoutStep(upcoming, key))
  requireRound(target.session).selectedStep.value = null
}

/** Adds a fault to the plan, to start after `delayMs`. */
export function scheduleFault(target: ClusterProps, fault: PlannedFault, delayMs: number): void {
  applyWithUndo(target, addStep(upcomingSteps(target), fault, nowOf(target.cluster) + delayMs))
}

/** Reverts the last edit of this cluster's plan. Steps that have started since are not affected. */
export function undoPlanEdit(target: ClusterProps): void {
  const { session, cluster } = target
  const { undoStack, selectedStep } = requireRound(session)
  const last = undoStack.value.findLast(entry => entry.cluster === cluster.cluster)
  if (last === undefined) return
  undoStack.value = undoStack.value.filter(entry => entry !== last)
  selectedStep.value = null
  applyDraft(target, dropStartedOrPastSteps(last.upcoming, cluster.observer.faults, nowOf(cluster), last.atMs))
}

/** Describes the condition that a planned step waits for. */
export function describeCondition(when: PlanCondition): string {
  const { waits } = texts.plans
  switch (when.kind) {
    case 'leader':
      return waits.leader({ ms: when.forMs })
    case 'no-leader':
      return waits.noLeader({ ms: when.forMs })
    case 'holder-at-work':
    case 'lease-checked':
      return waits.holderAtWork
    case 'after':
      return waits.after({ ms: when.ms, fault: when.fault })
    case 'reached':
      return waits.reached({ milestone: when.milestone })
    case 'violation':
      return waits.violation({ invariant: when.invariant })
  }
}
