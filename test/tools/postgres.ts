// Locates PostgreSQL for the tests. Only `ensurePostgres` changes the machine, by installing it.
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { hasDebianPackages, installDebianPackage, runnable } from './programs.ts'

/** Environment variable that overrides the directory of PostgreSQL's binaries. */
export const postgresVariable = 'POSTGRES_BIN'
/** Debian installs each version's binaries here, outside `PATH`. */
const DEBIANS_VERSIONS = '/usr/lib/postgresql'
/** Settings that Debian's package reads during installation. */
const DEBIANS_SETTINGS = '/etc/postgresql-common/createcluster.d'

const isWhole = (folder: string): boolean => ['initdb', 'postgres'].every(program => runnable(join(folder, program)))

/**
 * Returns the directory of PostgreSQL's binaries from the environment variable, `PATH` or Debian's newest version, in
 * that order. Null if it is not found.
 */
export function findPostgres(): string | null {
  const named = process.env[postgresVariable]
  if (named !== undefined && named !== '') return isWhole(named) ? named : null
  const versions = existsSync(DEBIANS_VERSIONS)
    ? readdirSync(DEBIANS_VERSIONS).sort((a, b) => Number(b) - Number(a))
    : []
  const onPath = (process.env['PATH'] ?? '').split(delimiter).filter(folder => folder !== '')
  return [...onPath, ...versions.map(version => join(DEBIANS_VERSIONS, version, 'bin'))].find(isWhole) ?? null
}

/** Finds PostgreSQL, or installs Debian's package as root. Null when neither works. */
export function ensurePostgres(): string | null {
  const found = findPostgres()
  if (found !== null || !hasDebianPackages()) return found
  // By default the package creates a system-wide cluster that starts at boot. The tests start their own.
  const setting = join(DEBIANS_SETTINGS, 'netsplit-tests.conf')
  mkdirSync(DEBIANS_SETTINGS, { recursive: true })
  writeFileSync(setting, 'create_main_cluster = false\n')
  try {
    installDebianPackage('PostgreSQL', 'postgresql')
  } finally {
    rmSync(setting)
  }
  return findPostgres()
}
