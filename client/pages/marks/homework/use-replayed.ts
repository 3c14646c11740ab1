import { useEffect, useState } from 'preact/hooks'
import { checkCodeSteps } from '#shared/lesson/homework/check.ts'
import type { CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { fetchSubmission } from '../../../link/api/work.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { runInSlices } from '../../../model/what-if/in-slices.ts'

const RETRY_DELAY_MS = 3_000

const submissionKey = ({ student, submission }: SubmittedPiece): string => `${student} ${submission.n}`

/**
 * Fetches and replays the submitted rounds one at a time. The returned lookup gives undefined for a round that is not
 * finished yet.
 */
export function useReplayed(
  access: ClassAccess,
  task: HomeworkTask,
  pieces: readonly SubmittedPiece[],
): (piece: SubmittedPiece) => CodeCheckResult | undefined {
  const [results, setResults] = useState<ReadonlyMap<string, CodeCheckResult>>(new Map())
  const next = pieces.find(piece => !results.has(submissionKey(piece)))
  useEffect(() => {
    if (next === undefined) return
    const controller = new AbortController()
    const play = async (): Promise<void> => {
      const response = await fetchSubmission(access, next)
      if (controller.signal.aborted) return
      if (!response.ok) return void setTimeout(begin, RETRY_DELAY_MS)
      const { content } = response.value
      const checked = await runInSlices(
        checkCodeSteps(typeof content === 'string' ? content : '', [task]),
        controller.signal,
        () => undefined,
      )
      setResults(previous => new Map([...previous, [submissionKey(next), checked]]))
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
