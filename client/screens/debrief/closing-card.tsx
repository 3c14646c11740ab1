import { useState } from 'preact/hooks'
import { examOfRound } from '#shared/review/debrief/exam.ts'
import type { ShuffledExam } from '#shared/review/debrief/exam.ts'
import type { RoundStart } from '#shared/sim/model/types.ts'
import type { ClosingCard as Closing } from '#shared/sim/model/view/play.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import { texts } from '#text/student-debrief'

/** Asks the exam question. It is not scored, and any answer shows the reason. */
function ExamQuestion({ exam: { question, answers, rightIndex, reason } }: { exam: ShuffledExam }) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null)
  const isAnswered = chosenIndex !== null
  return (
    <section class="debrief-exam">
      <h3>{texts.closing.exam}</h3>
      <p>
        <Emphasis text={question} />
      </p>
      <div class="debrief-answers">
        {answers.map((answer, index) => (
          <button
            type="button"
            key={answer}
            class={isAnswered && index === rightIndex ? 'button is-right' : 'button'}
            aria-pressed={index === chosenIndex}
            aria-disabled={isAnswered || undefined}
            onClick={() => setChosenIndex(chosenIndex ?? index)}
          >
            {isAnswered && (index === rightIndex || index === chosenIndex) && (
              <Icon name={index === rightIndex ? 'check' : 'cross'} />
            )}
            <span>{answer}</span>
          </button>
        ))}
      </div>
      <p class="debrief-reason" role="status">
        {isAnswered && (
          <>
            <b>
              {chosenIndex === rightIndex
                ? texts.closing.right
                : texts.closing.wrong({ answer: answers[rightIndex] ?? '' })}
            </b>{' '}
            <Emphasis text={reason} />
          </>
        )}
      </p>
    </section>
  )
}

/** The last screen of a mission: the algorithm's name, five terms and an exam question. */
export function ClosingCard({ closing, round }: { closing: Closing; round: RoundStart }) {
  const { algorithm, origin, terms, exams } = closing
  return (
    <div class="debrief-closing">
      <section>
        <h2>
          {texts.closing.thisWas} <em>{algorithm}</em>
        </h2>
        <p class="debrief-origin">
          <Emphasis text={origin} />
        </p>
        <dl class="debrief-terms">
          {terms.map(({ term, definition }) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>
                <Emphasis text={definition} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <ExamQuestion exam={examOfRound(exams, round.seed, round.settings.stage)} />
    </div>
  )
}
