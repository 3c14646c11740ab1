import { AssertionFailed } from '../../sim/model/assert.ts'
import { claimOf, readSolution } from './code/solution.ts'
import type { Solution, Task, Unread } from './code/solution.ts'
import { playSteps } from './play.ts'
import type { Impossible, Outcome } from './play.ts'
import type { Found } from './result.ts'

/** A code is checked by playing it again. What it says of its own result is compared, and never used. */

/** Why a code is refused. `runaway`: its moves are a flood that no round bears. */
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
/** `name`: whose it says that it is; null where not even that can be read. */
export type Checked = Accepted | { ok: false; refusal: CodeRefusal; name: string | null }

/** Checks one code that is for one of `tasks`, in steps as small as those of `playSteps`. */
export function* checkSteps(code: string, tasks: readonly Task[]): Generator<void, Checked, void> {
  const read = readSolution(code, tasks)
  if (!read.ok) return { ...read, name: null }
  const { task, solution } = read
  const { name, claimed } = solution
  try {
    const played = yield* playSteps(task.mission, task.exercise, solution.moves)
    if (!played.ok) return { ...played, name }
    const { earned, print } = claimOf(played.outcome)
    return earned === claimed.earned && print === claimed.print
      ? { ...read, outcome: played.outcome }
      : { ok: false, refusal: { code: 'does-not-follow', claimed: claimed.earned, earned }, name }
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
    return { ok: false, refusal: { code: 'runaway' }, name }
  }
}

/** What is kept of an accepted code. */
export const foundIn = ({ solution, outcome: { earned, offered, agreed } }: Accepted): Found => ({
  earned,
  offered,
  agreed,
  madeAtMs: solution.madeAtMs,
})
