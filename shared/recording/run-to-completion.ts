/** Runs a generator to completion and returns its result. */
export function runToCompletion<R>(steps: Generator<unknown, R, void>): R {
  for (;;) {
    const step = steps.next()
    if (step.done === true) return step.value
  }
}
