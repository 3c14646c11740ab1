/** Fewer than any limit on concurrent joins, and enough that few writes remain. */
const BATCH_SIZE = 20

/**
 * Calls `step` with 0 to `count - 1`, several at a time, and returns the results in order. Concurrent joins share their
 * writes of the roster and their patches of the lobby, whose cost grows with the size of the class.
 */
export async function inBatches<T>(count: number, step: (n: number) => Promise<T>): Promise<T[]> {
  const results: T[] = []
  for (let first = 0; first < count; first += BATCH_SIZE) {
    const length = Math.min(BATCH_SIZE, count - first)
    results.push(...(await Promise.all(Array.from({ length }, (_, offset) => step(first + offset)))))
  }
  return results
}
