const tickMs = 1_000
/**
 * A page that did nothing for so long has slept, or was held back in the background. Told by the wall clock: the page's
 * own may stand still meanwhile.
 */
export const sleptMs = 5_000

/**
 * Calls `hear` whenever the line may be another one than before: the computer woke up, found a network, or changed it,
 * or somebody looks at the page again. A socket says nothing of it for many seconds. Often several of these come at
 * once. Returns what ends it.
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
