const tickMs = 1_000
/**
 * A gap this long means that the page slept or was throttled in the background. Measured on the wall clock, because
 * `performance.now()` may stop during sleep.
 */
export const SLEEP_GAP_MS = 5_000

/**
 * Calls `listener` whenever the connection may have gone stale: the computer woke up, came online, or the page became
 * visible. A socket takes many seconds to notice. Several calls often arrive together. Returns a function that stops
 * listening.
 */
export function onWake(listener: () => void): () => void {
  let lastMs = Date.now()
  const timer = setInterval(() => {
    const previousMs = lastMs
    lastMs = Date.now()
    if (lastMs - previousMs > SLEEP_GAP_MS) listener()
  }, tickMs)
  const onVisibilityChange = (): void => {
    if (!document.hidden) listener()
  }
  const controller = new AbortController()
  const { signal } = controller
  if (typeof addEventListener === 'function') addEventListener('online', listener, { signal })
  if (typeof document === 'object') document.addEventListener('visibilitychange', onVisibilityChange, { signal })
  return () => {
    clearInterval(timer)
    controller.abort()
  }
}
