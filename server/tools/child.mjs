import { join } from 'node:path'
import { pinnedNode, top } from './install.mjs'
import { runProcess } from './process.mjs'

export { serverFlags } from './process.mjs'

/** The directory of Node's compile cache, which cuts startup time by about a third. */
const compiled = join(top, 'node_modules', '.cache', 'netsplit')

/** Runs a program on the pinned Node in the project root. Resolves to its exit code. */
export function runOnPinnedNode(args, options = {}) {
  return runProcess(pinnedNode, args, { cwd: top, env: { NODE_COMPILE_CACHE: compiled, ...process.env }, ...options })
}
