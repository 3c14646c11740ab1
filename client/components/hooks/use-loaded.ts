import { useEffect, useState } from 'preact/hooks'

/** What `load` brings, anew when `inputs` change. Null until it is here, and if it fails: the page does without. */
export function useLoaded<T>(load: () => Promise<T> | undefined, inputs: readonly unknown[]): T | null {
  const [loaded, setLoaded] = useState<T | null>(null)
  useEffect(() => {
    const mine = new AbortController()
    setLoaded(null)
    load()?.then(value => mine.signal.aborted || setLoaded(value), console.error)
    return () => mine.abort()
  }, inputs)
  return loaded
}
