import { useState } from 'preact/hooks'
import { Segmented } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { digitOf } from '../../../model/student/digit-key.ts'
import { texts } from '../../../texts/play.ts'
import type { Game } from '../../../model/student/game.ts'
import { useKeys } from '../../../components/hooks/use-keys.ts'

/** The three selectable confidence levels, in percent. */
const confidences = [50, 75, 95] as const
export type Confidence = (typeof confidences)[number]

export function HowSure({ value, onChange }: { value: Confidence; onChange: (next: Confidence) => void }) {
  return (
    <div class="question-sure">
      <span>{texts.howSure}</span>
      <Segmented
        label={texts.howSure}
        value={value}
        onChange={onChange}
        options={confidences.map(one => ({ value: one, label: texts.confidence[one] }))}
      />
    </div>
  )
}

interface OptionKeysProps {
  options: readonly string[]
  /** Index of the selected option, or -1. */
  chosen: number
  onChoose: (place: number) => void
}

/** A question's options, as buttons with digit shortcuts. */
export function OptionKeys({ options, chosen, onChoose }: OptionKeysProps) {
  return (
    <div class="question-options">
      {options.map((option, at) => (
        <button
          type="button"
          key={at}
          class={chosen === at ? 'key key-hot is-chosen' : 'key key-rest'}
          aria-pressed={chosen === at}
          aria-keyshortcuts={String(at + 1)}
          onClick={() => onChoose(at)}
        >
          <span class="key-cap" aria-hidden="true">
            {at + 1}
          </span>
          <span class="key-words">
            <b>{option}</b>
            {chosen === at && <small>{texts.yourAnswer}</small>}
          </span>
        </button>
      ))}
    </div>
  )
}

/** Handles a digit key while a question is open. Set by the mounted `QuestionSheet`. */
let answerKey: (digit: number) => void = () => undefined
export const pressAnswer = (digit: number): void => answerKey(digit)

/**
 * Shows the instructor's question over the stage, with its options and a confidence picker, and afterwards the class's
 * votes.
 */
export function QuestionSheet({ game }: { game: Game }) {
  const question = game.student.question.value
  const [sure, setSure] = useState<Confidence>(75)
  const [refusal, setRefusal] = useState<string | null>(null)
  // Load the results chart while the class is voting.
  const result = useLoaded(
    () => (question === null ? undefined : import('../../../components/class/vote-result.tsx')),
    [question?.n],
  )
  if (question === null) return null
  const { ownAnswer: own, open, firstVote: first } = question
  const answer = (option: number, confidence: Confidence): void => {
    void game.answer(question.n, option, confidence).then(setRefusal)
  }
  answerKey = digit => {
    if (digit <= question.options.length) answer(digit - 1, sure)
  }
  return (
    <section class="question" aria-label={texts.questionTitle}>
      <p class="question-kicker" aria-live="polite">
        {open && first !== null ? <b>{texts.questionAgain}</b> : texts.questionTitle}
      </p>
      <h2>{question.text}</h2>
      {question.tally !== null && result !== null ? (
        <result.VoteResult question={question} />
      ) : !open ? (
        <p role="status">{texts.questionOver}</p>
      ) : (
        <>
          <OptionKeys options={question.options} chosen={own?.option ?? -1} onChoose={at => answer(at, sure)} />
          <HowSure
            value={sure}
            onChange={next => {
              setSure(next)
              if (own !== null) answer(own.option, next)
            }}
          />
          <p role="status">{refusal ?? (own === null ? texts.questionOpen : texts.questionAnswered)}</p>
        </>
      )}
    </section>
  )
}

/** Shows the question outside a round, and handles its digit shortcuts itself. */
export function QuestionAfter({ game }: { game: Game }) {
  useKeys(event => {
    const digit = digitOf(event)
    if (digit === null || game.student.question.value?.open !== true) return
    event.preventDefault()
    pressAnswer(digit)
  })
  return <QuestionSheet game={game} />
}
