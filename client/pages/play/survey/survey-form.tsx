import { useEffect, useRef, useState } from 'preact/hooks'
import type { SurveyTime } from '#shared/classroom/asking/sittings.ts'
import { shuffledOptions, SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { Button } from '../../../components/controls.tsx'
import { describeRefusal } from '../../../localized/refusals.ts'
import { surveyText } from '../../../localized/survey.ts'
import { digitOf } from '../../../model/student/digit-key.ts'
import type { Game } from '../../../model/student/game.ts'
import { texts as all } from '../../../texts/survey.ts'
import { OptionKeys } from '../round/question.tsx'
import { saveDraft, loadDraft } from './draft.ts'

const texts = all.student
const count = SURVEY_QUESTIONS.length

interface SurveyFormProps {
  game: Game
  time: SurveyTime
  occasion: string
  onLater: () => void
}

/**
 * Shows one question at a time. A digit selects an option and Enter advances. All answers are sent together after the
 * last question.
 */
export function SurveyForm({ game, time, occasion, onLater }: SurveyFormProps) {
  const [orders] = useState(() => SURVEY_QUESTIONS.map(() => shuffledOptions(Math.random)))
  const [choices, setChoices] = useState(() => loadDraft(occasion))
  const [at, setAt] = useState(Math.min(choices.length, count - 1))
  const [isSending, setIsSending] = useState(false)
  const [refusal, setRefusal] = useState<string | null>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  // Wait a frame, because opening the dialog focuses its first button.
  useEffect(() => void requestAnimationFrame(() => heading.current?.focus()), [at])
  const id = SURVEY_QUESTIONS[at]
  const order = orders[at]
  if (id === undefined || order === undefined) return null
  const { question, options } = surveyText[id]
  const chosen = choices[at]
  const isLast = at === count - 1

  const choose = (place: number): void => {
    const option = order[place]
    if (option === undefined || isSending) return
    const next = [...choices.slice(0, at), option, ...choices.slice(at + 1)]
    setChoices(next)
    saveDraft(occasion, next)
  }
  const goOn = async (): Promise<void> => {
    if (chosen === undefined || isSending) return
    if (!isLast) return setAt(at + 1)
    setIsSending(true)
    const answer = await game.link.request('survey', { time, choices })
    if (answer.ok) return saveDraft(occasion, [])
    setRefusal(describeRefusal(answer.reason, null))
    setIsSending(false)
  }
  const hear = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.repeat) return
    const digit = digitOf(event)
    if (digit !== null) {
      choose(digit - 1)
      heading.current?.focus()
    } else if (event.key === 'Enter' && event.target === heading.current) void goOn()
  }
  return (
    <div class="survey" onKeyDown={hear}>
      <p class="quiet">{texts.private}</p>
      <h3 ref={heading} tabIndex={-1}>
        <small>{texts.place(at + 1, count)}</small> {question}
      </h3>
      <OptionKeys
        options={order.map(option => options[option] ?? texts.unknown)}
        chosen={order.indexOf(chosen ?? -1)}
        onChoose={choose}
      />
      <p role="status">{isSending ? texts.sending : (refusal ?? (isLast && chosen !== undefined && texts.ready))}</p>
      <div class="survey-ways">
        <Button kind="quiet" onClick={onLater}>
          {texts.later}
        </Button>
        {at > 0 && (
          <Button icon="left" onClick={() => setAt(at - 1)}>
            {texts.back}
          </Button>
        )}
        <Button
          kind="primary"
          iconAfter="right"
          refusal={chosen === undefined ? texts.choose : isSending ? texts.sending : null}
          onClick={() => void goOn()}
        >
          {isLast ? texts.send : texts.next}
        </Button>
      </div>
    </div>
  )
}
