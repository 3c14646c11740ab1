import { performance } from 'node:perf_hooks'

const toMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1_000
const busyMs = (): number => performance.now() - performance.nodeTiming.idleTime

/**
 * Returns a function that tells how much CPU time the calling thread has used since this call, in ms.
 *
 * Node before 22.19 cannot measure one thread. There the result is the lesser of two upper bounds: the CPU time of the
 * whole process, and the time for which this thread's event loop was busy.
 */
export function startThreadCpuTimer(): () => number {
  if (typeof process.threadCpuUsage === 'function') {
    const start = process.threadCpuUsage()
    return () => toMs(process.threadCpuUsage(start))
  }
  const start = process.cpuUsage()
  const startBusyMs = busyMs()
  return () => Math.min(toMs(process.cpuUsage(start)), busyMs() - startBusyMs)
}
