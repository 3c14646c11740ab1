import { cueAt, cuePositionsFrom } from '#shared/lesson/plans/cues.ts'
import { texts as all } from '#text/instructor-view'
import { Button } from '../../../components/index.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import type { NavAction } from '../lesson/navigation.ts'
import {
  hasSecretRoles,
  isProjecting,
  projectionSource,
  toggleProjection,
  withProjectorRestored,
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
