import { setImmediate as nextTurn } from 'node:timers/promises'
import { SerialQueue } from './serial-queue.ts'

const SLICE_MS = 5
/** One slice in a turn of the event loop, however many have long work to do. */
const slices = new SerialQueue()

/**
 * Takes the steps of long work a few ms at a time, so that classes go on meanwhile. Rejects with what a step throws,
 * and with the signal's reason once it is aborted.
 */
export async function runInSlices(steps: Iterator<unknown>, signal?: AbortSignal): Promise<void> {
  const slice = async (): Promise<boolean> => {
    await nextTurn()
    signal?.throwIfAborted()
    const endMs = performance.now() + SLICE_MS
    while (steps.next().done !== true) if (performance.now() >= endMs) return false
    return true
  }
  for (let isDone = false; !isDone;) isDone = await slices.run(slice)
}
