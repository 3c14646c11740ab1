import { TokenBucket } from '#server/infra/token-bucket.ts'

/** Preloaded into the server with `node --import`. Reports resource usage on request, and exits with its parent. */

export interface ProcessStats {
  heapMb: number
  rssMb: number
  /** Open TCP sockets. */
  sockets: number
  /** Keys that have been added to `Object.prototype`. */
  polluted: string[]
  /**
   * The event loop's CPU time since the previous report: in total, and the most between two timer callbacks. Unlike
   * latency, it does not depend on what else the machine is doing.
   */
  loopCpuMs: number
  stallCpuMs: number
}

const BYTES_PER_MB = 1_000_000
const builtinKeys = new Set(Reflect.ownKeys(Object.prototype))

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}
let reportedAtCpuMs = threadCpuMs()
let sampledAtCpuMs = reportedAtCpuMs
let stallCpuMs = 0
setInterval(() => {
  stallCpuMs = Math.max(stallCpuMs, threadCpuMs() - sampledAtCpuMs)
  sampledAtCpuMs = threadCpuMs()
}, 5).unref()

process.on('message', message => {
  if (message === 'lift rate limits') {
    TokenBucket.prototype.take = () => true
    return
  }
  const loopCpuMs = threadCpuMs() - reportedAtCpuMs
  // Collect twice: the second pass frees what the first one finalised.
  globalThis.gc?.()
  globalThis.gc?.()
  const { heapUsed, external, rss } = process.memoryUsage()
  const polluted = Reflect.ownKeys(Object.prototype)
    .filter(key => !builtinKeys.has(key))
    .map(String)
  const sockets = process.getActiveResourcesInfo().filter(resource => resource === 'TCPSocketWrap').length
  process.send?.({
    heapMb: (heapUsed + external) / BYTES_PER_MB,
    rssMb: rss / BYTES_PER_MB,
    sockets,
    polluted,
    loopCpuMs,
    stallCpuMs,
  } satisfies ProcessStats)
  reportedAtCpuMs = sampledAtCpuMs = threadCpuMs()
  stallCpuMs = 0
})
process.on('disconnect', () => process.exit())
