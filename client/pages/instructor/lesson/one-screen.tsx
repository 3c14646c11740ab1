import { Button } from '../../../components/index.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as directTexts } from '#text/lesson-controls'
import { texts } from '#text/lesson-plans'
import { LiveProjectorView } from '../between-rounds/preview.tsx'
import { KEY_MAP, useKeyActions } from '../../../keys/bindings.ts'
import { enterFullScreen } from '../../../navigation/full-screen.ts'
import { toggleOneScreenMode } from '../frame/frame.tsx'
import { useNextKeys } from '../frame/next-button.tsx'
import { projectAction } from '../round/project-button.tsx'
import { ClusterControls } from '../round/projected-here.tsx'
import { hasSecretRoles, isProjecting, projectionSource } from '../state/projection.ts'
import { useRoundPrompt } from '../round/prompt.tsx'
import { extendRound, pauseAction } from '../round/time-controls.tsx'
import type { SessionProps } from '../state/session.ts'
import { useConceptCardQuestion } from './card-question.ts'
import { useNavigation } from './navigation.ts'
import type { NavAction } from './navigation.ts'
import { formatStepTimeLeft } from './strip.tsx'
import './one-screen.css'

/**
 * Shows the projector view, which has no student names, above a row of controls. For an instructor whose only screen is
 * the projector. Escape does not leave it, because clickers send that key.
 */
export function OneScreenView({ session, lobby }: SessionProps) {
  const running = session.runningPlan.value
  const Buttons = lobby.phase === 'round' ? RoundButtons : BetweenRoundsButtons
  useKeyActions({ fullScreen: enterFullScreen })
  return (
    <div class="one-screen" data-theme="light">
      <div>
        <LiveProjectorView session={session} />
      </div>
      <footer>
        <Button kind="quiet" onClick={toggleOneScreenMode}>
          <kbd>W</kbd> {texts.presenter.notesAgain}
        </Button>
        <span>{running !== null && formatStepTimeLeft(session, running)}</span>
        <Buttons session={session} lobby={lobby} />
      </footer>
    </div>
  )
}

function RoundButtons(props: SessionProps) {
  const { prompt, action, otherAction, clickerAction, skipVote } = useRoundPrompt(props)
  useKeyActions({ extend: () => extendRound(props.session) })
  const project = projectAction(props)
  return (
    <>
      {isProjecting.value && <ClusterControls {...props} />}
      {!hasSecretRoles.value && (
        <Button kind="quiet" onClick={project.run}>
          <kbd>{KEY_MAP.project[0]}</kbd> {project.label}
        </Button>
      )}
      {prompt?.kind === 'ask' && otherAction && (
        <Button kind="quiet" onClick={otherAction.run}>
          {otherAction.label}
        </Button>
      )}
      <StepButtons next={action} skip={skipVote ?? null} clickerAction={clickerAction} />
    </>
  )
}

function BetweenRoundsButtons(props: SessionProps) {
  const { next, skipStep } = useNavigation(props)
  const startPoll = useConceptCardQuestion(props)
  // Between rounds, only a cluster of bots is projected.
  const session = isProjecting.value && props.session.question.value === null ? projectionSource.value?.session : null
  const lobby = session?.link.lobby.value
  if (session && lobby?.phase === 'round')
    return (
      <>
        <ClusterControls session={session} lobby={lobby} />
        <StepButtons next={pauseAction({ session, lobby })} skip={next} clickerAction={next} />
      </>
    )
  return (
    <>
      {startPoll !== null && (
        <Button kind="quiet" onClick={startPoll}>
          <kbd>A</kbd> {directTexts.poll.this}
        </Button>
      )}
      <StepButtons next={next} skip={skipStep} />
    </>
  )
}

function StepButtons({
  next,
  skip,
  clickerAction,
}: {
  next: NavAction
  skip: NavAction | null
  clickerAction?: NavAction | undefined
}) {
  useNextKeys(next, clickerAction)
  return (
    <>
      {skip !== null && (
        <Button kind="quiet" onClick={skip.run}>
          {skip.label}
        </Button>
      )}
      <Button kind="quiet" onClick={next.run}>
        <kbd>{frameTexts.space}</kbd> {next.label}
      </Button>
    </>
  )
}
