import { useEffect, useState } from 'preact/hooks'

/** Runs a callback when the browser is idle, so that it does not delay typing. Returns a function that cancels it. */
export function runWhenIdle(run: () => void): () => void {
  if ('requestIdleCallback' in window) {
    const handle = requestIdleCallback(run, { timeout: 1_000 })
    return () => cancelIdleCallback(handle)
  }
  const timer = setTimeout(run, 100)
  return () => clearTimeout(timer)
}

/** Returns false until the browser first becomes idle. Use it to defer rendering that can wait. */
export function useIdle(): boolean {
  const [isIdle, setIdle] = useState(false)
  useEffect(() => runWhenIdle(() => setIdle(true)), [])
  return isIdle
}
