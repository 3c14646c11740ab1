import { nextTurn } from '#platform'
import { SerialQueue } from './serial-queue.ts'

const SLICE_MS = 5
/** Shared by all callers, so that at most one slice runs per turn of the event loop. */
const slices = new SerialQueue()

/**
 * Runs a long computation in slices of a few ms, so that it does not block the event loop, and resolves to its result.
 * Rejects if a step throws, or with the signal's reason if it is aborted.
 */
export async function runInSlices<R>(steps: Iterator<unknown, R>, signal?: AbortSignal): Promise<R> {
  const slice = async (): Promise<IteratorResult<unknown, R>> => {
    await nextTurn()
    signal?.throwIfAborted()
    const endMs = performance.now() + SLICE_MS
    for (;;) {
      const step = steps.next()
      if (step.done === true || performance.now() >= endMs) return step
    }
  }
  for (;;) {
    const step = await slices.run(slice)
    if (step.done === true) return step.value
  }
}

/** Returns a function for asynchronous code to await between steps. It yields to the event loop after each slice. */
export function createSliceBreak(): () => Promise<void> {
  let endMs = -Infinity
  return async () => {
    if (performance.now() < endMs) return
    await slices.run(() => nextTurn())
    endMs = performance.now() + SLICE_MS
  }
}
