// Verifies a homework code (a student's solution, encoded as text) by replaying it. The code states no result, only a
// fingerprint of the round that the replay must reproduce.

import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { AssertionFailed } from '../../sim/model/assert.ts'
import { fingerprintOf, decodeSolution } from './code/solution.ts'
import type { Solution, HomeworkTask, SolutionDecodeFailure } from './code/solution.ts'
import { replayAttemptInSteps } from './play.ts'
import type { ImpossibleMove, AttemptOutcome, SkippedQuestion } from './play.ts'
import { COUNTING_VERSION } from './result.ts'
import type { VerifiedResult } from './result.ts'

/** Why a code is rejected. `runaway` means that its moves produce more facts than a round allows. */
export type CodeRejection =
  | SolutionDecodeFailure
  | ImpossibleMove
  | SkippedQuestion
  | { code: 'runaway' }
  | { code: 'does-not-follow' }

export interface AcceptedCode {
  ok: true
  task: HomeworkTask
  solution: Solution
  round: SoloRoundOptions
  outcome: AttemptOutcome
}
/** In a rejection, `name` is the author stated in the code, or null if that is unreadable. */
export type CodeCheckResult = AcceptedCode | { ok: false; refusal: CodeRejection; name: string | null }

/** Verifies a code for one of `tasks`. Yields as often as `replayAttemptInSteps`. */
export function* verifyCodeInSteps(
  code: string,
  tasks: readonly HomeworkTask[],
): Generator<void, CodeCheckResult, void> {
  const parsed = decodeSolution(code, tasks)
  if (!parsed.ok) return { ...parsed, name: null }
  const { task, solution, round } = parsed
  const { name } = solution
  try {
    const played = yield* replayAttemptInSteps(task.mission, round, solution.moves)
    if (!played.ok) return { ...played, name }
    return fingerprintOf(played.outcome.digest) === solution.fingerprint
      ? { ...parsed, outcome: played.outcome }
      : { ok: false, refusal: { code: 'does-not-follow' }, name }
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
    return { ok: false, refusal: { code: 'runaway' }, name }
  }
}

/** Returns the result to store for an accepted code. */
export const verifiedResultOf = ({ solution, outcome }: AcceptedCode): VerifiedResult => ({
  result: outcome.result,
  counting: COUNTING_VERSION,
  madeAtMs: solution.createdAtMs,
})
