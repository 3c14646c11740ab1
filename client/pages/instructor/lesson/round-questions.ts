// Which of a mission's questions is due in a round, and which the instructor has missed. In a lesson only the question
// that its plan calls for comes up. In a single round the question of every cue does, unless the trial student
// plays it alone.
//
// The tab stores what became of each question, because the debrief needs that after a reload too. It cannot know what
// was asked before it was opened, so it calls no earlier question missed.

import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { PreparedQuestion } from '#shared/lesson/questions/mission-questions.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { classTimeMs } from '../../../room/class-time.ts'
import { elapsedMsAt } from '../../../room/lobby-view.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
import { tryOr } from '../../../storage/safe-storage.ts'
import { getTabItem, setTabItem } from '../../../storage/tab-storage.ts'
import { isDirecting } from '../state/projection.ts'
import type { SessionProps } from '../state/session.ts'
import { currentRunbookState } from './runbook-panel.tsx'
import { hasPausedVote, pausedVoteOf } from './votes.ts'

/** A question is due this long after its cue, so that the students have met the situation. Simulated ms. */
const QUESTION_DELAY_MS = 15_000
/** A lesson's question stays due until it is asked, or its cue is this old. Simulated ms. */
const PLANNED_QUESTION_AGE_MS_MAX = 60_000

type QuestionStatus = 'unasked' | 'asked' | 'skipped'

interface QuestionLog {
  round: string
  /** When this tab first saw the round. */
  sinceMs: SimMs
  /** The questions that have come up or were asked, earliest first. */
  questions: readonly { text: string; status: QuestionStatus }[]
}

let log = tryOr<QuestionLog | null>(() => JSON.parse(getTabItem('round-questions') ?? 'null'), null)

function storeLog(next: QuestionLog): QuestionLog {
  setTabItem('round-questions', JSON.stringify(next))
  return (log = next)
}

/** Returns the log of the round that is being played or was played last. */
function logOf(lobby: LobbyView): QuestionLog {
  const round = `${lobby.code} ${lobby.round}`
  return log?.round === round ? log : storeLog({ round, sinceMs: elapsedMsAt(lobby, classTimeMs()), questions: [] })
}

/** Returns what became of a question in the latest round, or undefined if it has not come up. */
export const questionStatus = (lobby: LobbyView, text: string): QuestionStatus | undefined =>
  logOf(lobby).questions.find(question => question.text === text)?.status

export function setQuestionStatus(lobby: LobbyView, text: string, status: QuestionStatus): void {
  if (questionStatus(lobby, text) === status) return
  const { questions, ...rest } = logOf(lobby)
  storeLog({ ...rest, questions: [...questions.filter(question => question.text !== text), { text, status }] })
}

/** A question that has come up, and how long ago it did, in simulated ms. */
interface ReachedQuestion {
  text: string
  ageMs: number
  /** Whether it is due, or is about to be. */
  isCurrent: boolean
}

function reachedQuestions({ session, lobby }: SessionProps): ReachedQuestion[] {
  const { cueAges, questionAgeMs } = currentRunbookState(session, lobby)
  const running = session.runningPlan.value
  const mission = session.round.value?.mission
  if (running === null && lobby.isTrialRound === true) return []
  if (running === null)
    return cueAges.flatMap(({ cue: { question: text }, ageMs, isCurrent }) => (text ? { text, ageMs, isCurrent } : []))
  const text = mission && hasPausedVote(running) ? pausedVoteOf(mission)?.question : undefined
  if (text === undefined) return []
  const ageMs = questionAgeMs(text)
  return ageMs < 0 ? [] : [{ text, ageMs, isCurrent: ageMs <= PLANNED_QUESTION_AGE_MS_MAX }]
}

/** Records the questions that have come up in a running round, and the one that is being asked. */
export function trackQuestions({ session, lobby }: SessionProps): void {
  const asked = session.question.value
  if (asked !== null) setQuestionStatus(lobby, asked.text, 'asked')
  if (lobby.phase !== 'round' || session.classView.value === null) return
  const watchedMs = elapsedMsAt(lobby, classTimeMs()) - logOf(lobby).sinceMs
  for (const { text, ageMs } of reachedQuestions({ session, lobby }))
    if (ageMs - QUESTION_DELAY_MS <= watchedMs && questionStatus(lobby, text) === undefined)
      setQuestionStatus(lobby, text, 'unasked')
}

function findPrepared({ session }: SessionProps, text: string): PreparedQuestion | undefined {
  const mission = session.selectedMission()
  return mission === null ? undefined : missionQuestions(mission).find(question => question.text === text)
}

/** Returns the question that the bottom bar of a round offers now, if any. */
export function dueQuestion(props: SessionProps): PreparedQuestion | undefined {
  const due = reachedQuestions(props).find(({ isCurrent, ageMs }) => isCurrent && ageMs >= QUESTION_DELAY_MS)
  if (due === undefined || props.lobby.paused || isDirecting(props)) return undefined
  return (questionStatus(props.lobby, due.text) ?? 'unasked') === 'unasked' ? findPrepared(props, due.text) : undefined
}

/** Returns the questions that wait under Ask, earliest first. One is missed once its moment has passed. */
export function unaskedQuestions(props: SessionProps): { text: string; isMissed: boolean }[] {
  const { session, lobby } = props
  const isRunning = lobby.phase === 'round' && session.classView.value !== null
  if (!isRunning && lobby.phase !== 'debrief') return []
  const current = isRunning ? reachedQuestions(props).find(({ isCurrent }) => isCurrent) : undefined
  const isEarly = current !== undefined && current.ageMs < QUESTION_DELAY_MS
  return logOf(lobby)
    .questions.filter(({ text, status }) => status === 'unasked' && findPrepared(props, text))
    .map(({ text }) => ({ text, isMissed: text !== current?.text }))
    .filter(({ isMissed }) => isMissed || !isEarly)
}
