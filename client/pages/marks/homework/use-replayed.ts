import { useEffect, useState } from 'preact/hooks'
import { checkCodeSteps } from '#shared/lesson/homework/check.ts'
import type { CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { fetchSubmission } from '../../../link/api/work.ts'
import type { Access } from '../../../link/api/access.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'

const RETRY_DELAY_MS = 3_000

const keyOf = ({ student, submission: handed }: SubmittedPiece): string => `${student} ${handed.n}`

/**
 * Fetches and replays the submitted rounds one at a time. The returned lookup gives undefined for a round that is not
 * finished yet.
 */
export function useReplayed(
  access: Access,
  task: HomeworkTask,
  pieces: readonly SubmittedPiece[],
): (piece: SubmittedPiece) => CodeCheckResult | undefined {
  const [done, setDone] = useState<ReadonlyMap<string, CodeCheckResult>>(new Map())
  const next = pieces.find(piece => !done.has(keyOf(piece)))
  useEffect(() => {
    if (next === undefined) return
    const mine = new AbortController()
    const play = async (): Promise<void> => {
      const response = await fetchSubmission(access, next)
      if (mine.signal.aborted) return
      if (!response.ok) return void setTimeout(begin, RETRY_DELAY_MS)
      const { content } = response.value
      const checked = await inSlices(
        checkCodeSteps(typeof content === 'string' ? content : '', [task]),
        mine.signal,
        () => undefined,
      )
      setDone(before => new Map([...before, [keyOf(next), checked]]))
    }
    const begin = (): void => {
      if (!mine.signal.aborted) play().catch((error: unknown) => mine.signal.aborted || console.error(error))
    }
    begin()
    return () => mine.abort()
  }, [next && keyOf(next)])
  return piece => done.get(keyOf(piece))
}
