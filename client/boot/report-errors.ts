// Contains errors outside components, as `ErrorBoundary` does inside them. They are reported like uncaught errors.

import { effect } from '@preact/signals'

/** Returns the result of `compute`. If that throws, reports the error and returns undefined. */
export function tryOrReport<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch (error) {
    reportError(error)
    return undefined
  }
}

/**
 * Starts an effect that survives its errors, and returns its disposer. A plain `effect` stops for good, and throws at
 * the code that wrote the signal.
 */
export const guardedEffect = (run: () => void): (() => void) => effect(() => void tryOrReport(run))
