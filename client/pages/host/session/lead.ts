import { signal } from '@preact/signals'
import type { CuePosition, RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt, cuePositionsFrom, wasPlayed } from '#shared/lesson/sessions/cues.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { marksPath } from '../../../components/class/marks-link.tsx'
import { setTabItem, getTabItem } from '../../../link/storage/tab.ts'
import { texts } from '../../../texts/session.ts'
import { texts as voteTexts } from '../../../texts/vote.ts'
import { adviceNow } from '../lesson/ask/vote-state.tsx'
import type { InRound, Session } from '../state/session.ts'
import { cueName } from './names.ts'
import { cardToVoteOn } from './votes.ts'

/** Determines what "next" and "back" do between rounds while a session plan runs or a slide is shown. */

/** A navigation action and the label of its button. */
export interface Move {
  label: string
  run(): void
}

/**
 * Whether this page shows the projector view instead of the instructor view. Persisted so that a reload does not
 * project student names.
 */
export const isOneScreen = signal(getTabItem('one-screen') !== null)

export function switchScreen(): void {
  isOneScreen.value = !isOneScreen.value
  setTabItem('one-screen', isOneScreen.value ? 'on' : null)
  // If the browser refuses full screen, the projector view fills the window.
  const change = isOneScreen.value ? document.documentElement.requestFullscreen?.() : document.exitFullscreen?.()
  change?.catch(() => undefined)
}

const commanding = (session: Session, label: string, command: InstructorCommand): Move => ({
  label,
  run: () => void session.command(command),
})

/** Goes to a cue, first dismissing any poll that would cover it. */
export async function goTo(session: Session, at: CuePosition): Promise<void> {
  if (session.question.peek() !== null) await session.command({ kind: 'dismiss' })
  await session.command({ kind: 'session-go', ...at })
}

/** Returns the next step of a poll: a second vote if advised, then the votes, the answer, and dismissal. */
function afterQuestion(session: Session, question: QuestionView): Move {
  const { disclosure: shows, correctAnswer: right } = question
  if (adviceNow(question)?.next === 'talk') return commanding(session, voteTexts.again, { kind: 'vote-again' })
  if (shows === 'nothing') return commanding(session, texts.next.votes, { kind: 'close-question' })
  return shows === 'votes' && right !== null
    ? commanding(session, texts.next.answer, { kind: 'close-question', disclosure: 'answer' })
    : commanding(session, texts.next.dismiss, { kind: 'dismiss' })
}

/** Returns the action bound to Space. Null during a round, or if there is neither a session plan nor a slide. */
export function nextMove({ session, lobby }: InRound): Move | null {
  const running = session.running.value
  const question = session.question.value
  if (lobby.phase === 'round' || (running === null && lobby.shown === undefined)) return null
  if (question !== null) return afterQuestion(session, question)
  if (running === null) return commanding(session, texts.next.takeOff, { kind: 'show', slide: null })
  const { plan, at } = running
  const card = cardToVoteOn({ session, lobby })
  // Imported on demand to keep the cards out of the initial bundle.
  if (card !== null)
    return {
      label: texts.presenter.askAll,
      run: () => void import('./card-question.ts').then(({ startCardPoll }) => startCardPoll(session, card)),
    }
  if (cueAt(plan, at)?.kind === 'round' && !wasPlayed(running, at))
    return lobby.phase === 'briefing' && lobby.shown === undefined
      ? commanding(session, texts.next.start, { kind: 'start', chaos: true })
      : commanding(session, texts.next.brief, { kind: 'session-go', ...at })
  return onwards(session, running)
}

/** Returns the action that skips the current card's vote, or null if no vote is pending. */
export function skipVoteMove(props: InRound): Move | null {
  const running = props.session.running.value
  return running === null || cardToVoteOn(props) === null
    ? null
    : { ...onwards(props.session, running), label: texts.next.skipVote }
}

/** Returns the action that goes to the next cue or, after the last cue, opens the grades. */
function onwards(session: Session, running: RunningSession): Move {
  const { plan, at } = running
  const [next] = cuePositionsFrom(running, at, 1)
  const cue = next && cueAt(plan, next)
  if (next !== undefined && cue !== undefined) return { label: cueName(plan, cue), run: () => void goTo(session, next) }
  // The grades page has student names, which must not be projected.
  if (isOneScreen.value) return { label: texts.presenter.notesAgain, run: switchScreen }
  return {
    label: texts.next.marks,
    run: () => void open(marksPath(session.code, session.secret), '_blank', 'noreferrer'),
  }
}

/** Returns the action bound to the left arrow. Null at the first cue and during a round. */
export function backMove({ session, lobby }: InRound): Move | null {
  const running = session.running.value
  const before = running === null || lobby.phase === 'round' ? undefined : cuePositionsFrom(running, running.at, -1)[0]
  return before === undefined ? null : { label: texts.next.back, run: () => void goTo(session, before) }
}

export const isBlanked = ({ shown }: InRound['lobby']): boolean =>
  shown !== undefined && (shown.isBlanked || shown.slide.kind === 'blank')

export function switchBlank({ session, lobby }: InRound): void {
  void session.command({ kind: 'blank', on: !isBlanked(lobby) })
}
