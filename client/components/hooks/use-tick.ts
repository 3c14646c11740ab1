import { useEffect, useState } from 'preact/hooks'

/** Re-renders the component at an interval, for elapsed times and countdowns. */
export function useTick(intervalMs: number): void {
  const [, setCount] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => setCount(count => count + 1), intervalMs)
    return () => clearInterval(timer)
  }, [intervalMs])
}
