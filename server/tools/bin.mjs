#!/usr/bin/env node
// The `netsplit` program of the npm package. It starts on the user's Node, which may be as old as version 20, and runs
// the compiled command line on a Node that the server supports.
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isServeCommand, runProcess, serverFlags } from './process.mjs'

const NODE_MAJOR_MIN = 24

/** Returns the binary of the package `node`, or null if that package or its install script was left out. */
function findPinnedNode() {
  try {
    const folder = dirname(createRequire(import.meta.url).resolve('node/package.json'))
    const binary = join(folder, 'bin', process.platform === 'win32' ? 'node.exe' : 'node')
    return existsSync(binary) ? binary : null
  } catch {
    return null
  }
}

const node = findPinnedNode() ?? (parseInt(process.versions.node) >= NODE_MAJOR_MIN ? process.execPath : null)
if (node === null) {
  process.stderr.write(
    `netsplit: This is Node.js ${process.versions.node}, and npm did not run the install script of the package "node", which provides a newer one. Allow that script and install again, or use Node.js ${NODE_MAJOR_MIN} or newer.\n`,
  )
  process.exit(2)
}
const args = process.argv.slice(2)
const cli = join(dirname(fileURLToPath(import.meta.url)), 'cli.js')
// File arguments are resolved against INIT_CWD, which an enclosing npm script may have set to another folder.
const env = { ...process.env, INIT_CWD: process.cwd() }
process.exitCode = await runProcess(node, [...(isServeCommand(args) ? serverFlags : []), cli, ...args], { env })
