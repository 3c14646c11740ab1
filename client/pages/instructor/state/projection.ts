// Puts the selected cluster of a session on the projector. A tab projects one cluster at a time. Everything is
// forwarded as it arrives from the server, because a hidden tab has no reliable timer and hardly renders.

import { computed, signal } from '@preact/signals'
import { useLayoutEffect } from 'preact/hooks'
import { SERVICE_INTERVAL_MS } from '#shared/analysis/class-service.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { guardedEffect } from '../../../boot/report-errors.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { newsOf, projectedFactsOf, safetyStatusOf } from '../../../model/cluster/projected-cluster.ts'
import type { ClusterCaption, ProjectedCluster } from '../../../model/cluster/projected-cluster.ts'
import { Projection } from '../../../model/replay/projection.ts'
import { classTimeMs } from '../../../room/class-time.ts'
import { selectedCluster } from './session.ts'
import type { InstructorSession, SessionProps } from './session.ts'

export interface ProjectionSource {
  /** Null while one run gives way to the next. The projector then keeps its picture. */
  session: InstructorSession | null
  caption: ClusterCaption
  /** Called if no projector view answers, so that this tab shows the picture. */
  onUnanswered: () => void
}

export const projection = new Projection()
export const isProjecting = computed(() => projection.state.value !== 'off')
/** What this tab offers to project, if anything. */
export const projectionSource = signal<ProjectionSource | null>(null)
/** What this tab has sent to the projector view, for its own picture of it. */
export const projectedCluster = signal<ProjectedCluster | null>(null)

/** Whether the source is a class round with secret roles, which the cluster's true state would give away. */
export const hasSecretRoles = computed(() => {
  const source = projectionSource.value
  return source?.caption.isClassRound === true && source.session?.round.value?.mission.setup.secretRoles !== undefined
})

/**
 * Offers Show on projector above the stage of `source.session`. A projection follows a change of the session or the
 * caption, and ends when the calling component unmounts.
 */
export function useProjectionSource(source: ProjectionSource): void {
  useLayoutEffect(() => void (projectionSource.value = source), [source.session, JSON.stringify(source.caption)])
  useLayoutEffect(() => {
    const stopForwarding = forwardSelectedCluster()
    const stop = (): void => projection.stop()
    addEventListener('pagehide', stop)
    return () => {
      removeEventListener('pagehide', stop)
      stop()
      stopForwarding()
      projectedCluster.value = null
      projectionSource.value = null
    }
  }, [])
}

/** Puts the source's cluster on the projector, or takes it off. */
export function toggleProjection(): void {
  const source = projectionSource.value
  if (isProjecting.value) projection.stop()
  else if (source?.session && selectedCluster(source.session) && !hasSecretRoles.value)
    projection.start(source.onUnanswered)
}

/** Publishes each change of the selected cluster while this tab projects, until the returned function is called. */
function forwardSelectedCluster(): () => void {
  let sent: { cluster: ObservedCluster; nextFact: FactNo; judgedAtMs: number } | null = null
  return guardedEffect(() => {
    if (!isProjecting.value) {
      sent = null
      projectedCluster.value = null
      return
    }
    const { session, caption } = projectionSource.value ?? {}
    const view = session?.classView.value
    const cluster = session && selectedCluster(session)
    if (!view || !cluster || !caption || hasSecretRoles.value) return
    void cluster.revision.value
    const wallMs = classTimeMs()
    const nowMs = cluster.clock.at(wallMs)
    const previous = sent?.cluster === cluster ? projectedCluster.peek() : null
    if (sent === null || previous === null) sent = { cluster, nextFact: 0, judgedAtMs: wallMs }
    // A status that changed at once would mark the press that has just been made.
    const isHeld = caption.isClassRound && view.speed > 0 && wallMs < sent.judgedAtMs + SERVICE_INTERVAL_MS
    if (!isHeld) sent.judgedAtMs = wallMs
    const added = projectedFactsOf(cluster, sent.nextFact)
    sent.nextFact = cluster.factCount
    const { nodes, clockOffsetsMs, badges } = cluster
    const setup = previous?.setup ?? { missionId: view.mission.id, nodes, clockOffsetsMs }
    const facts = previous?.facts ?? []
    facts.push(...added)
    const safety = isHeld && previous !== null ? previous.state.safety : safetyStatusOf(cluster, nowMs, caption)
    const state = { caption, nowMs, speed: view.speed, badges, safety, ...newsOf(cluster, view.speed, caption) }
    const projected = { setup, facts, state }
    projectedCluster.value = projected
    projection.publishCluster(projected, added)
  })
}

/** Returns whether the round runs without planned faults. */
export const hasOnlyOwnFaults = (session: InstructorSession): boolean =>
  session.classView.value?.clusters.every(({ plans }) => plans.every(({ steps }) => steps.length === 0)) ?? false

/** Returns whether the instructor directs the round, from any page. Questions then wait under Ask. */
export const isDirecting = ({ session, lobby }: SessionProps): boolean =>
  isProjecting.value || !lobby.projectorHidesFaults || hasOnlyOwnFaults(session)

interface LabelledAction {
  label: string
  run: () => void
}

/** Makes an action also end any blanking, so that the class sees its effect. */
export const withProjectorRestored = (
  { session, lobby }: SessionProps,
  { label, run }: LabelledAction,
): LabelledAction => ({
  label,
  run() {
    run()
    if (lobby.isProjectorBlank === true) void session.command({ kind: 'blank', on: false })
  },
})
