import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmdirSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pinnedNode, top } from './install.mjs'
import { runProcess } from './process.mjs'

// The worker of the demo class is built from `server`.
const sources = ['client', 'server', 'shared', 'package-lock.json', 'tsconfig.json', 'vite.config.ts']
const stamp = join(top, 'dist', '.stamp')

/**
 * Hashes the sources of the pages. It uses contents instead of modification times, so that a fresh checkout of the same
 * commit needs no rebuild.
 */
function sourceHash() {
  const hash = createHash('sha256')
  for (const source of sources) {
    const files = source.includes('.') ? [source] : filesBelow(source)
    for (const file of files)
      hash
        .update(file)
        .update('\0')
        .update(readFileSync(join(top, file)))
        .update('\0')
  }
  return hash.digest('hex')
}

function filesBelow(folder) {
  if (!existsSync(join(top, folder))) return []
  return readdirSync(join(top, folder), { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath ?? entry.path, entry.name).slice(top.length + 1))
    .sort()
}

/** The first character of the project's path that Vite would interpret as URL or glob syntax, if there is one. */
export const oddCharacter = /[#?%*$[\]{}]/.exec(top)?.[0]

function runVite(folder, nodeFlags = []) {
  const program = join(folder, 'node_modules', 'vite', 'bin', 'vite.js')
  const config = ['--config', join(folder, 'vite.config.ts'), '--configLoader', 'native']
  return runProcess(pinnedNode, [...nodeFlags, program, 'build', ...config, '--logLevel', 'warn'], {
    cwd: folder,
    stdio: ['ignore', 2, 2],
    // Always build for production, even when called from tests or in development.
    env: { ...process.env, NODE_ENV: 'production' },
  })
}

/**
 * Runs Vite through a temporary symlink, to hide a path such as `#1 Distributed` from it. On Windows, a junction needs
 * no special privileges.
 */
async function runViteThroughLink() {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  const link = join(folder, 'top')
  symlinkSync(top, link, 'junction')
  try {
    return await runVite(link, ['--preserve-symlinks', '--preserve-symlinks-main'])
  } finally {
    unlinkSync(link)
    rmdirSync(folder)
  }
}

/**
 * Builds the pages into dist/ if their sources have changed since the last build. All output goes to stderr. Exits the
 * process if the build fails.
 */
export async function ensureBuilt() {
  const hash = sourceHash()
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return
  process.stderr.write('Building the pages ...\n')
  const exitCode = await (oddCharacter === undefined ? runVite(top) : runViteThroughLink())
  if (exitCode !== 0) {
    process.stderr.write('The pages could not be built; the reason is above.\n')
    process.exit(exitCode)
  }
  mkdirSync(join(top, 'dist'), { recursive: true })
  writeFileSync(stamp, hash)
}
