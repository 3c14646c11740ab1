import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import type { ClassAccess, ApiResult } from '../../api/http.ts'
import { poll } from '../../api/polling.ts'
import type { PollState, Poller } from '../../api/polling.ts'

/**
 * Calls `fetchValue` every `intervalMs` and returns the latest value or error. See `poll` for details. Sends no request
 * if the access key is empty.
 */
export function usePolled<T>(
  fetchValue: (access: ClassAccess) => Promise<ApiResult<T>>,
  { code, key }: ClassAccess,
  intervalMs: number,
): PollState<T> & Pick<Poller, 'refresh'> {
  const [polled, setPolled] = useState<PollState<T>>({ value: null, errorText: null })
  const polling = useRef<Poller | null>(null)
  useEffect(() => {
    polling.current = key === '' ? null : poll(() => fetchValue({ code, key }), intervalMs, setPolled)
    return polling.current?.stop
  }, [fetchValue, code, key, intervalMs])
  return { ...polled, refresh: useCallback(async () => polling.current?.refresh(), []) }
}
