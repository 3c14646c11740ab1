import type { ApiResult } from './http.ts'

/**
 * `value` is the latest response, and stays the same object while it is unchanged. It is null before the first response
 * and after a refusal (a permanent error, such as a wrong key). `errorText` says why the latest request failed, or is
 * null.
 */
export interface PollState<T> {
  value: T | null
  errorText: string | null
}

export interface Poller {
  /** Polls now, even after a refusal. Resolves once the result has been applied. */
  refresh: () => Promise<void>
  /** Stops polling and discards pending responses. */
  stop: () => void
}

/**
 * Polls immediately, every `intervalMs` while the page is visible, and when it becomes visible again. Calls `onChange`
 * when the state changes. Pauses after a refusal, because the server rate-limits requests with a wrong key.
 */
export function poll<T>(
  fetchValue: () => Promise<ApiResult<T>>,
  intervalMs: number,
  onChange: (polled: PollState<T>) => void,
): Poller {
  let state: PollState<T> = { value: null, errorText: null }
  let lastStarted = 0
  let lastApplied = 0
  let isRefused = false
  async function refresh(): Promise<void> {
    const requestNumber = ++lastStarted
    const result = await fetchValue()
    // Ignore a response that a later one has overtaken.
    if (requestNumber < lastApplied) return
    lastApplied = requestNumber
    isRefused = !result.ok && result.isTransient !== true
    const hasChanged = result.ok && JSON.stringify(result.value) !== JSON.stringify(state.value)
    const value = isRefused ? null : hasChanged ? result.value : state.value
    const errorText = result.ok ? null : result.reason
    if (value === state.value && errorText === state.errorText) return
    state = { value, errorText }
    onChange(state)
  }
  const refreshIfVisible = (): void => {
    if (!document.hidden && !isRefused) void refresh()
  }
  const timer = setInterval(refreshIfVisible, intervalMs)
  document.addEventListener('visibilitychange', refreshIfVisible)
  void refresh()
  return {
    refresh,
    stop() {
      lastApplied = Infinity
      clearInterval(timer)
      document.removeEventListener('visibilitychange', refreshIfVisible)
    },
  }
}
