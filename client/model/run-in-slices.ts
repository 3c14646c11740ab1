/** Longest time that the main thread is blocked. */
const SLICE_MS = 15
/** For a page that only waits for the result. A browser rests 4 ms between slices, so longer ones finish sooner. */
export const LONG_SLICE_MS = 45

/** A hidden tab may run only one timer a minute, but gets messages at once. The projector view may wait for it. */
function yieldToEventLoop(): Promise<unknown> {
  return new Promise(resolve => {
    if (typeof document === 'undefined' || !document.hidden) return void setTimeout(resolve, 0)
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => resolve(port1.close())
    port2.postMessage(null)
  })
}

/** Runs a generator to completion, yielding to the event loop every `sliceMs`. Rejects if `signal` aborts. */
export async function runInSlices<Y, R>(
  steps: Generator<Y, R, void>,
  signal: AbortSignal,
  onProgress?: (step: Y) => void,
  sliceMs = SLICE_MS,
): Promise<R> {
  for (;;) {
    const untilMs = performance.now() + sliceMs
    for (;;) {
      const step = steps.next()
      if (step.done === true) return step.value
      if (performance.now() >= untilMs) {
        onProgress?.(step.value)
        break
      }
    }
    await yieldToEventLoop()
    signal.throwIfAborted()
  }
}
