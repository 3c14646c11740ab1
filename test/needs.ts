import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { outsideFolder } from './shared/consistency/parse/outside.ts'
import { browsers, findBrowser } from './tools/browsers.ts'
import { findBun } from './tools/bun.ts'
import { findPgBouncer, findPostgres } from './tools/postgres.ts'

/** Programs, and data from elsewhere, that some tests need and that a machine may lack. */
export type Program =
  | keyof typeof browsers
  | 'bun'
  | 'Xvfb'
  | 'postgres'
  | 'pgbouncer'
  | 'openssl'
  | 'soffice'
  | 'ruby'
  | 'php'
  | 'python3'
  | 'histories'

/**
 * Returns true when this machine lacks the program, for `test.skipIf(isMissing('firefox'))`. Only the integration tier
 * and the soak may skip tests: see vitest.config.ts.
 */
export function isMissing(program: Program): boolean {
  switch (program) {
    case 'chromium':
    case 'headless':
    case 'firefox':
      return findBrowser(browsers[program]) === null
    case 'webkit':
      return findBrowser(browsers.webkit) === null || isMissing('Xvfb')
    case 'bun':
      return findBun() === null
    case 'postgres':
      return findPostgres() === null
    case 'pgbouncer':
      return findPgBouncer() === null
    case 'histories':
      return !existsSync(outsideFolder())
    default:
      return spawnSync(program, ['--version'], { stdio: 'ignore' }).error !== undefined
  }
}

/** Returns the path of a browser. Throws if there is none, so skip with `isMissing(...)` first. */
export function browserPath(browser: keyof typeof browsers): string {
  const { title, variable } = browsers[browser]
  const path = findBrowser(browsers[browser])
  if (path === null) throw new Error(`no ${title}: set ${variable} or install it`)
  return path
}

/** Returns the path of Bun. Throws if there is none, so skip with `isMissing('bun')` first. */
export function bunPath(): string {
  const path = findBun()
  if (path === null) throw new Error('no Bun for this platform')
  return path
}

/**
 * Returns the directory of PostgreSQL's programs. Throws if there is none, so skip with `isMissing('postgres')` first.
 */
export function postgresFolder(): string {
  const folder = findPostgres()
  if (folder === null) throw new Error('no PostgreSQL')
  return folder
}
