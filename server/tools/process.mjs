// How Netsplit's programs are started, in a clone and in the npm package.
import { spawn } from 'node:child_process'
import { constants } from 'node:os'

const FORWARDED_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * Garbage collector flags for the server process, chosen for short pauses.
 *
 * - A semi-space of 8 MB instead of 16 MB makes each scavenge shorter.
 * - Scavenges run on the main thread, because on a single core helper threads cost more than they save.
 * - A full collection runs only when the heap is four times its live size, and not below 512 MB. Under the load of a
 *   whole school it takes up to 200 ms, and delays everything that is due meanwhile.
 */
export const serverFlags = [
  '--max-semi-space-size=8',
  '--no-parallel-scavenge',
  '--initial-old-space-size=512',
  '--heap-growing-percent=300',
]

/** Returns whether arguments of `netsplit` start the server. `serve` is the default command. */
export const isServeCommand = ([name = 'serve']) => name === 'serve' || /^--(?:port|host|data)\b/.test(name)

/**
 * Runs a program, inheriting stdio. Forwards signals and waits for the child, so that it does not outlive its parent.
 * Resolves to the exit code, or to 128 plus the signal number as in a shell.
 */
export function runProcess(program, args, options) {
  const child = spawn(program, args, { stdio: 'inherit', ...options })
  const forward = signal => child.kill(signal)
  for (const signal of FORWARDED_SIGNALS) process.on(signal, forward)
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('exit', (code, signal) => {
      for (const name of FORWARDED_SIGNALS) process.off(name, forward)
      resolve(code ?? 128 + constants.signals[signal])
    })
  })
}
