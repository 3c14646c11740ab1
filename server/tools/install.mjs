// Plain JavaScript for Node 20 without dependencies, because it runs before anything is installed.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The project root, which holds package.json. */
export const top = resolve(fileURLToPath(new URL('../..', import.meta.url)))

const windows = process.platform === 'win32'

/** The pinned Node binary, installed as a package. It runs the server, the tools and the tests. */
export const pinnedNode = windows
  ? join(top, 'node_modules', 'node', 'bin', 'node.exe')
  : join(top, 'node_modules', '.bin', 'node')

/**
 * Describes what node_modules lacks compared with the lock file, or returns null if it is complete.
 *
 * npm writes its list of installed packages last, so this also detects an interrupted install. Optional packages are
 * skipped, because npm omits those for other platforms.
 */
function missingPackage() {
  const installedList = join(top, 'node_modules', '.package-lock.json')
  if (!existsSync(installedList) || !existsSync(pinnedNode)) return 'the packages'
  const wanted = JSON.parse(readFileSync(join(top, 'package-lock.json'), 'utf8')).packages
  const installed = JSON.parse(readFileSync(installedList, 'utf8')).packages
  for (const [path, entry] of Object.entries(wanted)) {
    if (path === '' || entry.optional || entry.peer) continue
    if (installed[path]?.version !== entry.version) return `${path.replace(/^.*node_modules\//, '')} ${entry.version}`
  }
  return null
}

/** Returns the environment without node_modules/.bin in PATH, so that npm does not run on the Node that it replaces. */
function environmentForNpm() {
  const path = (process.env.PATH ?? '')
    .split(delimiter)
    .filter(folder => !folder.endsWith(join('node_modules', '.bin')))
  return { ...process.env, PATH: path.join(delimiter) }
}

/** Runs `npm ci` if any package is missing. All output goes to stderr. Exits the process if npm fails. */
export function ensureInstalled() {
  const missing = missingPackage()
  if (missing === null) return
  process.stderr.write(`Installing (missing: ${missing}) ...\n`)
  const npm = spawnSync('npm', ['ci', '--no-fund', '--no-audit', '--loglevel=error'], {
    cwd: top,
    env: environmentForNpm(),
    stdio: ['ignore', 2, 2],
    shell: windows,
  })
  if (npm.status === 0) return
  process.stderr.write(`npm ci failed${npm.error ? ` (${npm.error.message})` : ''}; its output is above.\n`)
  process.exit(npm.status || 1)
}
