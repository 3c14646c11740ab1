import { upgradeClassRecord, upgradeSheetWork } from '#shared/sim/model/stored-names.ts'
import { queryAll, queryOne } from './sql/sql-program.ts'
import type { SqlProgram } from './sql/sql-program.ts'
import { countExistingClasses } from './sql/usage.ts'

/** SQL in SQLite's dialect, or a function that rewrites data. All pending migrations run in one transaction. */
type Migration = string | (() => SqlProgram<void>)

/**
 * The migrations, one entry per version. Never change a released entry: each database stores only how many it has
 * applied. The unique index `records_input` makes it safe for a browser to resend an input.
 */
const migrations: readonly Migration[] = [
  `CREATE TABLE classes (
     class_id TEXT PRIMARY KEY, created_at_ms INTEGER NOT NULL, host_secret_hash TEXT NOT NULL,
     body TEXT NOT NULL, owner_epoch INTEGER NOT NULL, closed_at_ms INTEGER
   ) STRICT;
   CREATE TABLE records (
     class_id TEXT NOT NULL REFERENCES classes ON DELETE CASCADE, seq INTEGER NOT NULL,
     round INTEGER NOT NULL, cluster INTEGER, author TEXT, client_seq INTEGER, body TEXT NOT NULL,
     PRIMARY KEY (class_id, seq)
   ) STRICT;
   CREATE INDEX records_of_round ON records (class_id, round, seq);
   CREATE UNIQUE INDEX records_input ON records (class_id, author, client_seq)
     WHERE author IS NOT NULL AND client_seq IS NOT NULL;
   CREATE TABLE recordings (
     recording_id TEXT PRIMARY KEY, class_id TEXT NOT NULL REFERENCES classes ON DELETE CASCADE,
     round INTEGER NOT NULL, cluster INTEGER NOT NULL, header TEXT NOT NULL, facts BLOB,
     UNIQUE (class_id, round, cluster)
   ) STRICT;`,
  `CREATE TABLE shares (
     share_id TEXT PRIMARY KEY, recording_id TEXT NOT NULL REFERENCES recordings ON DELETE CASCADE,
     names INTEGER NOT NULL, until_ms INTEGER NOT NULL
   ) STRICT;
   CREATE INDEX shares_of_recording ON shares (recording_id, until_ms);
   CREATE INDEX shares_by_end ON shares (until_ms);`,
  `CREATE TABLE servers (server_id TEXT PRIMARY KEY, address TEXT NOT NULL, until_ms INTEGER NOT NULL) STRICT;
   ALTER TABLE classes ADD COLUMN server_id TEXT;
   CREATE INDEX classes_open ON classes (created_at_ms, class_id) WHERE closed_at_ms IS NULL;`,
  // `used_at_ms` is null until a use is recorded, as it is for all classes that predate this migration.
  `ALTER TABLE classes ADD COLUMN used_at_ms INTEGER;
   ALTER TABLE classes ADD COLUMN keep_until_ms INTEGER;`,
  // Seeds `seen_dates` with the latest use of any class, so that a wrong clock is detected even on the first start
  // after this migration.
  `ALTER TABLE classes ADD COLUMN binned_at_ms INTEGER;
   CREATE TABLE seen_dates (
     one INTEGER PRIMARY KEY CHECK (one = 1), ran_ms INTEGER NOT NULL, sure_ms INTEGER NOT NULL,
     day_ms INTEGER NOT NULL, doubted_days INTEGER NOT NULL
   ) STRICT;
   INSERT INTO seen_dates SELECT 1, at_ms, at_ms, at_ms, 0
     FROM (SELECT max(COALESCE(used_at_ms, created_at_ms)) AS at_ms FROM classes) AS latest WHERE at_ms IS NOT NULL;`,
  // The large text columns come last, so that listing work does not read them.
  `CREATE TABLE work (
     class_id TEXT NOT NULL REFERENCES classes ON DELETE CASCADE, student TEXT NOT NULL, item TEXT NOT NULL,
     version INTEGER NOT NULL, bytes INTEGER NOT NULL, handed_in INTEGER NOT NULL, head TEXT NOT NULL,
     draft TEXT, content TEXT, PRIMARY KEY (class_id, student, item)
   ) STRICT;`,
  renameStoredFields,
  // Earlier submissions of a piece of work. The latest one is in `work`.
  `CREATE TABLE submissions (
     class_id TEXT NOT NULL, student TEXT NOT NULL, item TEXT NOT NULL, ordinal INTEGER NOT NULL,
     bytes INTEGER NOT NULL, head TEXT NOT NULL, content TEXT NOT NULL, PRIMARY KEY (class_id, student, item, ordinal),
     FOREIGN KEY (class_id, student, item) REFERENCES work ON DELETE CASCADE
   ) STRICT;`,
  'ALTER TABLE recordings ADD COLUMN started_at_ms INTEGER;',
  // From here on, `server_id` is the id of a Colyseus process instead of a key of `servers`.
  `DROP TABLE servers;
   UPDATE classes SET server_id = NULL WHERE server_id IS NOT NULL;
   ALTER TABLE records ADD COLUMN stored_at_ms INTEGER;`,
  // A recording without a row has yet to be scored. One with `is_scored` = 0 could not be.
  `CREATE TABLE results (
     recording_id TEXT PRIMARY KEY REFERENCES recordings ON DELETE CASCADE, is_scored INTEGER NOT NULL, body TEXT NOT NULL
   ) STRICT;`,
  // The lesson that was saved last has the highest `ordinal` of its class.
  `CREATE TABLE lessons (
     class_id TEXT NOT NULL REFERENCES classes ON DELETE CASCADE, title TEXT NOT NULL, ordinal INTEGER NOT NULL,
     body TEXT NOT NULL, PRIMARY KEY (class_id, title)
   ) STRICT;`,
  `CREATE TABLE stories (
     class_id TEXT NOT NULL REFERENCES classes ON DELETE CASCADE, round INTEGER NOT NULL, batch TEXT NOT NULL,
     body TEXT NOT NULL, PRIMARY KEY (class_id, round, batch)
   ) STRICT;`,
  // `initial_bytes` is the total when these tables were added. `bytes_max` is the operator's setting, if there is one.
  `CREATE TABLE storage_usage (
     class_id TEXT PRIMARY KEY REFERENCES classes ON DELETE CASCADE, bytes INTEGER NOT NULL
   ) STRICT;
   CREATE TABLE storage_limit (
     one INTEGER PRIMARY KEY CHECK (one = 1), initial_bytes INTEGER NOT NULL, bytes_max INTEGER
   ) STRICT;`,
  countExistingClasses,
]

/**
 * Gives class records and worksheets the field names of simulation version 7. Recordings stay as they were written. It
 * reads one class at a time, to bound its memory use.
 */
function* renameStoredFields(): SqlProgram<void> {
  for (const { id } of yield* queryAll<{ id: string }>('SELECT class_id AS id FROM classes')) {
    const stored = yield* queryOne<{ body: string }>('SELECT body FROM classes WHERE class_id = ?', id)
    const body = upgradeJson(stored?.body ?? null, upgradeClassRecord)
    if (body !== stored?.body) yield* queryAll('UPDATE classes SET body = ? WHERE class_id = ?', body, id)

    const rows = yield* queryAll<{ student: string; item: string; draft: string | null; content: string | null }>(
      'SELECT student, item, draft, content FROM work WHERE class_id = ?',
      id,
    )
    for (const row of rows) {
      const draft = upgradeJson(row.draft, upgradeSheetWork)
      const content = upgradeJson(row.content, upgradeSheetWork)
      if (draft === row.draft && content === row.content) continue
      const addedBytes = bytesOf(draft) + bytesOf(content) - bytesOf(row.draft) - bytesOf(row.content)
      yield {
        text: 'UPDATE work SET draft = ?, content = ?, bytes = bytes + ? WHERE class_id = ? AND student = ? AND item = ?',
        runs: [[draft, content, addedBytes, id, row.student, row.item]],
      }
    }
  }
}

const bytesOf = (text: string | null): number => Buffer.byteLength(text ?? '')

/** Applies `upgrade` to JSON text. Damaged text is left as it is, so that one row cannot stop the server's start. */
function upgradeJson(text: string | null, upgrade: (value: unknown) => unknown): string | null {
  if (text === null) return null
  try {
    return JSON.stringify(upgrade(JSON.parse(text)))
  } catch (error) {
    if (error instanceof SyntaxError) return text
    throw error
  }
}

/**
 * Translates a migration to PostgreSQL's type names. Text gets the "C" collation, so that it sorts bytewise as in
 * SQLite, whatever the database's locale.
 */
export function forPostgres(migration: string): string {
  return migration
    .replaceAll(' STRICT', '')
    .replaceAll('INTEGER', 'BIGINT')
    .replaceAll('BLOB', 'BYTEA')
    .replaceAll('TEXT', 'TEXT COLLATE "C"')
}

export const SCHEMA_VERSION = migrations.length

const tablesAfter = (statement: string): string[] =>
  migrations.flatMap(migration =>
    typeof migration === 'string' ? (migration.match(new RegExp(`(?<=${statement} )\\w+`, 'g')) ?? []) : [],
  )

/** The tables of the current schema. */
export const TABLE_NAMES: readonly string[] = tablesAfter('CREATE TABLE').filter(
  name => !tablesAfter('DROP TABLE').includes(name),
)

/** Returns the migrations that a database at `version` lacks. Throws if the database is newer than this program. */
export function migrationsFrom(version: number): readonly Migration[] {
  if (version > migrations.length) throw new Error('its data was written by a newer version of Netsplit.')
  return migrations.slice(version)
}
