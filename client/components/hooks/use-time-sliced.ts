import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { runInSlices } from '../../model/run-in-slices.ts'

/**
 * Runs a long computation in time slices and returns its result. Returns null until it finishes, or if `createSteps`
 * returns null. Restarts when `inputs` change and aborts on unmount.
 */
export function useTimeSliced<R>(
  createSteps: () => Generator<unknown, R, void> | null,
  inputs: readonly unknown[],
  { sliceMs, onFailed }: { sliceMs?: number; onFailed?: () => void } = {},
): R | null {
  const steps = useMemo(createSteps, inputs)
  const [done, setDone] = useState<{ steps: unknown; result: R } | null>(null)
  useLayoutEffect(() => {
    if (steps === null) return
    const controller = new AbortController()
    runInSlices(steps, controller.signal, undefined, sliceMs).then(
      result => setDone({ steps, result }),
      (error: unknown) => {
        if (controller.signal.aborted) return
        console.error(error)
        onFailed?.()
      },
    )
    return () => controller.abort()
  }, [steps])
  return done !== null && done.steps === steps ? done.result : null
}
