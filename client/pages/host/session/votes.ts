import { signal } from '@preact/signals'
import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt } from '#shared/lesson/sessions/cues.ts'
import type { InRound } from '../state/session.ts'

/** Keys of the cues whose poll has already run on this page. */
const voted = signal<readonly string[]>([])
const cueKey = ({ beganMs, at }: RunningSession): string => `${beganMs} ${at.step} ${at.cue}`

/** Records that the current cue's poll has run, so that Space does not start it again. */
export function markVoted(running: RunningSession): void {
  if (!voted.peek().includes(cueKey(running))) voted.value = [...voted.peek(), cueKey(running)]
}

/** Returns the id of the projected card if the plan calls for a vote on it that has not run yet, otherwise null. */
export function cardToVoteOn({ session, lobby }: InRound): string | null {
  const running = session.running.value
  const slide = lobby.shown?.slide
  if (running === null || session.question.value !== null || voted.value.includes(cueKey(running))) return null
  const cue = cueAt(running.plan, running.at)
  return cue?.kind === 'card' && cue.isVoted === true && slide?.kind === 'card' && slide.card === cue.card
    ? cue.card
    : null
}
