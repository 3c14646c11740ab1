import { Dialog } from '../../../../components/index.ts'
import { texts } from '#text/lesson-controls'
import { useDescribedQuestion } from '../../session/puzzle.ts'
import type { SessionProps } from '../../state/session.ts'
import { PollForm } from './poll-form.tsx'
import { VotePanel } from './vote-panel.tsx'
import './poll.css'

const t = texts.poll

/** Modal sheet for polling the class: first the form, then the vote. */
export function PollSheet({ session, lobby }: SessionProps) {
  const inRound = lobby.phase === 'round'
  const question = session.question.value
  const described = useDescribedQuestion(question)
  return (
    <div class="ask">
      <Dialog
        name="poll"
        title={question === null ? (inRound ? t.title : t.sendAfter) : question.open ? t.open : t.closed}
        onClose={session.closeSheet}
      >
        {question !== null ? (
          described && <VotePanel session={session} question={described} inRound={inRound} />
        ) : (
          <PollForm session={session} lobby={lobby} />
        )}
      </Dialog>
    </div>
  )
}
