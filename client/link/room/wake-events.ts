const tickMs = 1_000
/**
 * A gap this long means that the page slept or was throttled in the background. Measured on the wall clock, because
 * `performance.now()` may stop during sleep.
 */
export const sleptMs = 5_000

/**
 * Calls `listener` whenever the connection may have gone stale: the computer woke up, came online, or the page became
 * visible. A socket takes many seconds to notice. Several calls often arrive together. Returns a function that stops
 * listening.
 */
export function onWake(hear: () => void): () => void {
  let lastMs = Date.now()
  const ticking = setInterval(() => {
    const beforeMs = lastMs
    lastMs = Date.now()
    if (lastMs - beforeMs > sleptMs) hear()
  }, tickMs)
  const seen = (): void => {
    if (!document.hidden) hear()
  }
  const over = new AbortController()
  const { signal } = over
  if (typeof addEventListener === 'function') addEventListener('online', hear, { signal })
  if (typeof document === 'object') document.addEventListener('visibilitychange', seen, { signal })
  return () => {
    clearInterval(ticking)
    over.abort()
  }
}
