import { useState } from 'preact/hooks'
import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { PreparedQuestion } from '#shared/lesson/questions/mission-questions.ts'
import { ownMaterialOf } from '#shared/lesson/sessions/cues.ts'
import type { QuestionCue } from '#shared/classroom/session/plan.ts'
import { Button, Form, SelectField } from '../../../../components/index.ts'
import { texts } from '#text/lesson-controls'
import type { InstructorSession, SessionProps } from '../../state/session.ts'
import { selectedCluster } from '../../state/session.ts'
import { useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { headlineOf } from '../../session/names.ts'
import { canBeAsked, EMPTY_QUESTION, withoutEmptyOptions } from '../material/question-draft.ts'
import { initialQuestion } from './open-poll.ts'
import { currentRunbookState } from '../runbook-panel.tsx'

const t = texts.poll

/** Puts a question to the class. In a round, this pauses all clusters and leaves the vote to the bottom bar. */
export function askQuestion(session: InstructorSession, { text, options, correctAnswer }: PreparedQuestion): void {
  const command = { kind: 'ask' as const, text, options: [...options], ...(correctAnswer && { right: correctAnswer }) }
  void session.command(command).then(isAsked => {
    if (isAsked && session.link.lobby.peek()?.phase === 'round') session.closeSheet()
  })
}

/** Returns the questions that the instructor prepared for the running lesson, followed by the mission's. */
function preparedQuestions(session: InstructorSession): QuestionCue[] {
  const mission = session.selectedMission()
  const running = session.runningPlan.value
  const own = (running === null ? [] : ownMaterialOf(running.plan)).filter(cue => cue.kind === 'question')
  const ofMission = (mission === null ? [] : missionQuestions(mission)).map(
    ({ text, options, correctAnswer }): QuestionCue => ({
      kind: 'question',
      text,
      options,
      ...(correctAnswer && { right: correctAnswer }),
    }),
  )
  return [...own, ...ofMission]
}

/** Form for polling the class with a prepared question or a new one. `initialText` selects the one to start with. */
export function PollForm({ session, lobby }: SessionProps) {
  const inRound = lobby.phase === 'round'
  const initialText = inRound ? (currentRunbookState(session, lobby).cue?.question ?? '') : initialQuestion.value
  const presets = preparedQuestions(session)
  // Two questions of a lesson may have the same text, so the list goes by index.
  const [presetIndex, setPresetIndex] = useState(
    initialText === '' ? 0 : presets.findIndex(({ text }) => text === initialText),
  )
  const [question, setQuestion] = useState(presets[presetIndex] ?? { ...EMPTY_QUESTION, text: initialText })
  // Loaded on demand, because its preview needs the Markdown libraries.
  const editor = useLoaded(() => import('../material/question-editor.tsx'), [])
  const refusal = canBeAsked(question) ? null : t.needs
  const submit = (): void => {
    const { text, options, right } = withoutEmptyOptions(question)
    if (refusal === null) askQuestion(session, { text, options, ...(right && { correctAnswer: right }) })
  }
  return (
    <Form class="ask-sheet" onSubmit={submit}>
      <p class="quiet">{inRound ? t.description : t.descriptionOutsideRound}</p>
      {presets.length > 0 && (
        <SelectField
          label={t.ready}
          value={presets[presetIndex]?.text === question.text ? presetIndex : -1}
          options={[-1, ...presets.keys()]}
          nameOf={index => (presets[index] === undefined ? t.own : headlineOf(presets[index].text))}
          onChange={index => {
            setPresetIndex(index)
            setQuestion(presets[index] ?? EMPTY_QUESTION)
          }}
        />
      )}
      {editor && (
        <editor.QuestionEditor
          question={question}
          nodes={selectedCluster(session)?.nodes ?? []}
          onChange={setQuestion}
        />
      )}
      <Button kind="primary" type="submit" icon={inRound ? 'pause' : 'people'} disabledReason={refusal}>
        {inRound ? t.send : t.sendAfter}
      </Button>
    </Form>
  )
}
