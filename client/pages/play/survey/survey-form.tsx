// The pre- and post-course survey form. Unsent answers are stored only in this tab, not on the server. They survive a
// round and a reload.

import { useEffect, useRef, useState } from 'preact/hooks'
import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import { describeRequestFailure } from '#shared/describe/refusals.ts'
import { DO_NOT_KNOW, shuffledOptions, SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { texts as surveyText } from '#text/lesson/survey'
import { Button } from '../../../components/controls.tsx'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { texts as all } from '#text/survey'
import { OptionButtons } from '../../../screens/round/question.tsx'
import { getTabItem, setTabItem } from '../../../link/storage/tab-storage.ts'
import { readKey, shortcutOf } from '../../../model/read-key.ts'
import { optionOfKey } from '../../../model/vote-keys.ts'

/** Fallback for when browser storage is unavailable. */
let draftInMemory: string | null = null

/** Stores the chosen options, one digit each, replacing any other draft. An empty list clears the draft. */
function saveSurveyDraft(occasion: string, choices: readonly number[]): void {
  draftInMemory = choices.length === 0 ? null : `${occasion} ${choices.join('')}`
  setTabItem('survey-draft', draftInMemory)
}

/**
 * Returns the stored choices, or an empty list if the draft is malformed or was saved for another `occasion` (a key
 * that identifies the student and the survey).
 */
function loadSurveyDraft(occasion: string): number[] {
  const stored = draftInMemory ?? getTabItem('survey-draft') ?? ''
  const choices = stored.startsWith(`${occasion} `) ? Array.from(stored.slice(occasion.length + 1), Number) : []
  return choices.length <= SURVEY_QUESTIONS.length && choices.every(option => option <= DO_NOT_KNOW) ? choices : []
}

const texts = all.student
const QUESTION_COUNT = SURVEY_QUESTIONS.length

interface SurveyFormProps {
  game: StudentSession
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
  const [choices, setChoices] = useState(() => loadSurveyDraft(occasion))
  const [index, setIndex] = useState(Math.min(choices.length, QUESTION_COUNT - 1))
  const [isSending, setIsSending] = useState(false)
  const [errorText, setErrorText] = useState<string | null>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  // Wait a frame, because opening the dialog focuses its first button.
  useEffect(() => void requestAnimationFrame(() => heading.current?.focus()), [index])
  const id = SURVEY_QUESTIONS[index]
  const order = orders[index]
  if (id === undefined || order === undefined) return null
  const { question, options } = surveyText[id]
  const labels = order.map(option => options[option] ?? texts.unknown)
  const chosen = choices[index]
  const isLast = index === QUESTION_COUNT - 1

  const choose = (optionIndex: number): void => {
    const option = order[optionIndex]
    if (option === undefined || isSending) return
    const next = [...choices.slice(0, index), option, ...choices.slice(index + 1)]
    setChoices(next)
    saveSurveyDraft(occasion, next)
  }
  const advance = async (): Promise<void> => {
    if (chosen === undefined || isSending) return
    if (!isLast) return setIndex(index + 1)
    setIsSending(true)
    const response = await game.link.request('survey', { time, choices })
    if (response.ok) return saveSurveyDraft(occasion, [])
    setErrorText(describeRequestFailure(response.reason))
    setIsSending(false)
  }
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.repeat) return
    const pressed = optionOfKey(labels, shortcutOf(event))
    if (pressed >= 0) {
      choose(pressed)
      heading.current?.focus()
    } else if (readKey(event) === 'Enter' && event.target === heading.current) void advance()
  }
  return (
    <div class="survey" onKeyDown={handleKeyDown}>
      <p class="quiet">{texts.private}</p>
      <h3 ref={heading} tabIndex={-1}>
        <small>{texts.place({ n: index + 1, count: QUESTION_COUNT })}</small> {question}
      </h3>
      <OptionButtons options={labels} chosen={order.indexOf(chosen ?? -1)} onChoose={choose} />
      <p role="status">{isSending ? texts.sending : (errorText ?? (isLast && chosen !== undefined && texts.ready))}</p>
      <div class="survey-ways">
        <Button kind="quiet" onClick={onLater}>
          {texts.later}
        </Button>
        {index > 0 && (
          <Button icon="left" onClick={() => setIndex(index - 1)}>
            {texts.back}
          </Button>
        )}
        <Button
          kind="primary"
          iconAfter="right"
          disabledReason={chosen === undefined ? texts.choose : isSending ? texts.sending : null}
          onClick={() => void advance()}
        >
          {isLast ? texts.send : texts.next}
        </Button>
      </div>
    </div>
  )
}
