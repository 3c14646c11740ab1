import { useState } from 'preact/hooks'
import type { ShuffledExam } from '#shared/review/debrief/exam.ts'
import { texts } from '#text/exam'
import { Emphasis } from './emphasis.tsx'
import { Icon } from './icon.tsx'
import './exam-question.css'

/** Asks an exam question. It is not scored, and any answer shows the reason. */
export function ExamQuestion({ exam: { question, answers, rightIndex, reason } }: { exam: ShuffledExam }) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null)
  const isAnswered = chosenIndex !== null
  return (
    <section class="exam-question">
      <h3>{texts.title}</h3>
      <p>
        <Emphasis text={question} />
      </p>
      <div class="exam-answers">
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
      <p class="exam-reason" role="status">
        {isAnswered && (
          <>
            <b>{chosenIndex === rightIndex ? texts.right : texts.wrong({ answer: answers[rightIndex] ?? '' })}</b>{' '}
            <Emphasis text={reason} />
          </>
        )}
      </p>
    </section>
  )
}
