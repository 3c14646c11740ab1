import { signal } from '@preact/signals'
import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt } from '#shared/lesson/sessions/cues.ts'
import type { InRound } from '../state/session.ts'

/** The cues whose vote this page has seen. */
const voted = signal<readonly string[]>([])
const cueKey = ({ beganMs, at }: RunningSession): string => `${beganMs} ${at.step} ${at.cue}`

/** From now on the space bar does not ask the question of this cue. */
export function markVoted(running: RunningSession): void {
  if (!voted.peek().includes(cueKey(running))) voted.value = [...voted.peek(), cueKey(running)]
}

/** The card on the wall, where the plan has a vote on it that is still to come; else null. */
export function cardToVoteOn({ session, lobby }: InRound): string | null {
  const running = session.running.value
  const slide = lobby.shown?.slide
  if (running === null || session.question.value !== null || voted.value.includes(cueKey(running))) return null
  const cue = cueAt(running.plan, running.at)
  return cue?.kind === 'card' && cue.isVoted === true && slide?.kind === 'card' && slide.card === cue.card
    ? cue.card
    : null
}
