import { useEffect, useState } from 'preact/hooks'

/** Returns the result of `load`, and reloads when `inputs` change. Returns null while loading and after a failure. */
export function useLoaded<T>(load: () => Promise<T> | undefined, inputs: readonly unknown[]): T | null {
  const [loaded, setLoaded] = useState<T | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    setLoaded(null)
    load()?.then(value => controller.signal.aborted || setLoaded(value), console.error)
    return () => controller.abort()
  }, inputs)
  return loaded
}
