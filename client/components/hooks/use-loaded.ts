import { h } from 'preact'
import type { FunctionComponent } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'

/**
 * Returns the result of `load`, and reloads when `inputs` change. Returns null while loading and after a failure, and
 * never the result for earlier inputs. The signal aborts when the result is no longer wanted.
 */
export function useLoaded<T>(
  load: (signal: AbortSignal) => Promise<T> | undefined,
  inputs: readonly unknown[],
): T | null {
  const request = useMemo(() => new AbortController(), inputs)
  const [loaded, setLoaded] = useState<{ request: AbortController; value: T } | null>(null)
  useEffect(() => {
    load(request.signal)?.then(value => request.signal.aborted || setLoaded({ request, value }), console.error)
    return () => request.abort()
  }, [request])
  return loaded?.request === request ? loaded.value : null
}

/** Returns a component that loads its code when it first appears, and renders nothing until then. */
export function lazyComponent<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
): FunctionComponent<Props> {
  return function Lazy(props) {
    const Loaded = useLoaded(load, [])
    return Loaded && h(Loaded, props)
  }
}
