import { signal } from '@preact/signals'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { comingOf, moved, notBegun, restOf, stillToCome, withAdded, without } from '../../../model/faults/plan-edit.ts'
import type { Coming } from '../../../model/faults/plan-edit.ts'
import type { PlannedFault } from '#shared/sim/model/plan.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import { texts } from '../../../texts/host.ts'
import { everywhere } from './fault-commands.ts'
import type { Session } from '../state/session.ts'

/**
 * Edits to the fault plan of the running round. They appear immediately and are sent to the server after a debounce.
 */

/** Edits within this wall-clock interval are sent as one change. */
const restMs = 450
const UNDO_DEPTH_MAX = 20

interface Draft {
  cluster: number
  coming: readonly Coming[]
  /** Round time of the change. */
  atMs: number
  /** The server's plans when the draft was made or acknowledged. A settled draft is ignored once they change. */
  over: readonly ActivePlan[]
  /** Whether the draft is unsent or unacknowledged. Updates caused by earlier edits do not replace a pending draft. */
  onItsWay: boolean
}
const draft = signal<Draft | null>(null)
/** The upcoming steps before each edit. */
const before = signal<readonly { cluster: number; coming: readonly Coming[]; atMs: number }[]>([])
/** Index of the selected step among the upcoming steps. */
export const chosenStep = signal<number | null>(null)
let sending: ReturnType<typeof setTimeout> | undefined

const nowOf = (cluster: ClusterSeen): number => cluster.clock.at(performance.now())

/** Returns the steps that have not yet started in a cluster, including pending edits. */
export function comingIn(cluster: ClusterSeen, endMs: number): readonly Coming[] {
  const own = draft.value
  const nowMs = nowOf(cluster)
  return own !== null && own.cluster === cluster.cluster && (own.onItsWay || own.over === cluster.plans)
    ? stillToCome(own.coming, cluster.above.faults, nowMs, own.atMs)
    : comingOf(cluster.plans, cluster.above.faults, nowMs, endMs)
}

export const canUndo = (cluster: ClusterSeen): boolean => before.value.some(one => one.cluster === cluster.cluster)
export const forgetUndo = (): void => {
  before.value = []
}

function change(session: Session, lobby: LobbyView, cluster: ClusterSeen, next: readonly Coming[]): void {
  const own: Draft = {
    cluster: cluster.cluster,
    coming: next,
    atMs: nowOf(cluster),
    over: cluster.plans,
    onItsWay: true,
  }
  draft.value = own
  clearTimeout(sending)
  sending = setTimeout(() => {
    const plan = restOf(
      texts.plans.savedTitle(lobby.title, lobby.round, cluster.name),
      notBegun(next, cluster.above.faults, own.atMs),
      cluster.above.faults,
      nowOf(cluster),
    )
    void session
      .command({ kind: 'run-plan', cluster: everywhere.value ? null : cluster.cluster, plan, replace: true })
      .then(done => {
        if (draft.value === own) draft.value = done ? { ...own, over: cluster.plans, onItsWay: false } : null
      })
  }, restMs)
}

function edit(session: Session, lobby: LobbyView, cluster: ClusterSeen, next: readonly Coming[]): void {
  before.value = [
    ...before.value,
    { cluster: cluster.cluster, coming: comingIn(cluster, lobby.durationMs), atMs: nowOf(cluster) },
  ].slice(-UNDO_DEPTH_MAX)
  change(session, lobby, cluster, next)
}

/** Shifts an upcoming step by `deltaMs` and returns its new index. */
export function moveStep(
  session: Session,
  lobby: LobbyView,
  cluster: ClusterSeen,
  place: number,
  byMs: number,
): number {
  const coming = comingIn(cluster, lobby.durationMs)
  const key = coming[place]?.key ?? ''
  const next = moved(coming, key, byMs, nowOf(cluster), lobby.durationMs)
  edit(session, lobby, cluster, next)
  return Math.max(
    0,
    next.findIndex(one => one.key === key),
  )
}

export function removeStep(session: Session, lobby: LobbyView, cluster: ClusterSeen, place: number): void {
  const coming = comingIn(cluster, lobby.durationMs)
  const key = coming[place]?.key
  if (key !== undefined) edit(session, lobby, cluster, without(coming, key))
  chosenStep.value = null
}

/** Adds a fault to the plan, to start after `delayMs`. */
export function planFault(
  session: Session,
  lobby: LobbyView,
  cluster: ClusterSeen,
  fault: PlannedFault,
  inMs: number,
): void {
  edit(session, lobby, cluster, withAdded(comingIn(cluster, lobby.durationMs), fault, nowOf(cluster) + inMs))
}

/** Reverts the last edit of this cluster's plan. Steps that have started since are not affected. */
export function undoPlan(session: Session, lobby: LobbyView, cluster: ClusterSeen): void {
  const last = before.value.findLast(one => one.cluster === cluster.cluster)
  if (last === undefined) return
  before.value = before.value.filter(one => one !== last)
  chosenStep.value = null
  change(session, lobby, cluster, stillToCome(last.coming, cluster.above.faults, nowOf(cluster), last.atMs))
}
