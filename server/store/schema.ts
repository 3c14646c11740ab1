import { DatabaseSync } from 'node:sqlite'
import { BUSY_TIMEOUT_MS } from './limits.ts'
import { migrationsFrom, SCHEMA_VERSION } from './migrations.ts'

/**
 * Opens or creates the SQLite file and migrates it to the latest schema. Throws SQLite's errors, or an `Error` if the
 * file has a newer schema.
 *
 * - `locking_mode = EXCLUSIVE` keeps other processes out with an OS lock, which is released even on `kill -9`.
 * - `synchronous = FULL` makes every commit fsync.
 * - `secure_delete` overwrites deleted data, such as names.
 */
export function openDatabase(file: string, databaseBytesMax: number | null): DatabaseSync {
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
  for (const migration of migrationsFrom(version)) db.exec(migration)
  db.exec(`PRAGMA user_version = ${SCHEMA_VERSION}; COMMIT`)
}
