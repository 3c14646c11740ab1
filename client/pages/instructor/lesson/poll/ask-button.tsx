import { texts } from '#text/vote'
import { Button } from '../../../../components/index.ts'
import { isDirecting } from '../../state/projection.ts'
import { subscribeToTicks } from '../../state/session.ts'
import type { SessionProps } from '../../state/session.ts'
import { missedQuestions, trackQuestions } from '../round-questions.ts'
import { openPoll } from './poll-sheet.tsx'

/** The top bar's Ask, which counts the missed questions. After the round it is shown only while there are any. */
export function AskButton(props: SessionProps) {
  const { session, lobby } = props
  subscribeToTicks(session)
  trackQuestions(props)
  const isVoting = session.question.value !== null
  const missed = isVoting ? [] : missedQuestions(props)
  if (lobby.phase !== 'round' && missed.length === 0) return null
  const countLabel = lobby.phase === 'round' && isDirecting(props) ? texts.askWaiting : texts.askMissed
  return (
    <Button icon="speech" opensDialog onClick={() => openPoll(session, missed.at(-1))}>
      {isVoting ? texts.voteButton : missed.length > 0 ? countLabel({ count: missed.length }) : texts.key}
    </Button>
  )
}
