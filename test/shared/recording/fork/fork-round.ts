import type { ForkChange } from '#shared/recording/fork/run.ts'
import { runForkIncrementally } from '#shared/recording/fork/run.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'

/** Forks a replayed round, and runs the fork to the round's end. */
export function forkRound(
  { mission, recording, endMs, facts }: ReplayResult,
  atMs: number,
  changes: readonly ForkChange[] = [],
): Recording {
  const origin = { mission, header: recording.header, inputs: inputsOf(recording), endMs, facts }
  return runToCompletion(runForkIncrementally(origin, { atMs, changes }))
}
