import { setImmediate as nextTurn } from 'node:timers/promises'
import { SerialQueue } from './serial-queue.ts'

const SLICE_MS = 5
/** One slice in a turn of the event loop, however many have long work to do. */
const slices = new SerialQueue()

/**
 * Takes the steps of long work a few ms at a time, so that classes go on meanwhile, and gives its result. Rejects with
 * what a step throws, and with the signal's reason once it is aborted.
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
