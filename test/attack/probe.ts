import { TokenBucket } from '#server/infra/rate-limits.ts'

/**
 * Loaded into the server before its own program (`node --import`): tells what is in use whenever it is asked, and ends
 * with whoever started it.
 */

export interface Health {
  heapMb: number
  rssMb: number
  /** Lines of TCP that it holds. */
  lines: number
  /** What every object has that no object should. */
  polluted: string[]
}

const BYTES_PER_MB = 1_000_000
const natural = new Set(Reflect.ownKeys(Object.prototype))

process.on('message', asked => {
  if (asked === 'lift rate limits') {
    TokenBucket.prototype.take = () => true
    return
  }
  // Twice: what the first round finalizes the second one frees.
  globalThis.gc?.()
  globalThis.gc?.()
  const { heapUsed, external, rss } = process.memoryUsage()
  const polluted = Reflect.ownKeys(Object.prototype)
    .filter(key => !natural.has(key))
    .map(String)
  const lines = process.getActiveResourcesInfo().filter(one => one === 'TCPSocketWrap').length
  process.send?.({
    heapMb: (heapUsed + external) / BYTES_PER_MB,
    rssMb: rss / BYTES_PER_MB,
    lines,
    polluted,
  } satisfies Health)
})
process.on('disconnect', () => process.exit())
