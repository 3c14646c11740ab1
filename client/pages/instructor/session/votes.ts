import { signal } from '@preact/signals'
import type { RunningSession } from '#shared/classroom/session/plan.ts'
import { cueAt } from '#shared/lesson/sessions/cues.ts'
import type { SessionProps } from '../state/session.ts'

/** Keys of the cues (items of the session plan) whose poll has already run on this page. */
const votedCues = signal<readonly string[]>([])
const cueKey = ({ beganMs, at }: RunningSession): string => `${beganMs} ${at.step} ${at.cue}`

/** Records that the current cue's poll has run, so that Space does not start it again. */
export function markVoted(running: RunningSession): void {
  if (!votedCues.peek().includes(cueKey(running))) votedCues.value = [...votedCues.peek(), cueKey(running)]
}

/** Returns the id of the projected card if the plan calls for a vote on it that has not run yet, otherwise null. */
export function conceptCardToVoteOn({ session, lobby }: SessionProps): string | null {
  const running = session.runningPlan.value
  const slide = lobby.shown?.slide
  if (running === null || session.question.value !== null || votedCues.value.includes(cueKey(running))) return null
  const cue = cueAt(running.plan, running.at)
  return cue?.kind === 'card' && cue.isVoted === true && slide?.kind === 'card' && slide.card === cue.card
    ? cue.card
    : null
}
