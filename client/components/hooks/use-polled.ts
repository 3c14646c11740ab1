import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import type { Access } from '../../link/api/access.ts'
import type { ApiResult } from '../../link/api/http.ts'
import { poll } from '../../link/api/polling.ts'
import type { Polled, Polling } from '../../link/api/polling.ts'

/** Polls `fetchValue` for a class, as described at `poll`. Sends no request if the key is empty. */
export function usePolled<T>(
  fetchValue: (access: Access) => Promise<ApiResult<T>>,
  { code, key }: Access,
  everyMs: number,
): Polled<T> & Pick<Polling, 'refresh'> {
  const [polled, setPolled] = useState<Polled<T>>({ value: null, trouble: null })
  const polling = useRef<Polling | null>(null)
  useEffect(() => {
    polling.current = key === '' ? null : poll(() => fetchValue({ code, key }), everyMs, setPolled)
    return polling.current?.stop
  }, [fetchValue, code, key, everyMs])
  return { ...polled, refresh: useCallback(async () => polling.current?.refresh(), []) }
}
