// Chooses the SQLite driver: `node:sqlite`, or on an older Node `@photostructure/sqlite`, which has the same interface
// and contains its binaries. See docs/decisions/29-run-on-the-users-node.md.

import { createRequire } from 'node:module'
import type * as Sqlite from 'node:sqlite'

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
/** Earlier versions of `node:sqlite` ignore the `timeout` option, and lack `isTransaction`. */
const hasBuiltInDriver = major >= 24 || (major === 22 && minor >= 16)

/** Loads `node:sqlite` without the ExperimentalWarning that some versions would print in every thread. */
function loadBuiltInDriver(): typeof Sqlite {
  const { emitWarning } = process
  process.emitWarning = () => {}
  try {
    return process.getBuiltinModule('node:sqlite')
  } finally {
    process.emitWarning = emitWarning
  }
}

const require = createRequire(import.meta.url)
const driver: typeof Sqlite = hasBuiltInDriver ? loadBuiltInDriver() : require('@photostructure/sqlite')

export const { DatabaseSync } = driver
export type DatabaseSync = Sqlite.DatabaseSync
