import { signal } from '@preact/signals'
import type { CueAt, RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt, placesFrom, wasPlayed } from '#shared/lesson/sessions/cues.ts'
import type { HostCommand } from '#shared/wire/messages.ts'
import type { AskedQuestion } from '#shared/wire/question.ts'
import { marksPath } from '../../../components/class/marks-link.tsx'
import { keepInTab, keptInTab } from '../../../link/storage/tab.ts'
import { texts } from '../../../texts/session.ts'
import { texts as voteTexts } from '../../../texts/vote.ts'
import { adviceNow } from '../lesson/ask/vote-state.tsx'
import type { InRound, Session } from '../state/session.ts'
import { cueName } from './names.ts'
import { cardToVoteOn } from './votes.ts'

/** What the keys of a session do now, between rounds. */

/** What a key will do, in words, and the doing. */
export interface Move {
  words: string
  run(): void
}

/** Whether this page shows the wall in place of the cockpit. A reload must not put names on the projector. */
export const isOneScreen = signal(keptInTab('one-screen') !== null)

export function switchScreen(): void {
  isOneScreen.value = !isOneScreen.value
  keepInTab('one-screen', isOneScreen.value ? 'on' : null)
  // A browser may refuse, and then the wall fills its window.
  const change = isOneScreen.value ? document.documentElement.requestFullscreen?.() : document.exitFullscreen?.()
  change?.catch(() => undefined)
}

const commanding = (session: Session, words: string, command: HostCommand): Move => ({
  words,
  run: () => void session.command(command),
})

/** Goes to a cue. A question that is still on the screens would cover it. */
export async function goTo(session: Session, at: CueAt): Promise<void> {
  if (session.question.peek() !== null) await session.command({ kind: 'dismiss' })
  await session.command({ kind: 'session-go', ...at })
}

/** A question goes from its vote to a second one where that is advised, the votes, its answer, and off the screens. */
function afterQuestion(session: Session, question: AskedQuestion): Move {
  const { shows, right } = question
  if (adviceNow(question)?.next === 'talk') return commanding(session, voteTexts.again, { kind: 'vote-again' })
  if (shows === 'nothing') return commanding(session, texts.next.votes, { kind: 'close-question' })
  return shows === 'votes' && right !== null
    ? commanding(session, texts.next.answer, { kind: 'close-question', shows: 'answer' })
    : commanding(session, texts.next.dismiss, { kind: 'dismiss' })
}

/** The space bar. Null in a round, and where there is neither a session nor a slide. */
export function nextMove({ session, lobby }: InRound): Move | null {
  const running = session.running.value
  const question = session.question.value
  if (lobby.phase === 'round' || (running === null && lobby.shown === undefined)) return null
  if (question !== null) return afterQuestion(session, question)
  if (running === null) return commanding(session, texts.next.takeOff, { kind: 'show', slide: null })
  const { plan, at } = running
  const card = cardToVoteOn({ session, lobby })
  // The cards are no part of what a cockpit loads at first.
  if (card !== null)
    return {
      words: texts.presenter.ask,
      run: () => void import('./card-question.ts').then(({ askCard }) => askCard(session, card)),
    }
  if (cueAt(plan, at)?.kind === 'round' && !wasPlayed(running, at))
    return lobby.phase === 'briefing' && lobby.shown === undefined
      ? commanding(session, texts.next.start, { kind: 'start', chaos: true })
      : commanding(session, texts.next.brief, { kind: 'session-go', ...at })
  return onwards(session, running)
}

/** Goes on without the vote that the space bar would call; null where it would not. */
export function skipVoteMove(props: InRound): Move | null {
  const running = props.session.running.value
  return running === null || cardToVoteOn(props) === null
    ? null
    : { ...onwards(props.session, running), words: texts.next.skipVote }
}

/** To the next cue, and after the last one to the marks. */
function onwards(session: Session, running: RunningSession): Move {
  const { plan, at } = running
  const [next] = placesFrom(running, at, 1)
  const cue = next && cueAt(plan, next)
  if (next !== undefined && cue !== undefined) return { words: cueName(plan, cue), run: () => void goTo(session, next) }
  // The marks have names, which a projector must not show.
  if (isOneScreen.value) return { words: texts.presenter.notesAgain, run: switchScreen }
  return {
    words: texts.next.marks,
    run: () => void open(marksPath(session.code, session.secret), '_blank', 'noreferrer'),
  }
}

/** The left arrow; null at the first cue, and in a round. */
export function backMove({ session, lobby }: InRound): Move | null {
  const running = session.running.value
  const before = running === null || lobby.phase === 'round' ? undefined : placesFrom(running, running.at, -1)[0]
  return before === undefined ? null : { words: texts.next.back, run: () => void goTo(session, before) }
}

export const isBlanked = ({ shown }: InRound['lobby']): boolean =>
  shown !== undefined && (shown.isBlanked || shown.slide.kind === 'blank')

export function switchBlank({ session, lobby }: InRound): void {
  void session.command({ kind: 'blank', on: !isBlanked(lobby) })
}
