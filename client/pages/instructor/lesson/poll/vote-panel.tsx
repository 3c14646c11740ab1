import { useEffect, useState } from 'preact/hooks'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { Button } from '../../../../components/index.ts'
import { texts as direct } from '#text/lesson-controls'
import { texts } from '#text/vote'
import type { InstructorSession } from '../../state/session.ts'
import { InstructorText } from '../../../../components/slides/instructor-text.tsx'
import { CorrectAnswerField } from './correct-answer-field.tsx'
import type { CorrectAnswer } from './correct-answer-field.tsx'
import { currentAdvice, VoteStatus } from './vote-state.tsx'

const t = direct.poll

interface VotePanelProps {
  session: InstructorSession
  question: QuestionView
  inRound: boolean
}

/** Shows a running poll: incoming votes, advice on the next step, and the controls. */
export function VotePanel({ session, question, inRound }: VotePanelProps) {
  const { open, disclosure, correctAnswer, firstVote } = question
  const advice = currentAdvice(question)
  const isFullyRevealed = disclosure === (correctAnswer === null ? 'votes' : 'answer')
  const send = (command: InstructorCommand) => (): void => void session.command(command)
  const closeAndSend = (command: InstructorCommand) => (): void => {
    session.closeSheet()
    void session.command(command)
  }
  const buttonKind = (isNext: boolean): 'primary' | 'plain' => (isNext ? 'primary' : 'plain')
  return (
    <div class="ask-sheet">
      <p class="ask-text">
        <InstructorText text={question.text} />
      </p>
      <VoteStatus question={question} />
      <SyncedCorrectAnswer session={session} question={question} />
      <div class="instructor-row ask-keys">
        {open && (
          <Button
            kind={buttonKind(advice?.next === 'explain')}
            onClick={send({ kind: 'close-question', disclosure: 'nothing' })}
          >
            {texts.stop}
          </Button>
        )}
        {firstVote === null && disclosure !== 'answer' && (
          <Button kind={buttonKind(advice?.next === 'talk')} onClick={send({ kind: 'vote-again' })}>
            {texts.again}
          </Button>
        )}
        {disclosure === 'nothing' && (
          <Button kind={buttonKind(correctAnswer === null)} onClick={send({ kind: 'close-question' })}>
            {t.show}
          </Button>
        )}
        {disclosure !== 'answer' && (
          <Button
            kind={buttonKind(advice?.next === 'show')}
            disabledReason={correctAnswer === null ? texts.unmarked : null}
            onClick={send({ kind: 'close-question', disclosure: 'answer' })}
          >
            {texts.debrief}
          </Button>
        )}
        {inRound && (
          <Button kind={buttonKind(isFullyRevealed)} icon="play" onClick={closeAndSend({ kind: 'resume' })}>
            {t.goOn}
          </Button>
        )}
        <Button kind={isFullyRevealed && !inRound ? 'primary' : 'quiet'} onClick={closeAndSend({ kind: 'dismiss' })}>
          {inRound ? t.closeAndStayPaused : t.takeOff}
        </Button>
      </div>
    </div>
  )
}

/** Edits the correct answer stored on the server, keeping a local draft while the explanation is typed. */
function SyncedCorrectAnswer({ session, question: { options, correctAnswer } }: Omit<VotePanelProps, 'inRound'>) {
  const saved: CorrectAnswer = correctAnswer ?? { option: null, why: '' }
  const [draft, setDraft] = useState(saved)
  useEffect(() => setDraft(previous => ({ ...previous, option: saved.option })), [saved.option])
  useEffect(() => setDraft(previous => ({ ...previous, why: saved.why })), [saved.why])
  return (
    <CorrectAnswerField
      options={options}
      answer={draft}
      onChange={({ option, why }, isCommitted) => {
        setDraft({ option, why })
        if (isCommitted) void session.command({ kind: 'mark-answer', right: option === null ? null : { option, why } })
      }}
    />
  )
}
