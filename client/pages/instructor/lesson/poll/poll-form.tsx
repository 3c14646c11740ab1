import { useState } from 'preact/hooks'
import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { PreparedQuestion } from '#shared/lesson/questions/mission-questions.ts'
import { ownMaterialOf } from '#shared/lesson/sessions/cues.ts'
import { OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { Button, SegmentedControl } from '../../../../components/index.ts'
import { texts } from '#text/lesson-controls'
import type { InstructorSession } from '../../state/session.ts'
import { selectedCluster } from '../../state/session.ts'
import { CorrectAnswerField } from './correct-answer-field.tsx'
import type { CorrectAnswer } from './correct-answer-field.tsx'
import { OptionsField } from './options-field.tsx'

const t = texts.poll
type OptionSource = 'nodes' | 'yes-no' | 'free'

const NO_CORRECT_ANSWER: CorrectAnswer = { option: null, why: '' }

/** Puts a question to the class. In a round, this pauses all clusters and leaves the vote to the bottom bar. */
export function askQuestion(session: InstructorSession, { text, options, correctAnswer }: PreparedQuestion): void {
  const command = { kind: 'ask' as const, text, options: [...options], ...(correctAnswer && { right: correctAnswer }) }
  void session.command(command).then(isAsked => {
    if (isAsked && session.link.lobby.peek()?.phase === 'round') session.sheet.value = null
  })
}

/** Returns the questions that the instructor prepared for the running lesson, followed by the mission's. */
function preparedQuestions(session: InstructorSession): PreparedQuestion[] {
  const mission = session.selectedMission()
  const running = session.runningPlan.value
  const own = (running === null ? [] : ownMaterialOf(running.plan))
    .filter(cue => cue.kind === 'question')
    .map(({ text, options, right }) => ({ text, options, ...(right && { correctAnswer: right }) }))
  return [...own, ...(mission === null ? [] : missionQuestions(mission))]
}

/** Form for polling the class with a prepared question or a new one. `initialText` selects the one to start with. */
export function PollForm({
  session,
  initialText,
  inRound,
}: {
  session: InstructorSession
  initialText: string
  inRound: boolean
}) {
  const presets = preparedQuestions(session)
  const findPreset = (questionText: string): PreparedQuestion | undefined =>
    presets.find(item => item.text === questionText)
  const [text, setText] = useState(initialText === '' ? (presets[0]?.text ?? '') : initialText)
  const [optionSource, setOptionSource] = useState<OptionSource>('free')
  const [customOptions, setCustomOptions] = useState(findPreset(text)?.options ?? ['', ''])
  const [correctAnswer, setCorrectAnswer] = useState<CorrectAnswer>(
    findPreset(text)?.correctAnswer ?? NO_CORRECT_ANSWER,
  )
  // Two questions of a lesson may have the same text, so the list goes by index.
  const [presetIndex, setPresetIndex] = useState(presets.findIndex(item => item.text === text))
  const nodes = selectedCluster(session)?.nodes ?? []
  const rawOptions = (
    optionSource === 'nodes' ? nodes : optionSource === 'yes-no' ? [t.yes, t.no, t.cannotKnow] : customOptions
  ).map(item => item.trim())
  const options = rawOptions.filter(item => item !== '')
  // Empty options are dropped, which can shift the index of the correct one.
  const correctIndex = options.indexOf(rawOptions[correctAnswer.option ?? -1] ?? '')
  const refusal = text.trim() === '' || options.length < 2 || new Set(options).size < options.length ? t.needs : null
  return (
    <form
      class="ask-sheet"
      onSubmit={event => {
        event.preventDefault()
        if (refusal === null)
          askQuestion(session, {
            text: text.trim(),
            options,
            ...(correctIndex < 0 ? {} : { correctAnswer: { option: correctIndex, why: correctAnswer.why } }),
          })
      }}
    >
      <p class="quiet">{inRound ? t.description : t.descriptionOutsideRound}</p>
      {presets.length > 0 && (
        <label>
          <span>{t.ready}</span>
          <select
            class="field"
            value={presets[presetIndex]?.text === text ? presetIndex : -1}
            onChange={event => {
              const index = Number(event.currentTarget.value)
              const item = presets[index]
              setPresetIndex(index)
              setText(item?.text ?? '')
              setCustomOptions(item?.options ?? ['', ''])
              setCorrectAnswer(item?.correctAnswer ?? NO_CORRECT_ANSWER)
              setOptionSource('free')
            }}
          >
            <option value={-1}>{t.own}</option>
            {presets.map((item, index) => (
              <option key={index} value={index}>
                {item.text}
              </option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>{t.question}</span>
        <textarea
          class="field"
          rows={2}
          value={text}
          maxLength={QUESTION_LENGTH_MAX}
          onInput={event => setText(event.currentTarget.value)}
        />
      </label>
      <SegmentedControl
        label={t.answers}
        value={optionSource}
        onChange={next => {
          setOptionSource(next)
          setCorrectAnswer(NO_CORRECT_ANSWER)
        }}
        options={[
          { value: 'free', label: t.free },
          { value: 'yes-no', label: t.yesNo },
          ...(nodes.length >= 2 && nodes.length <= OPTIONS_MAX ? [{ value: 'nodes' as const, label: t.nodes }] : []),
        ]}
      />
      {optionSource === 'free' ? (
        <OptionsField options={customOptions} onChange={setCustomOptions} />
      ) : (
        <p class="ask-options-set">
          {options.map((item, optionIndex) => (
            <span key={item}>
              <b class="mono">{optionIndex + 1}</b> {item}
            </span>
          ))}
        </p>
      )}
      <CorrectAnswerField
        options={rawOptions}
        answer={correctIndex < 0 ? { ...correctAnswer, option: null } : correctAnswer}
        onChange={setCorrectAnswer}
      />
      <Button kind="primary" type="submit" icon={inRound ? 'pause' : 'people'} disabledReason={refusal}>
        {inRound ? t.send : t.sendAfter}
      </Button>
    </form>
  )
}
