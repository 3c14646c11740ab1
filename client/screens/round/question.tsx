import { useState } from 'preact/hooks'
import type { QuestionView } from '#shared/wire/question.ts'
import { VoteResult } from '../../components/class/vote-result.tsx'
import { texts } from '#text/play'
import { describeRequestFailure } from '#shared/describe/refusals.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { shortcutOf } from '../../model/read-key.ts'
import { optionOfKey, voteKeysOf } from '../../model/vote-keys.ts'
import { InstructorText } from '../../components/slides/instructor-text.tsx'
import { SegmentedField } from '../../components/index.ts'
import { KeyedOptions } from '../../components/keyed-options.tsx'
import { StepReader } from '../../components/reader.tsx'

/** The three selectable confidence levels, in percent. */
const confidences = [50, 75, 95] as const
type Confidence = (typeof confidences)[number]

interface OptionButtonsProps {
  options: readonly string[]
  /** Index of the selected option, or -1. */
  chosen: number
  onChoose: (index: number) => void
}

/** A question's options, as buttons with keyboard shortcuts. */
function OptionButtons({ options, chosen, onChoose }: OptionButtonsProps) {
  const keys = voteKeysOf(options)
  return (
    <KeyedOptions class="question-options" label={texts.answers} subject={options.join()}>
      {options.map((option, index) => (
        <button
          type="button"
          key={index}
          class={chosen === index ? 'key key-hot is-chosen' : 'key key-rest'}
          aria-pressed={chosen === index}
          aria-keyshortcuts={keys[index]}
          onClick={() => onChoose(index)}
        >
          <span class="key-cap" aria-hidden="true">
            {keys[index]}
          </span>
          <span class="key-words">
            <b>
              <InstructorText text={option} />
            </b>
            {chosen === index && <small>{texts.yourAnswer}</small>}
          </span>
        </button>
      ))}
    </KeyedOptions>
  )
}

/** Votes for an option of the open question. Set by the mounted `QuestionSheet`. */
let answerHandler: (option: number) => void = () => undefined
export const answerQuestion = (option: number): void => answerHandler(option)

/**
 * Shows the instructor's question over the board, with its options and a confidence picker, and afterwards the class's
 * votes.
 */
export function QuestionSheet({
  game,
  question = game.student.question.value,
}: {
  game: StudentSession
  question?: QuestionView | null
}) {
  const [selection, setSelection] = useState<{ questionNumber: number; confidence: Confidence } | null>(null)
  const [refusal, setRefusal] = useState<string | null>(null)
  if (question === null) return null
  const { ownAnswer, open, firstVote } = question
  // A confidence that was chosen for an earlier question does not carry over.
  const selectedConfidence = selection?.questionNumber === question.n ? selection.confidence : null
  const answer = (option: number, confidence: Confidence | null): void => {
    void game.link
      .request('answer', { question: question.n, option, confidence })
      .then(result => setRefusal(result.ok ? null : describeRequestFailure(result.reason)))
  }
  answerHandler = option => answer(option, selectedConfidence)
  return (
    <section class="question" aria-label={texts.questionTitle}>
      <p class="question-kicker">{open && firstVote !== null ? <b>{texts.questionAgain}</b> : texts.questionTitle}</p>
      <h2>
        <InstructorText text={question.text} />
      </h2>
      {question.tally !== null ? (
        <VoteResult question={question} />
      ) : !open ? (
        <p>{texts.questionOver}</p>
      ) : (
        <>
          <OptionButtons
            options={question.options}
            chosen={ownAnswer?.option ?? -1}
            onChoose={index => answer(index, selectedConfidence)}
          />
          <SegmentedField
            class="question-sure"
            label={texts.howSure}
            options={confidences.map(value => ({ value, label: texts.confidence[value] }))}
            value={selectedConfidence}
            onChange={next => {
              setSelection({ questionNumber: question.n, confidence: next })
              if (ownAnswer !== null) answer(ownAnswer.option, next)
            }}
          />
          <p role="status" data-unspoken>
            {refusal ?? (ownAnswer === null ? texts.questionOpen : texts.questionAnswered)}
          </p>
          <p class="sr-only">{texts.keysHint}</p>
        </>
      )}
      <StepReader
        step={question.n}
        revision={`${open} ${question.disclosure}`}
        within=".question-page"
        lead={question.text}
      />
    </section>
  )
}

/** Shows a question outside a round, and handles its keyboard shortcuts itself. */
export function QuestionWithKeys({ game, question }: { game: StudentSession; question: QuestionView | null }) {
  useShortcutKeys(event => {
    const option = question?.open === true ? optionOfKey(question.options, shortcutOf(event)) : -1
    if (option < 0) return
    event.preventDefault()
    answerQuestion(option)
  })
  return <QuestionSheet game={game} question={question} />
}
