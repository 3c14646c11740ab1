import { useState } from 'preact/hooks'
import { SegmentedControl } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { texts } from '#text/play'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { useShortcutKeys } from '../../../components/hooks/use-keys.ts'
import { digitOf } from '../../../model/read-key.ts'

/** The three selectable confidence levels, in percent. */
export const confidences = [50, 75, 95] as const
export type Confidence = (typeof confidences)[number]

interface ConfidencePickerProps {
  /** Null until the student chooses. */
  value: Confidence | null
  onChange: (next: Confidence) => void
}

function ConfidencePicker({ value, onChange }: ConfidencePickerProps) {
  return (
    <div class="question-sure">
      <span>{texts.howSure}</span>
      <SegmentedControl
        label={texts.howSure}
        value={value}
        onChange={onChange}
        options={confidences.map(confidence => ({ value: confidence, label: texts.confidence[confidence] }))}
      />
    </div>
  )
}

interface OptionButtonsProps {
  options: readonly string[]
  /** Index of the selected option, or -1. */
  chosen: number
  onChoose: (index: number) => void
}

/** A question's options, as buttons with digit shortcuts. */
export function OptionButtons({ options, chosen, onChoose }: OptionButtonsProps) {
  return (
    <div class="question-options">
      {options.map((option, index) => (
        <button
          type="button"
          key={index}
          class={chosen === index ? 'key key-hot is-chosen' : 'key key-rest'}
          aria-pressed={chosen === index}
          aria-keyshortcuts={String(index + 1)}
          onClick={() => onChoose(index)}
        >
          <span class="key-cap" aria-hidden="true">
            {index + 1}
          </span>
          <span class="key-words">
            <b>{option}</b>
            {chosen === index && <small>{texts.yourAnswer}</small>}
          </span>
        </button>
      ))}
    </div>
  )
}

/** Handles a digit key while a question is open. Set by the mounted `QuestionSheet`. */
let answerHandler: (digit: number) => void = () => undefined
export const answerQuestionByDigit = (digit: number): void => answerHandler(digit)

/**
 * Shows the instructor's question over the board, with its options and a confidence picker, and afterwards the class's
 * votes.
 */
export function QuestionSheet({ game }: { game: StudentSession }) {
  const question = game.student.question.value
  const [selection, setSelection] = useState<{ questionNumber: number; confidence: Confidence } | null>(null)
  const [refusal, setRefusal] = useState<string | null>(null)
  // Load the results chart while the class is voting.
  const resultModule = useLoaded(
    () => (question === null ? undefined : import('../../../components/class/vote-result.tsx')),
    [question?.n],
  )
  if (question === null) return null
  const { ownAnswer, open, firstVote } = question
  // A confidence that was chosen for an earlier question does not carry over.
  const selectedConfidence = selection?.questionNumber === question.n ? selection.confidence : null
  const answer = (option: number, confidence: Confidence | null): void => {
    void game.answer(question.n, option, confidence).then(setRefusal)
  }
  answerHandler = digit => {
    if (digit <= question.options.length) answer(digit - 1, selectedConfidence)
  }
  return (
    <section class="question" aria-label={texts.questionTitle}>
      <p class="question-kicker" aria-live="polite">
        {open && firstVote !== null ? <b>{texts.questionAgain}</b> : texts.questionTitle}
      </p>
      <h2>{question.text}</h2>
      {question.tally !== null && resultModule !== null ? (
        <resultModule.VoteResult question={question} />
      ) : !open ? (
        <p role="status">{texts.questionOver}</p>
      ) : (
        <>
          <OptionButtons
            options={question.options}
            chosen={ownAnswer?.option ?? -1}
            onChoose={index => answer(index, selectedConfidence)}
          />
          <ConfidencePicker
            value={selectedConfidence}
            onChange={next => {
              setSelection({ questionNumber: question.n, confidence: next })
              if (ownAnswer !== null) answer(ownAnswer.option, next)
            }}
          />
          <p role="status">{refusal ?? (ownAnswer === null ? texts.questionOpen : texts.questionAnswered)}</p>
        </>
      )}
    </section>
  )
}

/** Shows the question outside a round, and handles its digit shortcuts itself. */
export function StandaloneQuestion({ game }: { game: StudentSession }) {
  useShortcutKeys(event => {
    const digit = digitOf(event)
    if (digit === null || game.student.question.value?.open !== true) return
    event.preventDefault()
    answerQuestionByDigit(digit)
  })
  return <QuestionSheet game={game} />
}
