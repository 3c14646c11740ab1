import { TokenBucket } from '#server/infra/rate-limiter.ts'
import { startThreadCpuTimer } from '#server/infra/thread-cpu.ts'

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
   * latency, it does not depend on what else the machine is doing. Stalls are 0 unless speed is measured.
   */
  loopCpuMs: number
  stallCpuMs: number
}

const BYTES_PER_MB = 1_000_000
const STALL_SAMPLE_INTERVAL_MS = 5
const builtinKeys = new Set(Reflect.ownKeys(Object.prototype))

let cpuMsSinceReport = startThreadCpuTimer()
let cpuMsSinceSample = cpuMsSinceReport
let stallCpuMs = 0
function sampleStall(): void {
  stallCpuMs = Math.max(stallCpuMs, cpuMsSinceSample())
  cpuMsSinceSample = startThreadCpuTimer()
}

process.on('message', message => {
  if (message === 'measure stalls') {
    cpuMsSinceSample = startThreadCpuTimer()
    setInterval(sampleStall, STALL_SAMPLE_INTERVAL_MS).unref()
    return
  }
  if (message === 'lift rate limits') {
    TokenBucket.prototype.take = () => true
    return
  }
  const loopCpuMs = cpuMsSinceReport()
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
  cpuMsSinceReport = cpuMsSinceSample = startThreadCpuTimer()
  stallCpuMs = 0
})
process.on('disconnect', () => process.exit())
