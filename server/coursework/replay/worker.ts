// The worker thread of `ReplayPool`.

import { verifiedResultOf, verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import type { CodeRejection } from '#shared/lesson/homework/check.ts'
import type { VerifiedResult } from '#shared/lesson/homework/result.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { missionOf } from '#shared/missions/index.ts'
import { startThreadCpuTimer } from '../../infra/thread-cpu.ts'

export interface ReplayJob {
  readonly exercise: Exercise
  readonly homeworkCode: string
  readonly cpuMsMax: number
  /** One shared byte, which the pool sets to 1 when nobody waits for the result any more. */
  readonly cancelled: Uint8Array
}

export type ReplayVerdict = { ok: true; result: VerifiedResult } | { ok: false; refusal: CodeRejection['code'] }

/**
 * Verifies a homework code. Stops with the refusal `runaway` if it is cancelled or exceeds its CPU time. Time that the
 * thread spends waiting for a core does not count, so a busy machine refuses no more codes than an idle one.
 */
export default function replay({ exercise, homeworkCode, cpuMsMax, cancelled }: ReplayJob): ReplayVerdict {
  const steps = verifyCodeInSteps(homeworkCode, [{ exercise, mission: missionOf({ missionId: exercise.mission }) }])
  const cpuMs = startThreadCpuTimer()
  while (Atomics.load(cancelled, 0) === 0 && cpuMs() < cpuMsMax) {
    const { done, value } = steps.next()
    if (done === true)
      return value.ok ? { ok: true, result: verifiedResultOf(value) } : { ok: false, refusal: value.refusal.code }
  }
  return { ok: false, refusal: 'runaway' }
}
