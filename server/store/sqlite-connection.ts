import { DatabaseSync } from 'node:sqlite'
import type { StatementSync } from 'node:sqlite'
import { toFailedOutcome } from './calls.ts'
import type { StoreCall, StoreCallName, StoreCallOutcome, SqliteWorkerOptions } from './calls.ts'
import { storeErrors } from './errors.ts'
import { BUSY_TIMEOUT_MS } from './limits.ts'
import { migrationsFrom, SCHEMA_VERSION } from './migrations.ts'
import { sqlProgramOf } from './sql/all-calls.ts'
import type { SqlProgram } from './sql/sql-program.ts'
import { StoreError } from './types.ts'

/**
 * Opens or creates the SQLite file and migrates it to the latest schema. Throws SQLite's errors, or an `Error` if the
 * file has a newer schema.
 *
 * - `locking_mode = EXCLUSIVE` keeps other processes out with an OS lock, which is released even on `kill -9`.
 * - `synchronous = FULL` makes every commit fsync.
 * - `secure_delete` overwrites deleted data, such as names.
 */
function openDatabase(file: string, databaseBytesMax: number | null): DatabaseSync {
  const db = new DatabaseSync(file, { enableForeignKeyConstraints: true, timeout: BUSY_TIMEOUT_MS })
  try {
    db.exec(
      'PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON',
    )
    if (databaseBytesMax !== null) {
      const pageBytes = Number(db.prepare('PRAGMA page_size').get()?.['page_size'])
      db.exec(`PRAGMA max_page_count = ${Math.max(1, Math.floor(databaseBytesMax / pageBytes))}`)
    }
    db.function('now_ms', () => Date.now())
    migrate(db)
    return db
  } catch (error) {
    db.close()
    throw error
  }
}

function migrate(db: DatabaseSync): void {
  db.exec('BEGIN IMMEDIATE')
  const version = Number(db.prepare('PRAGMA user_version').get()?.['user_version'])
  for (const migration of migrationsFrom(version)) {
    if (typeof migration === 'string') db.exec(migration)
    else runSqlProgram({ db, statements: new Map() }, migration())
  }
  db.exec(`PRAGMA user_version = ${SCHEMA_VERSION}; COMMIT`)
}

/**
 * Runs store calls synchronously on one SQLite database. A group of calls is one transaction, so it costs one wait for
 * the disk. Each call has a savepoint, so a refused call does not affect the others.
 */
export interface SqliteConnection {
  /** Returns one outcome per call, after the commit. Failures are outcomes too: this never throws. */
  runGroup(group: readonly StoreCall[]): readonly StoreCallOutcome[]
  close(): void
}

interface OpenDatabase {
  readonly db: DatabaseSync
  readonly statements: Map<string, StatementSync>
}

/**
 * SQLite result codes that fail only one call and leave the transaction intact: TOOBIG, CONSTRAINT, MISMATCH, RANGE.
 */
const ONE_CALL_CODES: ReadonlySet<number> = new Set([18, 19, 20, 25])
const SQLITE_BUSY = 5
/** The disk is full, or the file has reached its size limit. */
const SQLITE_FULL = 13
/** Calls that erase data, of which no copy may remain in the write-ahead log. */
const ERASING: ReadonlySet<StoreCallName> = new Set<StoreCallName>(['deleteClass', 'rewrite', 'takeBinned', 'trimWork'])

function sqliteCode(error: unknown): number | null {
  return error instanceof Error && 'errcode' in error && typeof error.errcode === 'number' ? error.errcode & 0xff : null
}

/** Returns whether an error comes from one call's values, such as a wrong type, and so fails only that call. */
function concernsOneCall(error: unknown): boolean {
  const code = sqliteCode(error)
  return (
    error instanceof StoreError ||
    (code === null ? error instanceof TypeError || error instanceof RangeError : ONE_CALL_CODES.has(code))
  )
}

function runSqlProgram<T>({ db, statements }: OpenDatabase, steps: SqlProgram<T>): T {
  let step = steps.next()
  while (step.done !== true) {
    const { text, runs } = step.value
    const statement = statements.get(text) ?? db.prepare(text)
    statements.set(text, statement)
    step = steps.next(runs.map(values => statement.all(...values)))
  }
  return step.value
}

/** Creates a connection that opens its database when the first group of store calls arrives. */
export function createSqliteConnection(options: SqliteWorkerOptions): SqliteConnection {
  let open: OpenDatabase | null = null

  function failure(error: unknown): StoreCallOutcome {
    if (error instanceof StoreError) return toFailedOutcome(error)
    if (sqliteCode(error) === SQLITE_BUSY)
      return toFailedOutcome(new StoreError('in-use', `The data file ${options.file} is in use by another process.`))
    const why = `${error instanceof Error ? error.message : String(error)} (${options.file})`
    return toFailedOutcome(storeErrors.storageFailed(why, sqliteCode(error) === SQLITE_FULL))
  }

  function getDatabase(): OpenDatabase {
    if (open !== null) return open
    return (open = { db: openDatabase(options.file, options.databaseBytesMax), statements: new Map() })
  }

  /** Closes the database. After a failed write SQLite's cache is unreliable, so the next group reopens the file. */
  function closeDatabase(): void {
    const db = open?.db
    open = null
    try {
      db?.close()
    } catch {
      // Ignored: after a failure, callers receive the original error.
    }
  }

  function runOne(database: OpenDatabase, call: StoreCall): StoreCallOutcome {
    const { db } = database
    db.exec('SAVEPOINT one_call')
    try {
      const value = runSqlProgram(database, sqlProgramOf(call))
      db.exec('RELEASE one_call')
      return { ok: true, value }
    } catch (error) {
      if (!concernsOneCall(error) || !db.isTransaction) throw error
      db.exec('ROLLBACK TO one_call; RELEASE one_call')
      return failure(error instanceof StoreError ? error : storeErrors.storageRefused(String(error)))
    }
  }

  /** Truncates the write-ahead log, so that deleted data does not survive in it. */
  function truncateWal(db: DatabaseSync): void {
    try {
      db.exec('PRAGMA wal_checkpoint(TRUNCATE)')
    } catch {
      closeDatabase() // The group is already durable. Closing and reopening the file checkpoints the log.
    }
  }

  function runGroup(group: readonly StoreCall[]): readonly StoreCallOutcome[] {
    try {
      const database = getDatabase()
      database.db.exec('BEGIN IMMEDIATE')
      const outcomes = group.map(call => runOne(database, call))
      database.db.exec('COMMIT')
      if (group.some(({ name }) => ERASING.has(name))) truncateWal(database.db)
      return outcomes
    } catch (error) {
      closeDatabase()
      return group.map(() => failure(error))
    }
  }

  return { runGroup, close: closeDatabase }
}
