import { solve } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeAttempt, fingerprintOf } from '#shared/lesson/homework/code/solution.ts'
import { finishAttemptInSteps, startAttempt } from '#shared/lesson/homework/play.ts'
import { homeworkRoundOf } from '#shared/lesson/homework/round.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { openHomeworkClass } from '../loop/homework-codes.ts'

const ANSWER_WAIT_MS = 60_000

export const skippedQuestions: Attack = {
  description: 'a student gives one right answer, skips the other questions, and hands in that round',
  async run({ target: { url } }) {
    const { task, eve, handIn } = await openHomeworkClass(url, { mission: 'election' })
    const { mission, exercise } = task
    const { solution, recording } = solve(task)
    const attempt = startAttempt(mission, homeworkRoundOf(mission, exercise, solution.seed))
    const first = recording.entries.flatMap(entry =>
      entry.t === 'input' && entry.input.kind === 'act' ? entry.input : [],
    )[0]!
    runToCompletion(attempt.runTo(first.atMs))
    attempt.submit(first)
    const { digest, result } = runToCompletion(finishAttemptInSteps(mission, attempt))
    const forged = { ...solution, moves: solution.moves.slice(0, 1), fingerprint: fingerprintOf(digest) }
    const status = await handIn(eve, encodeAttempt(task, forged), AbortSignal.timeout(ANSWER_WAIT_MS))
    const summary = `the round, which would score ${result.percent}, was answered ${status}`
    assertBlocked(status === 422, summary)
    return summary
  },
}
