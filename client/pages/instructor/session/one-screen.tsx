import { Button } from '../../../components/index.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as directTexts } from '#text/lesson-controls'
import { texts } from '#text/session'
import { LiveProjectorView } from '../between-rounds/preview.tsx'
import { useSpaceKey } from '../frame/bottom-bar.tsx'
import type { SessionProps } from '../state/session.ts'
import { useConceptCardQuestion } from './card-question.ts'
import { toggleOneScreenMode, useNavigation } from './navigation.ts'
import { formatStepTimeLeft } from './strip.tsx'

/**
 * Shows the projector view, which has no student names, above a row of controls. For an instructor whose only screen is
 * the projector.
 */
export function OneScreenView({ session, lobby }: SessionProps) {
  const running = session.runningPlan.value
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
        {lobby.phase !== 'round' && <NextButtons session={session} lobby={lobby} />}
      </footer>
    </div>
  )
}

function NextButtons(props: SessionProps) {
  const { next } = useNavigation(props)
  const startPoll = useConceptCardQuestion(props)
  useSpaceKey(next)
  return (
    <>
      {startPoll !== null && (
        <Button kind="quiet" onClick={startPoll}>
          <kbd>A</kbd> {directTexts.poll.this}
        </Button>
      )}
      <Button kind="quiet" onClick={next.run}>
        <kbd>{frameTexts.space}</kbd> {next.label}
      </Button>
    </>
  )
}
