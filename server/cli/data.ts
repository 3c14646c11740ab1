// What the commands that work on a server's data have in common.

import { locationFromEnvironment } from '../store/location.ts'
import type { DataLocation } from '../store/location.ts'
import { describeFileError, resolveUserPath } from './files.ts'
import { UsageError } from './usage.ts'

/** Returns the location that `netsplit serve` would use with the same `--data` option. */
export const chooseLocation = (data: string | undefined): DataLocation =>
  data === undefined ? locationFromEnvironment() : { folder: resolveUserPath(data) }

/** Runs `work`, and turns any failure into a `UsageError` that reads "Cannot ACTION: reason". */
export async function attempt<T>(action: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof UsageError) throw error
    throw new UsageError(`Cannot ${action}: ${describeFileError(error).replace(/\.?$/, '.')}`)
  }
}
