import { spawnSync } from 'node:child_process'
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

const sources = ['client', 'shared', 'package-lock.json', 'tsconfig.json', 'vite.config.ts']
const stamp = join(top, 'dist', '.stamp')

/**
 * A hash of all that the pages are made of: contents and not times, so that a fresh checkout of the same commit is not
 * stale.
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

/**
 * Vite reads paths as addresses and patterns. This is the first character of ours that means something there, if any.
 */
export const oddCharacter = /[#?%*$[\]{}]/.exec(top)?.[0]

function runVite(folder, nodeFlags = []) {
  const program = join(folder, 'node_modules', 'vite', 'bin', 'vite.js')
  const config = ['--config', join(folder, 'vite.config.ts'), '--configLoader', 'native']
  return spawnSync(pinnedNode, [...nodeFlags, program, 'build', ...config, '--logLevel', 'warn'], {
    cwd: folder,
    stdio: ['ignore', 2, 2],
    // Whoever asks may run tests or develop; the pages are for the server all the same.
    env: { ...process.env, NODE_ENV: 'production' },
  })
}

/** A project in `#1 Distributed` is shown to Vite under a plain name. On Windows a junction needs no rights. */
function runViteThroughLink() {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  const link = join(folder, 'top')
  symlinkSync(top, link, 'junction')
  try {
    return runVite(link, ['--preserve-symlinks', '--preserve-symlinks-main'])
  } finally {
    unlinkSync(link)
    rmdirSync(folder)
  }
}

/**
 * Builds the pages into dist/ when their sources changed since the last build; words go to stderr. Exits the process
 * when the build fails.
 */
export function ensureBuilt() {
  const hash = sourceHash()
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return
  process.stderr.write('Building the pages ...\n')
  const vite = oddCharacter === undefined ? runVite(top) : runViteThroughLink()
  if (vite.status !== 0) {
    process.stderr.write('The pages could not be built; the reason is above.\n')
    process.exit(vite.status || 1)
  }
  mkdirSync(join(top, 'dist'), { recursive: true })
  writeFileSync(stamp, hash)
}
