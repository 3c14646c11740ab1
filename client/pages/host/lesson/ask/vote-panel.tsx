import { useEffect, useState } from 'preact/hooks'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { Button } from '../../../../components/index.ts'
import { texts as direct } from '../../../../texts/direct.ts'
import { texts } from '../../../../texts/vote.ts'
import type { Session } from '../../state/session.ts'
import { RightField } from './right-field.tsx'
import type { Marked } from './right-field.tsx'
import { adviceNow, VoteState } from './vote-state.tsx'

const t = direct.poll

interface VotePanelProps {
  session: Session
  question: QuestionView
  inRound: boolean
}

/** Shows a running poll: incoming votes, advice on the next step, and the controls. */
export function VotePanel({ session, question, inRound }: VotePanelProps) {
  const { open, disclosure: shows, correctAnswer: right, firstVote: first } = question
  const advice = adviceNow(question)
  const isOver = shows === (right === null ? 'votes' : 'answer')
  const send = (command: InstructorCommand) => (): void => void session.command(command)
  const leave = (command: InstructorCommand) => (): void => {
    session.sheet.value = null
    void session.command(command)
  }
  const kind = (isNext: boolean): 'primary' | 'plain' => (isNext ? 'primary' : 'plain')
  return (
    <div class="ask-sheet">
      <p class="ask-text">{question.text}</p>
      <VoteState question={question} />
      <MarkedOnServer session={session} question={question} />
      <div class="host-row ask-keys">
        {open && (
          <Button
            kind={kind(advice?.next === 'explain')}
            onClick={send({ kind: 'close-question', disclosure: 'nothing' })}
          >
            {texts.stop}
          </Button>
        )}
        {first === null && shows !== 'answer' && (
          <Button kind={kind(advice?.next === 'talk')} onClick={send({ kind: 'vote-again' })}>
            {texts.again}
          </Button>
        )}
        {shows === 'nothing' && (
          <Button kind={kind(right === null)} onClick={send({ kind: 'close-question' })}>
            {t.show}
          </Button>
        )}
        {shows !== 'answer' && (
          <Button
            kind={kind(advice?.next === 'show')}
            refusal={right === null ? texts.unmarked : null}
            onClick={send({ kind: 'close-question', disclosure: 'answer' })}
          >
            {texts.debrief}
          </Button>
        )}
        {inRound && (
          <Button kind={kind(isOver)} icon="play" onClick={leave({ kind: 'resume' })}>
            {t.goOn}
          </Button>
        )}
        <Button kind={isOver && !inRound ? 'primary' : 'quiet'} onClick={leave({ kind: 'dismiss' })}>
          {inRound ? t.closeAndStayPaused : t.takeOff}
        </Button>
      </div>
    </div>
  )
}

/** Edits the correct answer stored on the server, keeping a local draft while the explanation is typed. */
function MarkedOnServer({ session, question: { options, correctAnswer: right } }: Omit<VotePanelProps, 'inRound'>) {
  const saved: Marked = right ?? { option: null, why: '' }
  const [marked, setMarked] = useState(saved)
  useEffect(() => setMarked(before => ({ ...before, option: saved.option })), [saved.option])
  useEffect(() => setMarked(before => ({ ...before, why: saved.why })), [saved.why])
  return (
    <RightField
      options={options}
      marked={marked}
      onChange={({ option, why }, isDone) => {
        setMarked({ option, why })
        if (isDone) void session.command({ kind: 'mark-answer', right: option === null ? null : { option, why } })
      }}
    />
  )
}
