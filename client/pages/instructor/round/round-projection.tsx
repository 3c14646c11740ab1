import { useLayoutEffect, useRef } from 'preact/hooks'
import { formatParameters } from '#shared/describe/parameters.ts'
import { texts } from '#text/instructor-view'
import { guardedEffect } from '../../../boot/report-errors.ts'
import { useKeyActions } from '../../../keys/bindings.ts'
import { isOneScreenMode, toggleOneScreenMode } from '../frame/frame.tsx'
import { hasSecretRoles, isProjecting, useProjectionSource } from '../state/projection.ts'
import { sparesProcessor } from '../state/session.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { projectAction } from './project-button.tsx'

/** Offers a class's round for projection while it is mounted, in the instructor view and in one-screen mode. */
export function RoundProjection({ session, lobby }: SessionProps) {
  const mission = session.round.value?.mission
  const values = mission ? formatParameters(lobby.chosen, mission) : ''
  useProjectionSource({
    session,
    caption: {
      classCode: session.code,
      isClassRound: true,
      sparesProcessor: sparesProcessor(lobby),
      ...(values !== '' && { title: texts.projection.parameters({ values }) }),
    },
    onUnanswered() {
      if (!isOneScreenMode.value) toggleOneScreenMode()
    },
  })
  const { run } = projectAction({ session, lobby })
  useKeyActions({ project: hasSecretRoles.value ? () => session.showNotice(texts.projection.secretRoles) : run })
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
