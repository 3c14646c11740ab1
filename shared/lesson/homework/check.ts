import { AssertionFailed } from '../../sim/model/assert.ts'
import { reportedResultOf, readSolution } from './code/solution.ts'
import type { Solution, Task, Unread } from './code/solution.ts'
import { playSteps } from './play.ts'
import type { Impossible, Outcome } from './play.ts'
import type { Found } from './result.ts'

/** Verifies a homework code by replaying it. The result stated in the code is only compared, never trusted. */

/** Why a code is rejected. `runaway` means that its moves produce more facts than a round allows. */
export type CodeRefusal =
  | Unread
  | Impossible
  | { code: 'runaway' }
  | { code: 'does-not-follow'; claimed: number; earned: number }

export interface Accepted {
  ok: true
  task: Task
  solution: Solution
  outcome: Outcome
}
/** In a rejection, `name` is the author stated in the code, or null if that is unreadable. */
export type Checked = Accepted | { ok: false; refusal: CodeRefusal; name: string | null }

/** Verifies a code for one of `tasks`. Yields as often as `playSteps`. */
export function* checkSteps(code: string, tasks: readonly Task[]): Generator<void, Checked, void> {
  const read = readSolution(code, tasks)
  if (!read.ok) return { ...read, name: null }
  const { task, solution } = read
  const { name, claimed } = solution
  try {
    const played = yield* playSteps(task.mission, task.exercise, solution.moves)
    if (!played.ok) return { ...played, name }
    const { earned, print } = reportedResultOf(played.outcome)
    return earned === claimed.earned && print === claimed.print
      ? { ...read, outcome: played.outcome }
      : { ok: false, refusal: { code: 'does-not-follow', claimed: claimed.earned, earned }, name }
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
    return { ok: false, refusal: { code: 'runaway' }, name }
  }
}

/** Returns the result to store for an accepted code. */
export const foundIn = ({ solution, outcome: { earned, offered, agreed } }: Accepted): Found => ({
  earned,
  offered,
  agreed,
  madeAtMs: solution.madeAtMs,
})
