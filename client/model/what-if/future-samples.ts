// Chooses the futures that show whether the answer to a what-if question was luck.
//
// A press that was right in the round can be wrong in a future with other timing, and would then cause a violation that
// no student is to blame for. So a future repeats only the students' mistakes, and correct bots make their other moves.

import type { ForkChange } from '#shared/recording/fork/change.ts'
import type { FutureSample } from '#shared/review/story/safe-futures.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { RoundStory } from '#shared/review/story/story.ts'
import type { ReplayRound } from '../replay/replay.ts'

export const FUTURE_COUNT = 50

/** Delegates every press except the mistakes and the other steps in handling the same message or request. */
function delegateSoundMoves({ replayed: { recording, facts }, mistakes }: ReplayRound): ForkChange[] {
  const { nodes, settings } = recording.header
  // In a challenge, the presses choose a design, which does not depend on timing.
  if (settings.stage === 'challenge') return []
  const presses = inputsOf(recording).flatMap((input, index) =>
    input.kind === 'act' ? { ...input, index, subject: input.action.message ?? input.action.request ?? index } : [],
  )
  const wrong = mistakes.flatMap(({ fact, node }) => {
    const move = facts[fact]
    if (move?.kind !== 'acted' || move.rule !== null) return []
    return (
      presses.findLast(
        ({ seat, action, atMs }) => nodes[seat] === node && action.kind === move.action.kind && atMs <= move.atMs,
      ) ?? []
    )
  })
  return presses
    .filter(press => !wrong.some(({ seat, subject }) => seat === press.seat && subject === press.subject))
    .map(({ index }) => ({ kind: 'delegate', input: index }))
}

/** Returns two samples with the same seeds for each of a story's questions: with its change, and without. */
export function futureSamplesOf(round: ReplayRound, story: RoundStory): [FutureSample, FutureSample][] {
  const delegations = delegateSoundMoves(round)
  return story.questions.map(({ plan, untilMs }) => {
    const sampleWith = (changes: readonly ForkChange[]): FutureSample => ({
      plan: { atMs: plan.atMs, changes: [...changes, ...delegations] },
      untilMs,
      count: FUTURE_COUNT,
      invariant: story.cause?.effect.invariant ?? null,
    })
    return [sampleWith(plan.changes), sampleWith([])]
  })
}
