import { useEffect, useMemo, useState } from 'preact/hooks'

/**
 * Returns the result of `load`, and reloads when `inputs` change. Returns null while loading and after a failure, and
 * never the result for earlier inputs.
 */
export function useLoaded<T>(load: () => Promise<T> | undefined, inputs: readonly unknown[]): T | null {
  const request = useMemo(() => new AbortController(), inputs)
  const [loaded, setLoaded] = useState<{ request: AbortController; value: T } | null>(null)
  useEffect(() => {
    load()?.then(value => request.signal.aborted || setLoaded({ request, value }), console.error)
    return () => request.abort()
  }, [request])
  return loaded?.request === request ? loaded.value : null
}
