// Checks that a PostgreSQL database can hold Netsplit's data, and creates or migrates the tables. Every refusal names
// the reason and the remedy. The requirements are listed in docs/operators/postgresql.md.

import { DatabaseError, escapeIdentifier } from 'pg'
import { logger } from '../infra/logger.ts'
import { forPostgres, migrationsFrom, SCHEMA_VERSION, TABLE_NAMES } from './migrations.ts'
import { unusableDatabase } from './postgres-client.ts'
import type { PostgresClient } from './postgres-client.ts'
import { SKIP_LOCKED } from './sql/sql-program.ts'
import type { SqlProgram } from './sql/sql-program.ts'

/** The oldest major version that has everything the store uses. Version 10 began to report waits for a client. */
const VERSION_MIN = 10
/** An arbitrary advisory lock key that other programs on the same database are unlikely to use. */
const MIGRATION_LOCK = 0x6e657473
/** The versions of the schema that have the table `servers`. */
const LEASE_VERSIONS = { first: 3, last: 9 }
const NO_PRIVILEGE = '42501'
/** The SQLSTATEs for a table, index or type that exists already. */
const NAME_TAKEN: ReadonlySet<string> = new Set(['42P07', '42710'])
/** Uses `clock_timestamp()` because `now()` is fixed for the transaction, which may have waited for a lock. */
const NOW_MS = '(extract(epoch FROM clock_timestamp()) * 1000)::bigint'

/** What a database reports about itself. */
export interface DatabaseSettings {
  readonly majorVersion: number
  readonly encoding: string
  readonly isStandby: boolean
  readonly isReadOnly: boolean
  readonly searchPath: string
  /** The schema on the search path that has Netsplit's tables, otherwise the first usable one, otherwise null. */
  readonly schema: string | null
}

const SELECT_SETTINGS = `SELECT current_setting('server_version_num')::int / 10000 AS "majorVersion",
  current_setting('server_encoding') AS encoding, pg_is_in_recovery() AS "isStandby",
  current_setting('transaction_read_only')::bool AS "isReadOnly", current_setting('search_path') AS "searchPath",
  COALESCE((SELECT nspname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE relname = 'netsplit_schema' AND pg_table_is_visible(pg_class.oid)), current_schema()) AS schema`

/** Returns the schema for Netsplit's tables. Throws 'storage-failed' if the settings make the database unsuitable. */
export function requireSuitable(settings: DatabaseSettings): string {
  if (settings.majorVersion < VERSION_MIN)
    throw unusableDatabase(`it is PostgreSQL ${settings.majorVersion}. Upgrade it to version ${VERSION_MIN} or newer.`)
  if (settings.encoding !== 'UTF8')
    throw unusableDatabase(
      `its encoding is ${settings.encoding}, and names and answers need UTF8. Create one with: CREATE DATABASE netsplit ENCODING 'UTF8' LC_COLLATE 'C' LC_CTYPE 'C' TEMPLATE template0`,
    )
  if (settings.isStandby) throw unusableDatabase('it is a read-only standby. Use the address of the primary.')
  if (settings.isReadOnly)
    throw unusableDatabase('it is read-only. Turn default_transaction_read_only off for the database and the role.')
  if (settings.schema === null)
    throw unusableDatabase(
      `its search_path (${settings.searchPath}) names no schema that exists and that the role may use. Create the schema, or GRANT USAGE on it.`,
    )
  return settings.schema
}

/**
 * Checks the database, restricts the client's search path to the schema of the tables, and migrates them if they are
 * not current. Only a migration takes a lock or needs rights beyond those on rows. Rejects with 'storage-failed' for an
 * unsuitable database, or with the connection's error. The caller must then end the connection.
 */
export async function prepareSchema(client: PostgresClient): Promise<void> {
  await client.begin()
  const [settings] = (await client.query<DatabaseSettings>(SELECT_SETTINGS)).rows
  if (settings === undefined) throw unusableDatabase('it does not report its settings.')
  const schema = requireSuitable(settings)
  const version = await readVersion(client, schema)
  await client.query('COMMIT')
  // Temporary tables are searched first unless they are named, and a pooled session may have another client's.
  client.searchPath = `${escapeIdentifier(schema)}, pg_temp`
  if (version < SCHEMA_VERSION) await migrate(client, schema)
}

/** Returns the version of the tables in `schema`, or 0 if there are none. Rejects if they are too new. */
async function readVersion(client: PostgresClient, schema: string): Promise<number> {
  const { rows: tables } = await client.query<{ isReadable: boolean }>(
    `SELECT has_table_privilege(pg_class.oid, 'SELECT') AS "isReadable" FROM pg_class
    JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE relname = 'netsplit_schema' AND nspname = $1`,
    [schema],
  )
  if (tables[0] === undefined) return 0
  if (!tables[0].isReadable) throw missingRights(client, schema, 'SELECT on netsplit_schema')
  const { rows } = await client.query<{ version: number }>(
    `SELECT version FROM ${escapeIdentifier(schema)}.netsplit_schema`,
  )
  const version = rows[0]?.version ?? 0
  if (version > SCHEMA_VERSION)
    throw unusableDatabase(
      'its data was written by a newer version of Netsplit. Update Netsplit, or restore a backup that this version made.',
    )
  return version
}

/** Returns whether a server of version 1.0 runs on the database. Those renew a lease in the table `servers`. */
export async function hasServerOfVersion1(client: PostgresClient, version: number): Promise<boolean> {
  if (version < LEASE_VERSIONS.first || version > LEASE_VERSIONS.last) return false
  return (await client.query(`SELECT 1 FROM servers WHERE until_ms > ${NOW_MS}`)).rows.length > 0
}

/** Migrates the tables under an advisory lock, because several servers may start at the same time. */
async function migrate(client: PostgresClient, schema: string): Promise<void> {
  await client.begin()
  await client.query(`SELECT pg_advisory_xact_lock(${MIGRATION_LOCK})`)
  const version = await readVersion(client, schema)
  try {
    if (await hasServerOfVersion1(client, version))
      throw unusableDatabase('Netsplit 1.0 is running on it. Stop all of its servers, and wait five seconds.')
    if (version === 0) await client.query('CREATE TABLE IF NOT EXISTS netsplit_schema (version BIGINT NOT NULL)')
    for (const migration of migrationsFrom(version)) {
      if (typeof migration === 'string') await client.query(forPostgres(migration))
      else await runSqlProgram(client, migration())
    }
    if (version < SCHEMA_VERSION)
      await client.query(`DELETE FROM netsplit_schema; INSERT INTO netsplit_schema VALUES (${SCHEMA_VERSION})`)
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error
    if (NAME_TAKEN.has(error.code ?? ''))
      throw unusableDatabase(
        `another program uses one of Netsplit's names in the schema ${schema} (${error.message}). Give Netsplit a database or a schema of its own.`,
      )
    if (error.code !== NO_PRIVILEGE) throw error
    throw unusableDatabase(
      version === 0
        ? `the role may not create Netsplit's tables (${error.message}). Run: GRANT CREATE ON SCHEMA ${escapeIdentifier(schema)} TO ${roleOf(client)}`
        : `its tables must be migrated, which the role may not do (${error.message}). Start Netsplit once as their owner.`,
    )
  }
  await client.query('COMMIT')
}

const roleOf = (client: PostgresClient): string => escapeIdentifier(client.user ?? '')

const missingRights = (client: PostgresClient, schema: string, rights: string) =>
  unusableDatabase(
    `the role lacks ${rights}. Run: GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ${escapeIdentifier(schema)} TO ${roleOf(client)}`,
  )

/**
 * Checks that all tables exist and that the role may read and write all their rows, and warns about settings that risk
 * data. Call it once, after `prepareSchema`: a right that is revoked later should fail only the calls that need it.
 */
export async function checkTables(client: PostgresClient): Promise<void> {
  await client.begin()
  const tables = await client.query<{
    name: string
    schema: string
    exists: boolean
    hidesRows: boolean | null
    lacking: string
  }>(
    `SELECT name, current_schema() AS schema, to_regclass(name) IS NOT NULL AS exists,
      row_security_active(to_regclass(name)) AS "hidesRows",
      array_to_string(ARRAY(SELECT privilege FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege
        WHERE NOT has_table_privilege(to_regclass(name), privilege)), ', ') AS lacking
    FROM unnest($1::text[]) AS name`,
    [TABLE_NAMES],
  )
  const unsafe = await client.query<{ name: string }>(
    `SELECT name FROM unnest(ARRAY['fsync', 'full_page_writes']) AS name WHERE current_setting(name) = 'off'`,
  )
  await client.query('COMMIT')
  for (const { name, schema, exists, hidesRows, lacking } of tables.rows) {
    if (!exists) throw unusableDatabase(`the table ${name} is missing from the schema ${schema}. Restore a backup.`)
    if (lacking !== '') throw missingRights(client, schema, `${lacking} on ${name}`)
    if (hidesRows === true)
      throw unusableDatabase(
        `row-level security may hide rows from the role. Run: ALTER TABLE ${name} DISABLE ROW LEVEL SECURITY`,
      )
  }
  for (const { name } of unsafe.rows)
    logger.warn({}, `PostgreSQL runs with ${name} = off, so a power failure can destroy saved work. Turn it on.`)
}

/** Runs a store call or a migration in the client's transaction, translating its SQL to PostgreSQL's. */
export async function runSqlProgram<T>(client: PostgresClient, steps: SqlProgram<T>): Promise<T> {
  let step = steps.next()
  while (step.done !== true) {
    let count = 0
    const text = step.value.text
      .replaceAll('now_ms()', NOW_MS)
      .replaceAll(SKIP_LOCKED, 'FOR UPDATE SKIP LOCKED')
      .replace(/\?/g, () => `$${++count}`)
    const results = await Promise.all(step.value.runs.map(values => client.query<object>(text, [...values])))
    step = steps.next(results.map(({ rows }) => rows))
  }
  return step.value
}
