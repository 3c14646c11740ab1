/** Returns a function that tells how much CPU time the calling thread has used since this call, in ms. */
export function startThreadCpuTimer(): () => number {
  const start = process.threadCpuUsage()
  return () => {
    const { user, system } = process.threadCpuUsage(start)
    return (user + system) / 1_000
  }
}
