import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { inSlices } from '../../model/what-if/in-slices.ts'

/**
 * The result of long work, which is done in slices while the page lives. Null until it is there, and where `stepsOf`
 * gives none. The work begins anew when `inputs` change. `sliceMs`: see `inSlices`.
 */
export function useSteps<R>(
  stepsOf: () => Generator<unknown, R, void> | null,
  inputs: readonly unknown[],
  { sliceMs, onFailed }: { sliceMs?: number; onFailed?: () => void } = {},
): R | null {
  const steps = useMemo(stepsOf, inputs)
  const [done, setDone] = useState<{ steps: unknown; result: R } | null>(null)
  useLayoutEffect(() => {
    if (steps === null) return
    const mine = new AbortController()
    inSlices(steps, mine.signal, () => undefined, sliceMs).then(
      result => setDone({ steps, result }),
      (error: unknown) => {
        if (mine.signal.aborted) return
        console.error(error)
        onFailed?.()
      },
    )
    return () => mine.abort()
  }, [steps])
  return done !== null && done.steps === steps ? done.result : null
}
