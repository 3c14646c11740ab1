import { signal } from '@preact/signals'
import type { RunningLesson } from '#shared/classroom/lesson/plan.ts'
import { cueAt, roundCueAt } from '#shared/lesson/plans/cues.ts'
import { missionQuestions } from '#shared/lesson/questions/mission-questions.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SessionProps } from '../state/session.ts'

/** Keys of the cues (items of the lesson plan) whose poll has already run on this page. */
const votedCues = signal<readonly string[]>([])
const cueKey = ({ beganMs, at }: RunningLesson): string => `${beganMs} ${at.step} ${at.cue}`

/** Records that the current cue's poll has run, so that Space does not start it again. */
export function markVoted(running: RunningLesson): void {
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

// A lesson pauses its first round for one vote. The notes repeat its answer in the debrief.

/** Returns whether the plan calls for a vote in the round that is being played or was played last. */
export const hasPausedVote = ({ plan, played }: RunningLesson): boolean =>
  roundCueAt(plan, played.at(-1))?.isVoted === true

/** Returns the mission's first question about a fault. `answer` is empty if it depends on the round. */
export function pausedVoteOf(mission: Mission): { question: string; answer: string } | undefined {
  const cue = Object.entries(mission.lesson.cues).find(([id, { question }]) => id !== 'opening' && question)?.[1]
  const prepared = missionQuestions(mission).find(({ text }) => text === cue?.question)
  if (prepared === undefined) return undefined
  const { text, options, correctAnswer } = prepared
  return { question: text, answer: correctAnswer ? `${options[correctAnswer.option]}. ${correctAnswer.why}` : '' }
}
