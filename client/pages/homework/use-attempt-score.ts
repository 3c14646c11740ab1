import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import type { HomeworkScore } from '#shared/lesson/homework/result.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import type { Attempt } from './homework.ts'

/** Replays an attempt as the server will, and returns its score. Null until the replay has finished. */
export function useAttemptScore({ mission, exercise }: HomeworkTask, attempt: Attempt | null): HomeworkScore | null {
  const played = useTimeSliced(
    () => attempt && replayAttemptInSteps(mission, exercise, attempt.solution.moves),
    [attempt?.code],
  )
  return played?.ok === true ? scoreOf(played.outcome.result) : null
}
