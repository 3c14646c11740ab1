import { logger } from '../infra/logger.ts'
import type { GroupCommitter } from './group-commit.ts'
import { StoreError } from './types.ts'

/** Minimum time between two log lines about the same failure. */
const REPEAT_INTERVAL_MS = 10_000

/**
 * Wraps a committer so that every failure of the storage is logged, whatever its caller does with it. Expected outcomes
 * such as 'stale-owner' are not failures. A line names the call, but never its arguments, which hold personal data.
 */
export function withFailureLog(groups: GroupCommitter): GroupCommitter {
  // The messages of failures contain no values, so there are only a few different ones.
  const recent = new Map<string, { readonly loggedAtMs: number; repeats: number }>()

  function log(callName: string, error: StoreError): void {
    // An outage fails every kind of call for one reason, whereas a refusal is specific to its call.
    const key = error.isRefusal ? `${callName} ${error.message}` : error.message
    const last = recent.get(key)
    if (last !== undefined && performance.now() - last.loggedAtMs < REPEAT_INTERVAL_MS) {
      last.repeats++
      return
    }
    recent.set(key, { loggedAtMs: performance.now(), repeats: 0 })
    const repeats =
      last === undefined || last.repeats === 0 ? '' : ` ${last.repeats} more failed since the last report.`
    logger.error({ err: error.message }, `The store call ${callName} failed.${repeats}`)
  }

  return {
    ...groups,
    submit(call, bytes) {
      const result = groups.submit(call, bytes)
      result.catch((error: unknown) => {
        if (
          error instanceof StoreError &&
          (error.isTransient || error.isRefusal || ['in-use', 'storage-limit'].includes(error.code))
        )
          log(call.name, error)
      })
      return result
    },
  }
}
