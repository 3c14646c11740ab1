import { useEffect } from 'preact/hooks'

/**
 * Keeps the screen on while `isActive`. Does nothing if the browser has no wake lock, as over plain HTTP, or refuses
 * it, as on a low battery.
 */
export function useWakeLock(isActive: boolean): void {
  useEffect(() => {
    if (!isActive) return
    const listeners = new AbortController()
    // Requests and the release form one chain, so that a lock that is granted late is released too.
    let lock = Promise.resolve<WakeLockSentinel | null>(null)
    const request = (): void => {
      lock = lock
        .then(held => (held?.released === false || document.hidden ? held : navigator.wakeLock.request('screen')))
        .catch(() => null)
    }
    request()
    // The browser releases the lock when the tab is hidden. Safari may grant one only after the user has acted.
    for (const type of ['visibilitychange', 'click']) document.addEventListener(type, request, listeners)
    return () => {
      listeners.abort()
      lock.then(held => held?.release()).catch(() => undefined)
    }
  }, [isActive])
}
