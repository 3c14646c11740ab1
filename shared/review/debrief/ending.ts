import type { Recording } from '../../recording/format.ts'
import type { ClosingQuestion, StartPositionOutcome } from '../../sim/model/start-position.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { replayWithObservers } from './observed-replay.ts'

/**
 * Replays rounds that began at a start position and returns their endings, in the order of `recordings`. Yields often.
 */
export function* findEndingsInSteps(
  mission: Mission,
  closing: ClosingQuestion,
  recordings: readonly Recording[],
): Generator<void, StartPositionOutcome[], void> {
  const endings: StartPositionOutcome[] = []
  for (const recording of recordings) {
    const watch = closing.watch()
    yield* replayWithObservers(mission, recording, [watch])
    endings.push(watch.outcome())
  }
  return endings
}

/** Counts the rounds with each verdict, most common first. */
export function countVerdicts(endings: readonly StartPositionOutcome[]): { verdict: string; rounds: number }[] {
  return [...new Set(endings.map(({ verdict }) => verdict))]
    .map(verdict => ({ verdict, rounds: endings.filter(ending => ending.verdict === verdict).length }))
    .toSorted((a, b) => b.rounds - a.rounds)
}
