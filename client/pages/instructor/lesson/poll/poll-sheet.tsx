import { useState, useEffect } from 'preact/hooks'
import { signal } from '@preact/signals'
import { Dialog, Button, Form, SelectField } from '../../../../components/index.ts'
import { texts } from '#text/lesson-controls'
import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { PreparedQuestion } from '#shared/lesson/questions/mission-questions.ts'
import { ownMaterialOf } from '#shared/lesson/plans/cues.ts'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts as momentTexts } from '#text/ask-moment'
import { texts as voteTexts } from '#text/vote'
import { useDescribedQuestion } from '../puzzle.ts'
import type { SessionProps, InstructorSession } from '../../state/session.ts'
import { selectedCluster } from '../../state/session.ts'
import { useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { momentChannel } from '../../../../model/replay/moment-channel.ts'
import { askedFromReplay, finalDisclosureOf } from '../moment.tsx'
import { headlineOf } from '../names.ts'
import { canBeAsked, EMPTY_QUESTION, withoutEmptyOptions } from '../material/parts.tsx'
import { unaskedQuestions } from '../round-questions.ts'
import { currentRunbookState } from '../runbook-panel.tsx'
import { InstructorText } from '../../../../components/slides/instructor-text.tsx'
import { CorrectAnswerField } from './correct-answer-field.tsx'
import type { CorrectAnswer } from './correct-answer-field.tsx'
import { currentAdvice, VoteStatus } from './vote-state.tsx'
import './poll.css'

const t = texts.poll

/** Text of the question that the poll form opens with, or '' for the first preset. */
const initialQuestion = signal('')

/** Opens the poll dialog. Outside a round its form starts with `question`, and in one with a missed or due one. */
export function openPoll(session: InstructorSession, question = ''): void {
  initialQuestion.value = question
  session.sheet.value = 'ask'
}

/** Modal sheet for polling the class: first the form, then the vote. */
export function PollSheet({ session, lobby }: SessionProps) {
  const inRound = lobby.phase === 'round'
  const question = session.question.value
  const described = useDescribedQuestion(question)
  return (
    <div class="ask">
      <Dialog
        name="poll"
        title={question === null ? (inRound ? t.title : t.sendAfter) : question.open ? t.open : t.closed}
        onClose={session.closeSheet}
      >
        {question !== null ? (
          described && <VotePanel session={session} question={described} inRound={inRound} />
        ) : (
          <PollForm session={session} lobby={lobby} />
        )}
      </Dialog>
    </div>
  )
}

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
function PollForm({ session, lobby }: SessionProps) {
  const inRound = lobby.phase === 'round'
  const unasked = unaskedQuestions({ session, lobby })
  const missed = unasked.flatMap(({ text, isMissed }) => (isMissed ? text : []))
  const initialText = inRound
    ? (unasked.at(-1)?.text ?? currentRunbookState(session, lobby).cue?.question ?? '')
    : initialQuestion.value
  // The replay may move while the question is typed.
  const [offered] = useState(momentChannel.offered.peek())
  const presets = [...(offered === null ? [] : [offered.question]), ...preparedQuestions(session)]
  // Two questions of a lesson may have the same text, so the list goes by index.
  const [presetIndex, setPresetIndex] = useState(
    initialText === '' || (inRound && offered !== null) ? 0 : presets.findIndex(({ text }) => text === initialText),
  )
  const [question, setQuestion] = useState(presets[presetIndex] ?? { ...EMPTY_QUESTION, text: initialText })
  // Loaded on demand, because its preview needs the Markdown libraries.
  const editor = useLoaded(() => import('../material/question-editor.tsx'), [])
  const nameOf = (text: string | undefined): string =>
    text === undefined ? t.own : missed.includes(text) ? t.missed({ question: headlineOf(text) }) : headlineOf(text)
  const moment = presetIndex === 0 ? offered : null
  const refusal = canBeAsked(question) ? null : t.needs
  const submit = (): void => {
    const { text, options, right } = withoutEmptyOptions(question)
    if (refusal !== null) return
    askedFromReplay.value = moment && { text: text.trim(), moment }
    askQuestion(session, { text, options, ...(right && { correctAnswer: right }) })
  }
  return (
    <Form class="ask-sheet" onSubmit={submit}>
      <p class="quiet">{inRound ? t.description : t.descriptionOutsideRound}</p>
      {presets.length > 0 && (
        <SelectField
          label={t.ready}
          value={moment !== null || presets[presetIndex]?.text === question.text ? presetIndex : -1}
          options={[-1, ...presets.keys()]}
          nameOf={index => (index === 0 && offered !== null ? momentTexts.projected : nameOf(presets[index]?.text))}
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

interface VotePanelProps {
  session: InstructorSession
  question: QuestionView
  inRound: boolean
}

/** Shows a running poll: incoming votes, advice on the next step, and the controls. */
function VotePanel({ session, question, inRound }: VotePanelProps) {
  const { open, disclosure, correctAnswer, firstVote } = question
  const advice = currentAdvice(question)
  const isFullyRevealed = disclosure === finalDisclosureOf(question)
  const send = (command: InstructorCommand) => (): void => void session.command(command)
  const closeAndSend = (command: InstructorCommand) => (): void => {
    session.closeSheet()
    void session.command(command)
  }
  const buttonKind = (isNext: boolean): 'primary' | 'plain' => (isNext ? 'primary' : 'plain')
  return (
    <div class="ask-sheet">
      <p class="ask-text">
        <InstructorText text={question.text} />
      </p>
      <VoteStatus question={question} />
      <SyncedCorrectAnswer session={session} question={question} />
      <div class="instructor-row ask-keys">
        {open && (
          <Button
            kind={buttonKind(advice?.next === 'explain')}
            onClick={send({ kind: 'close-question', disclosure: 'nothing' })}
          >
            {voteTexts.stop}
          </Button>
        )}
        {firstVote === null && disclosure !== 'answer' && (
          <Button kind={buttonKind(advice?.next === 'talk')} onClick={send({ kind: 'vote-again' })}>
            {voteTexts.again}
          </Button>
        )}
        {disclosure === 'nothing' && (
          <Button kind={buttonKind(correctAnswer === null)} onClick={send({ kind: 'close-question' })}>
            {t.show}
          </Button>
        )}
        {disclosure !== 'answer' && (
          <Button
            kind={buttonKind(advice?.next === 'show')}
            disabledReason={correctAnswer === null ? voteTexts.unmarked : null}
            onClick={send({ kind: 'close-question', disclosure: 'answer' })}
          >
            {voteTexts.debrief}
          </Button>
        )}
        {inRound && (
          <Button kind={buttonKind(isFullyRevealed)} icon="play" onClick={closeAndSend({ kind: 'resume' })}>
            {t.goOn}
          </Button>
        )}
        <Button kind={isFullyRevealed && !inRound ? 'primary' : 'quiet'} onClick={closeAndSend({ kind: 'dismiss' })}>
          {inRound ? t.closeAndStayPaused : t.takeOff}
        </Button>
      </div>
    </div>
  )
}

/** Edits the correct answer stored on the server, keeping a local draft while the explanation is typed. */
function SyncedCorrectAnswer({ session, question: { options, correctAnswer } }: Omit<VotePanelProps, 'inRound'>) {
  const saved: CorrectAnswer = correctAnswer ?? { option: null, why: '' }
  const [draft, setDraft] = useState(saved)
  useEffect(() => setDraft(previous => ({ ...previous, option: saved.option })), [saved.option])
  useEffect(() => setDraft(previous => ({ ...previous, why: saved.why })), [saved.why])
  return (
    <CorrectAnswerField
      options={options}
      answer={draft}
      onChange={({ option, why }, isCommitted) => {
        setDraft({ option, why })
        if (isCommitted) void session.command({ kind: 'mark-answer', right: option === null ? null : { option, why } })
      }}
    />
  )
}
