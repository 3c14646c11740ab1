// The projector's picture of a cluster in the instructor's own tab, with the controls that name no student.

import { useEffect } from 'preact/hooks'
import { faultTitle } from '#shared/describe/faults.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts } from '#text/instructor-view'
import { Button } from '../../../components/index.ts'
import { KEY_MAP, useKeyActions } from '../../../keys/bindings.ts'
import { enterFullScreen, leaveFullScreen } from '../../../navigation/full-screen.ts'
import { ClusterScreen } from '../../projector/cluster.tsx'
import { HealAllButton, quickFaultsFor } from '../faults/fault-bar.tsx'
import { startFault } from '../faults/fault-commands.ts'
import { projectedCluster, toggleProjection } from '../state/projection.ts'
import { requireRound, selectedCluster, selectionKeys, subscribeToClusters } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { NextEventButton, pauseAction, SpeedMenu, stepToNextEvent } from './time-controls.tsx'
import '../lesson/one-screen.css'

/** Shows the quick faults, Heal all, and Speed or Next event. Binds the keys that step and that choose a cluster. */
export function ClusterControls({ session, lobby }: SessionProps) {
  subscribeToClusters(session)
  useKeyActions({
    ...selectionKeys(session, index => (requireRound(session).selected.value = index)),
    ...(lobby.paused && { step: () => stepToNextEvent(session) }),
  })
  const cluster = selectedCluster(session)
  if (cluster === null) return null
  return (
    <>
      <div class="one-screen-faults" role="group" aria-label={texts.faults.head}>
        {quickFaultsFor(session, cluster).map(({ request, description }) => (
          <Button
            key={request.type}
            kind="quiet"
            title={description}
            onClick={() => void startFault(session, cluster, request)}
          >
            {faultTitle(request.type)}
          </Button>
        ))}
        <HealAllButton session={session} cluster={cluster} kind="quiet" />
      </div>
      <NextEventButton session={session} lobby={lobby} kind="quiet" />
      {!lobby.paused && lobby.phase === 'round' && <SpeedMenu session={session} lobby={lobby} />}
    </>
  )
}

/**
 * Fills the tab with the projected cluster, for a page without a class. The page renders it in place of its own
 * contents while `projection.state` is `here`.
 */
export function ProjectedHere(props: SessionProps) {
  const pause = pauseAction(props)
  useKeyActions({
    next: pause.run,
    oneScreen: toggleProjection,
    project: toggleProjection,
    fullScreen: enterFullScreen,
  })
  useEffect(() => leaveFullScreen, [])
  return (
    <div class="one-screen" data-theme="light">
      <div>
        <ClusterScreen cluster={projectedCluster} />
      </div>
      <footer>
        <Button kind="quiet" onClick={toggleProjection}>
          <kbd>{KEY_MAP.oneScreen[0]}</kbd> {texts.projection.leave}
        </Button>
        <span />
        <ClusterControls {...props} />
        <Button kind="quiet" onClick={pause.run}>
          <kbd>{frameTexts.space}</kbd> {pause.label}
        </Button>
      </footer>
    </div>
  )
}
