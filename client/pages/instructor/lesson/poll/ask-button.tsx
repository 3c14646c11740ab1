import { texts } from '#text/vote'
import { Button } from '../../../../components/index.ts'
import { momentChannel } from '../../../../model/replay/moment-channel.ts'
import { isDirecting } from '../../state/projection.ts'
import { subscribeToTicks } from '../../state/session.ts'
import type { SessionProps } from '../../state/session.ts'
import { trackQuestions, unaskedQuestions } from '../round-questions.ts'
import { openPoll } from './poll-sheet.tsx'

/**
 * The top bar's Ask, which counts the unasked questions. Outside a round it shows only while there are any, or while a
 * replay is projected.
 */
export function AskButton(props: SessionProps) {
  const { session, lobby } = props
  subscribeToTicks(session)
  trackQuestions(props)
  const isVoting = session.question.value !== null
  const hasMoment = momentChannel.offered.value !== null
  const unasked = isVoting || hasMoment ? [] : unaskedQuestions(props)
  if (lobby.phase !== 'round' && unasked.length === 0 && !hasMoment) return null
  const isWaiting = unasked.some(({ isMissed }) => !isMissed) || (lobby.phase === 'round' && isDirecting(props))
  const countLabel = isWaiting ? texts.askWaiting : texts.askMissed
  return (
    <Button icon="speech" opensDialog onClick={() => openPoll(session, unasked.at(-1)?.text)}>
      {isVoting ? texts.voteButton : unasked.length > 0 ? countLabel({ count: unasked.length }) : texts.key}
    </Button>
  )
}
