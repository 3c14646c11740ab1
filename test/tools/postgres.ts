// Locates PostgreSQL and PgBouncer for the tests. Only the `ensure` functions change the machine, by installing them.
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { canInstallDebianPackages, installDebianPackage, isExecutable } from './programs.ts'

/** Environment variable that overrides the directory of PostgreSQL's binaries. */
export const postgresVariable = 'POSTGRES_BIN'
/** Debian installs each version's binaries here, outside `PATH`. */
const DEBIAN_VERSIONS_DIR = '/usr/lib/postgresql'
/** Settings that Debian's package reads during installation. */
const DEBIAN_SETTINGS_DIR = '/etc/postgresql-common/createcluster.d'

const hasBinaries = (folder: string): boolean =>
  ['initdb', 'postgres'].every(program => isExecutable(join(folder, program)))

/**
 * Returns the directory of PostgreSQL's binaries from the environment variable, `PATH` or Debian's newest version, in
 * that order. Null if it is not found.
 */
export function findPostgres(): string | null {
  const override = process.env[postgresVariable]
  if (override !== undefined && override !== '') return hasBinaries(override) ? override : null
  const versions = existsSync(DEBIAN_VERSIONS_DIR)
    ? readdirSync(DEBIAN_VERSIONS_DIR).sort((a, b) => Number(b) - Number(a))
    : []
  const onPath = (process.env['PATH'] ?? '').split(delimiter).filter(folder => folder !== '')
  return [...onPath, ...versions.map(version => join(DEBIAN_VERSIONS_DIR, version, 'bin'))].find(hasBinaries) ?? null
}

/** Finds PostgreSQL, or installs Debian's package as root. Null when neither works. */
export function ensurePostgres(): string | null {
  const found = findPostgres()
  if (found !== null || !canInstallDebianPackages()) return found
  // By default the package creates a system-wide cluster that starts at boot. The tests start their own.
  const setting = join(DEBIAN_SETTINGS_DIR, 'netsplit-tests.conf')
  mkdirSync(DEBIAN_SETTINGS_DIR, { recursive: true })
  writeFileSync(setting, 'create_main_cluster = false\n')
  try {
    installDebianPackage('PostgreSQL', 'postgresql')
  } finally {
    rmSync(setting)
  }
  return findPostgres()
}

/** Returns the path of PgBouncer from `PATH` or Debian's directory for it. Null if it is not found. */
export function findPgBouncer(): string | null {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter).filter(folder => folder !== ''), '/usr/sbin']
  return folders.map(folder => join(folder, 'pgbouncer')).find(isExecutable) ?? null
}

/** Finds PgBouncer, or installs Debian's package as root. Null when neither works. */
export function ensurePgBouncer(): string | null {
  if (findPgBouncer() === null && canInstallDebianPackages()) installDebianPackage('PgBouncer', 'pgbouncer')
  return findPgBouncer()
}
