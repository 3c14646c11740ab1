import type { Asked } from './http.ts'

/**
 * `value`: the latest that the server told, the same object while nothing changes; null until it is here, and after a
 * no. `trouble`: why the latest question had no answer; null when it had one.
 */
export interface Polled<T> {
  value: T | null
  trouble: string | null
}

export interface Polling {
  /** Asks now, also after a no. Resolves when the answer has been told. */
  refresh: () => Promise<void>
  /** Nothing is asked or told any more. */
  stop: () => void
}

/**
 * Asks now, every `everyMs` while the page is seen, and when it is seen again; tells what has changed. After a no it
 * does not ask again by itself: the server counts wrong keys.
 */
export function poll<T>(ask: () => Promise<Asked<T>>, everyMs: number, tell: (polled: Polled<T>) => void): Polling {
  let known: Polled<T> = { value: null, trouble: null }
  let begun = 0
  let shown = 0
  let isRefused = false
  async function refresh(): Promise<void> {
    const mine = ++begun
    const told = await ask()
    // An answer that was overtaken is older than what is shown.
    if (mine < shown) return
    shown = mine
    isRefused = !told.ok && told.passing !== true
    const isNews = told.ok && JSON.stringify(told.value) !== JSON.stringify(known.value)
    const value = isRefused ? null : isNews ? told.value : known.value
    const trouble = told.ok ? null : told.reason
    if (value === known.value && trouble === known.trouble) return
    known = { value, trouble }
    tell(known)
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
