// Replays the homework rounds that students have handed in.

import { useEffect, useState } from 'preact/hooks'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import type { CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { fetchSubmission } from '../../../api/work.ts'
import { runInSlices } from '../../../model/run-in-slices.ts'

const RETRY_DELAY_MS = 3_000
/** The results of the replays appear in at most this many steps, because each step renders the whole table. */
const UPDATES_MAX = 40

const submissionKey = ({ student, submission }: SubmittedPiece): string => `${student} ${submission.n}`

/**
 * Fetches and replays the submitted rounds one at a time. Returns a function that looks up a submission's result, which
 * is undefined until its replay has finished.
 */
export function useReplayResults(
  access: ClassAccess,
  task: HomeworkTask,
  pieces: readonly SubmittedPiece[],
): (piece: SubmittedPiece) => CodeCheckResult | undefined {
  const [results, setResults] = useState<ReadonlyMap<string, CodeCheckResult>>(new Map())
  const batch = pieces
    .filter(piece => !results.has(submissionKey(piece)))
    .slice(0, Math.ceil(pieces.length / UPDATES_MAX))
  const [next] = batch
  useEffect(() => {
    if (next === undefined) return
    const controller = new AbortController()
    const finished = new Map<string, CodeCheckResult>()
    const play = async (): Promise<void> => {
      for (const piece of batch.slice(finished.size)) {
        const response = await fetchSubmission(access, piece)
        if (controller.signal.aborted) return
        if (!response.ok) return void setTimeout(begin, RETRY_DELAY_MS)
        const { content } = response.value
        const steps = verifyCodeInSteps(typeof content === 'string' ? content : '', [task])
        finished.set(submissionKey(piece), await runInSlices(steps, controller.signal))
      }
      setResults(previous => new Map([...previous, ...finished]))
    }
    const begin = (): void => {
      if (!controller.signal.aborted)
        play().catch((error: unknown) => controller.signal.aborted || console.error(error))
    }
    begin()
    return () => controller.abort()
  }, [next && submissionKey(next)])
  return piece => results.get(submissionKey(piece))
}
