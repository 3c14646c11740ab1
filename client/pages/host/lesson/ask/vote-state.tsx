import { adviceOn } from '#shared/lesson/asking/advice.ts'
import type { Advice } from '#shared/lesson/asking/advice.ts'
import type { AskedQuestion } from '#shared/wire/question.ts'
import { VoteResult } from '../../../../components/class/vote-result.tsx'
import { texts as direct } from '../../../../texts/direct.ts'
import { texts } from '../../../../texts/vote.ts'
import './ask.css'

/** Advice on the first few answers would change with each of them: it waits for more than half. */
const isAdviceDue = ({ open, shows, answered, asked }: AskedQuestion): boolean =>
  shows !== 'answer' && (!open || 2 * answered > asked)

/** The advice that the instructor is given now, if any. */
export const adviceNow = (question: AskedQuestion): Advice | null => (isAdviceDue(question) ? adviceOn(question) : null)

/** For the instructor alone: the votes as they come in, what the class sees of them, and what to do next. */
export function VoteState({ question }: { question: AskedQuestion }) {
  const advice = adviceNow(question)
  return (
    <>
      <VoteResult question={question} withConfidence withoutWhy />
      <p role="status">
        <span>{direct.ask.answered(question.answered, question.asked)}</span>.{' '}
        <span class="quiet">{texts.sees[question.shows]}</span>
        <b class="ask-advice">
          {advice !== null
            ? texts.advice[advice.next](advice.rightPercent)
            : isAdviceDue(question) && question.right === null && texts.advice.unmarked}
        </b>
      </p>
    </>
  )
}
