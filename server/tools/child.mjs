import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { join } from 'node:path'
import { pinnedNode, top } from './install.mjs'

const passedOn = ['SIGINT', 'SIGTERM', 'SIGHUP']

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

/** The directory of Node's compile cache, which cuts startup time by about a third. */
const compiled = join(top, 'node_modules', '.cache', 'netsplit')

/**
 * Runs a program on the pinned Node in the project root, inheriting stdio. Forwards signals and waits for the child, so
 * that it does not outlive its parent. Resolves to the exit code, or to 128 plus the signal number as in a shell.
 */
export function runOnPinnedNode(args, options = {}) {
  const env = { NODE_COMPILE_CACHE: compiled, ...process.env }
  const child = spawn(pinnedNode, args, { cwd: top, stdio: 'inherit', env, ...options })
  const pass = signal => child.kill(signal)
  for (const signal of passedOn) process.on(signal, pass)
  return new Promise((settle, fail) => {
    child.once('error', fail)
    child.once('exit', (code, signal) => {
      for (const name of passedOn) process.off(name, pass)
      settle(code ?? 128 + constants.signals[signal])
    })
  })
}
