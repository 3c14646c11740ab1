// Plain JavaScript for Node 20 without dependencies, because it runs before anything is installed.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The project root, which holds package.json. */
export const top = resolve(fileURLToPath(new URL('../..', import.meta.url)))

const windows = process.platform === 'win32'

/** The pinned Node binary, installed as a package. It runs the server, the tools and the tests. */
export const pinnedNode = windows
  ? join(top, 'node_modules', 'node', 'bin', 'node.exe')
  : join(top, 'node_modules', '.bin', 'node')

/** Options that override npm settings with which an install would succeed but leave out something that is needed. */
const COMPLETE_INSTALL = [
  '--include=dev',
  '--include=optional',
  '--include=peer',
  '--bin-links=true',
  '--dry-run=false',
  '--global=false',
  '--package-lock=true',
  '--package-lock-only=false',
  '--install-strategy=hoisted',
  `--os=${process.platform}`,
  `--cpu=${process.arch}`,
]
const MANUAL_INSTALL = 'npm ci --include=dev --include=optional --ignore-scripts=false'
/** The build's native packages, whose binaries are optional dependencies. */
const NATIVE_PACKAGES = ['rolldown', 'lightningcss']
/** Records the lock file for which an install was incomplete. Any later `npm ci` removes it. */
const failureMarker = join(top, 'node_modules', '.netsplit-incomplete')

/**
 * Describes what node_modules lacks compared with the lock file, or returns null if it is complete.
 *
 * npm writes its list of installed packages last, so this also detects an interrupted install. npm omits the
 * optional packages of other platforms, so of those only one binary for each native package is required.
 */
function missingPackage() {
  const installedList = join(top, 'node_modules', '.package-lock.json')
  if (!existsSync(installedList)) return 'the packages'
  if (!existsSync(pinnedNode)) return 'Node.js'
  const wanted = JSON.parse(readFileSync(join(top, 'package-lock.json'), 'utf8')).packages
  const installed = JSON.parse(readFileSync(installedList, 'utf8')).packages
  for (const [path, entry] of Object.entries(wanted)) {
    if (path === '' || entry.optional || entry.peer) continue
    if (installed[path]?.version !== entry.version) return `${path.replace(/^.*node_modules\//, '')} ${entry.version}`
  }
  for (const name of NATIVE_PACKAGES) {
    const binaries = Object.keys(wanted[`node_modules/${name}`]?.optionalDependencies ?? {})
    const isInstalled = binary => installed[`node_modules/${binary}`] !== undefined
    if (binaries.length > 0 && !binaries.some(isInstalled)) return `the binary of ${name}`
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

function runNpm(args, stdio) {
  return spawnSync('npm', args, { cwd: top, env: environmentForNpm(), stdio, encoding: 'utf8', shell: windows })
}

function fail(sentence, status = 1) {
  process.stderr.write(`${sentence}\n`)
  process.exit(status)
}

/**
 * Runs `npm ci` if any package is missing, and verifies the result. All output goes to stderr. Exits the process if the
 * packages cannot be installed. An install that succeeded but was incomplete is not repeated.
 */
export function ensureInstalled() {
  const missing = missingPackage()
  if (missing === null) return
  // This is a security setting, so only the user may override it.
  if (runNpm(['config', 'get', 'ignore-scripts'], ['ignore', 'pipe', 'ignore']).stdout?.trim() === 'true')
    fail(`npm is set to ignore-scripts, but Netsplit's Node.js needs its install script; run once: ${MANUAL_INSTALL}`)
  const lockHash = createHash('sha256')
    .update(readFileSync(join(top, 'package-lock.json')))
    .digest('hex')
  if (!existsSync(failureMarker) || readFileSync(failureMarker, 'utf8') !== lockHash) {
    process.stderr.write(`Installing (missing: ${missing}) ...\n`)
    const npm = runNpm(['ci', ...COMPLETE_INSTALL, '--no-fund', '--no-audit', '--loglevel=error'], ['ignore', 2, 2])
    if (npm.status !== 0)
      fail(`npm ci failed${npm.error ? ` (${npm.error.message})` : ''}; its output is above.`, npm.status || 1)
  }
  const stillMissing = missingPackage()
  if (stillMissing === null) return
  mkdirSync(join(top, 'node_modules'), { recursive: true })
  writeFileSync(failureMarker, lockHash)
  fail(`npm did not install ${stillMissing}; check the settings in \`npm config list\`, then run: ${MANUAL_INSTALL}`)
}
