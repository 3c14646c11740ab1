import type { ApiResult } from './http.ts'

/**
 * `value` is the latest response, and stays the same object while it is unchanged. It is null before the first response
 * and after a refusal. `errorText` says why the latest request failed, or is null.
 */
export interface Polled<T> {
  value: T | null
  trouble: string | null
}

export interface Polling {
  /** Polls now, even after a refusal. Resolves once the result has been applied. */
  refresh: () => Promise<void>
  /** Stops polling and discards pending responses. */
  stop: () => void
}

/**
 * Polls immediately, every `intervalMs` while the page is visible, and when it becomes visible again. Calls `onChange`
 * when the state changes. Pauses after a refusal, because the server counts wrong keys.
 */
export function poll<T>(
  fetchValue: () => Promise<ApiResult<T>>,
  everyMs: number,
  onChange: (polled: Polled<T>) => void,
): Polling {
  let known: Polled<T> = { value: null, trouble: null }
  let begun = 0
  let shown = 0
  let isRefused = false
  async function refresh(): Promise<void> {
    const mine = ++begun
    const result = await fetchValue()
    // Ignore a response that a later one has overtaken.
    if (mine < shown) return
    shown = mine
    isRefused = !result.ok && result.passing !== true
    const isNews = result.ok && JSON.stringify(result.value) !== JSON.stringify(known.value)
    const value = isRefused ? null : isNews ? result.value : known.value
    const trouble = result.ok ? null : result.reason
    if (value === known.value && trouble === known.trouble) return
    known = { value, trouble }
    onChange(known)
  }
  const again = (): void => {
    if (!document.hidden && !isRefused) void refresh()
  }
  const timer = setInterval(again, everyMs)
  document.addEventListener('visibilitychange', again)
  void refresh()
  return {
    refresh,
    stop() {
      shown = Infinity
      clearInterval(timer)
      document.removeEventListener('visibilitychange', again)
    },
  }
}
