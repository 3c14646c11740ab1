import { useLayoutEffect, useRef } from 'preact/hooks'
import { cueAt, cuePositionsFrom } from '#shared/lesson/plans/cues.ts'
import { texts as all } from '#text/instructor-view'
import { Button } from '../../../components/index.ts'
import { guardedEffect } from '../../../boot/report-errors.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import { isOneScreenMode, toggleOneScreenMode } from '../frame/frame.tsx'
import { withProjectorRestored } from '../lesson/navigation.ts'
import type { NavAction } from '../lesson/navigation.ts'
import {
  hasSecretRoles,
  isProjecting,
  projectionSource,
  toggleProjection,
  useProjectionSource,
} from '../state/projection.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'

const texts = all.projection

/** Returns the action that puts the selected cluster on the projector, and then ends any blanking, or takes it off. */
export const projectAction = (props: SessionProps): NavAction =>
  isProjecting.value
    ? { label: texts.stop, run: toggleProjection }
    : withProjectorRestored(props, { label: texts.start, run: toggleProjection })

/** Show on projector. It renders nothing unless the session is the source of `useProjectionSource`. */
export function ProjectButton({ session, lobby }: SessionProps) {
  const source = projectionSource.value
  const { label, run } = projectAction({ session, lobby })
  const isOffered = source?.session === session
  useKeyActions(isOffered && !source.caption.isClassRound ? { project: run } : {})
  if (!isOffered) return null
  const hints = [texts.hint, skipsScreens(session) && texts.skipsScreens].filter(Boolean)
  return (
    <Button
      kind={isProjecting.value ? 'light' : 'plain'}
      disabledReason={hasSecretRoles.value ? texts.secretRoles : null}
      {...(source.caption.isClassRound && { title: hints.join(' ') })}
      onClick={run}
    >
      {label}
    </Button>
  )
}

/** Returns whether the lesson still has Compare screens ahead, whose answer a projected cluster gives away. */
function skipsScreens(session: InstructorSession): boolean {
  const running = session.runningPlan.value
  return (
    running !== null &&
    cuePositionsFrom(running, running.at, 1).some(position => cueAt(running.plan, position)?.kind === 'screens')
  )
}

/** Offers a class's round for projection while it is mounted, in the instructor view and in one-screen mode. */
export function RoundProjection({ session, lobby }: SessionProps) {
  useProjectionSource({
    session,
    caption: { classCode: session.code, isClassRound: true },
    onUnanswered() {
      if (!isOneScreenMode.value) toggleOneScreenMode()
    },
  })
  const { run } = projectAction({ session, lobby })
  useKeyActions({ project: hasSecretRoles.value ? () => session.showNotice(texts.secretRoles) : run })
  useRoundMark(session)
  return null
}

/** Tells the server whether a cluster is projected. The mark is renewed if another page has removed it. */
function useRoundMark(session: InstructorSession): void {
  const last = useRef({ isOn: false, isMarked: false })
  useLayoutEffect(
    () =>
      guardedEffect(() => {
        const isOn = isProjecting.value
        const isMarked = session.link.lobby.value?.projectorHidesFaults === false
        const needsCommand = isOn !== last.current.isOn || (isOn && last.current.isMarked && !isMarked)
        last.current = { isOn, isMarked }
        if (needsCommand) void session.command({ kind: 'projector-faults', hidden: !isOn })
      }),
    [],
  )
}
