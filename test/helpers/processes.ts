// What this process and its descendants, such as browsers and servers, are using. Only Linux shows that, in /proc.
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'

/** Linux reports CPU time in units of this length, whatever its timer frequency. */
const CLOCK_TICK_MS = 10

/** A process, a thread or a file descriptor may be gone by the time it is read. */
function unlessGone<T>(read: () => T[]): T[] {
  try {
    return read()
  } catch {
    return []
  }
}

function withDescendants(pid: string): string[] {
  const children = unlessGone(() => readdirSync(`/proc/${pid}/task`)).flatMap(thread =>
    unlessGone(() => readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? []),
  )
  return [pid, ...children.flatMap(withDescendants)]
}

/** Returns the CPU time so far of this process and, on Linux, of its running and finished descendants. */
export function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage()
  if (process.platform !== 'linux') return (user + system) / 1_000
  // The fields utime, stime, cutime and cstime of proc_pid_stat(5), counted from the end of the program's name.
  const ticksOf = (pid: string): string[] =>
    readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /s, '').split(' ').slice(11, 15)
  return withDescendants('self')
    .flatMap(pid => unlessGone(() => ticksOf(pid)))
    .reduce((sum, ticks) => sum + Number(ticks) * CLOCK_TICK_MS, 0)
}

/** Returns the paths that this process and its descendants have open. The list is empty except on Linux. */
export const listOpenFiles = (): string[] =>
  withDescendants('self').flatMap(pid =>
    unlessGone(() => readdirSync(`/proc/${pid}/fd`)).flatMap(fd =>
      unlessGone(() => [readlinkSync(`/proc/${pid}/fd/${fd}`)]),
    ),
  )
