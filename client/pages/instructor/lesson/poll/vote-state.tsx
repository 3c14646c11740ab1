import { adviseAfterVote } from '#shared/lesson/questions/advice.ts'
import type { VoteAdvice } from '#shared/lesson/questions/advice.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { VoteResult } from '../../../../components/class/vote-result.tsx'
import { QuestionNotes } from '../material/parts.tsx'
import { texts as direct } from '#text/lesson-controls'
import { texts } from '#text/vote'
import './poll.css'

/** Advice waits until voting closes or more than half have answered. Before that it would change with every vote. */
const isAdviceDue = ({ open, disclosure, answerCount, participantCount }: QuestionView): boolean =>
  disclosure !== 'answer' && (!open || 2 * answerCount > participantCount)

/** Returns the advice on the next step, or null if there is none yet. A puzzle step has no time for a second vote. */
export const currentAdvice = (question: QuestionView): VoteAdvice | null =>
  isAdviceDue(question) && question.puzzle === undefined ? adviseAfterVote(question) : null

/** Shows the instructor the incoming votes, what the class can see of them, and advice on the next step. */
export function VoteStatus({ question }: { question: QuestionView }) {
  const advice = currentAdvice(question)
  return (
    <>
      <VoteResult question={question} withConfidence withoutExplanation />
      <p role="status">
        <span>{direct.poll.answered({ answered: question.answerCount, total: question.participantCount })}</span>.{' '}
        <span class="quiet">{texts.sees[question.disclosure]}</span>
        <b class="ask-advice">
          {advice !== null
            ? texts.advice[advice.next]({ percent: advice.correctPercent })
            : isAdviceDue(question) && question.correctAnswer === null && texts.advice.unmarked}
        </b>
      </p>
      <QuestionNotes question={question} />
    </>
  )
}
