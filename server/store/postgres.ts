// The PostgreSQL backend, which lets several servers share the same classes. Each group of calls is one transaction on
// one connection, with a savepoint per call.
//
// Fencing relies on row locks: a transaction that writes to a class or claims it first locks the class's row and holds
// the lock until it commits. Under READ COMMITTED, a transaction that waited for the lock reads the updated row, so
// claims and appends are serialised and a stale epoch is always rejected. SERIALIZABLE would also be correct, but it
// works by aborting: conflicting groups of different servers would have to be retried, even for unrelated classes, and
// would not learn until then whether their epoch is stale.

import { Client, DatabaseError } from 'pg'
import { createStore } from './create-store.ts'
import { toFailedOutcome } from './calls.ts'
import type { StoreCall, StoreCallOutcome } from './calls.ts'
import { createGroupCommitter } from './group-commit.ts'
import type { CommitCounts, StoreBackend } from './group-commit.ts'
import { QUERY_TIMEOUT_MS, CONNECT_TIMEOUT_MS, IDLE_TRANSACTION_TIMEOUT_MS, STATEMENT_TIMEOUT_MS } from './limits.ts'
import { forPostgres, migrationsFrom, SCHEMA_VERSION } from './migrations.ts'
import { storeErrors } from './errors.ts'
import { sqlProgramOf } from './sql/all-calls.ts'
import type { SqlProgram, SqlValue } from './sql/sql-program.ts'
import { StoreError } from './types.ts'
import type { Store } from './types.ts'

// Locks the rows in id order, so that two groups cannot deadlock on them.
const LOCK = 'SELECT 1 FROM classes WHERE class_id = ANY($1) ORDER BY class_id FOR UPDATE'

/** Session settings that override the database's defaults. `synchronous_commit` makes a commit wait for the disk. */
const SESSION = `SET synchronous_commit = on; SET default_transaction_isolation = 'read committed';
  SET statement_timeout = ${STATEMENT_TIMEOUT_MS}; SET idle_in_transaction_session_timeout = ${IDLE_TRANSACTION_TIMEOUT_MS}`

/**
 * SQLSTATE classes that are caused by one call's values and fail only that call: data exception, integrity constraint
 * violation, program limit exceeded.
 */
const ONE_CALL_CLASSES: ReadonlySet<string> = new Set(['22', '23', '54'])
const DISK_FULL = '53100'
/**
 * Uses `clock_timestamp()` because `now()` is fixed for the transaction, and `acquire` may wait for the lease's lock.
 */
const NOW_MS = '(extract(epoch FROM clock_timestamp()) * 1000)::bigint'
/** The type OID of BIGINT, which `pg` returns as a string by default. No stored number exceeds 2^53. */
const BIGINT = 20
/** An arbitrary advisory lock key that other programs on the same database are unlikely to use. */
const MIGRATION_LOCK = 0x6e657473

/**
 * Allows no `@` after the credentials. One there means that an unescaped character ended the user name or password
 * early, and part of the password could be taken for the host name.
 */
const URL_FORM = /^postgres(?:ql)?:\/\/(?:[^@/?#]*@)?[^@]*$/

export interface PostgresOptions {
  /**
   * A connection string as the `pg` package accepts it: postgres://USER:PASSWORD@HOST:PORT/DATABASE. It never appears
   * in error messages.
   */
  readonly url: string
}

/** Opens the PostgreSQL store and migrates its schema. Rejects with 'storage-failed' if that is not possible. */
export async function openPostgresStore({ url }: PostgresOptions): Promise<Store & { counts(): CommitCounts }> {
  if (!URL_FORM.test(url)) {
    throw new StoreError(
      'storage-failed',
      'DATABASE_URL must read postgres://USER:PASSWORD@HOST:5432/DATABASE, with @ : / ? # in the password written as %40 %3A %2F %3F %23.',
    )
  }
  const groups = createGroupCommitter(createPostgresBackend(url))
  try {
    await groups.submit({ name: 'openClasses', args: [] })
  } catch (error) {
    await groups.close()
    throw error
  }
  return createStore(groups)
}

/**
 * Runs each group of store calls as one transaction on a single connection. If the connection fails, every call of the
 * group fails and the next group reconnects, so a caller that polls the store notices when the database is back.
 */
function createPostgresBackend(url: string): StoreBackend {
  let open: Client | null = null

  async function getClient(): Promise<Client> {
    if (open !== null) return open
    const client = await connect(url)
    const forget = (): void => {
      if (open === client) open = null
    }
    client.on('error', forget)
    client.on('end', forget)
    return (open = client)
  }

  return {
    async run(calls) {
      try {
        return await runGroup(await getClient(), calls)
      } catch (error) {
        // Closing the connection aborts any open transaction.
        const last = open
        open = null
        last?.end().catch(() => {})
        const code = error instanceof DatabaseError && error.code === DISK_FULL ? 'storage-full' : 'storage-failed'
        const outcome = toFailedOutcome(
          new StoreError(code, `The database of DATABASE_URL cannot be used: ${reasonOf(error)}`),
        )
        return calls.map(() => outcome)
      }
    },
    async close() {
      await open?.end()
    },
  }
}

/** Returns an error's message. A connection that fails on several addresses gives an `AggregateError` without one. */
function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(reasonOf).join(', ')
  return error instanceof Error ? error.message : String(error)
}

async function connect(url: string): Promise<Client> {
  const client = new Client({
    connectionString: url,
    fallback_application_name: 'netsplit',
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    query_timeout: QUERY_TIMEOUT_MS,
    keepAlive: true,
    pipeline: true,
  })
  client.setTypeParser(BIGINT, Number)
  client.on('error', () => {}) // pending queries reject by themselves; an unhandled event would crash
  try {
    await client.connect()
    await client.query(SESSION)
    await migrate(client)
    return client
  } catch (error) {
    client.end().catch(() => {})
    throw error
  }
}

/** Migrates the schema under an advisory lock, because several servers may start at the same time. */
async function migrate(client: Client): Promise<void> {
  await client.query(`BEGIN; SELECT pg_advisory_xact_lock(${MIGRATION_LOCK})`)
  await client.query('CREATE TABLE IF NOT EXISTS netsplit_schema (version BIGINT NOT NULL)')
  const { rows } = await client.query<{ version: number }>('SELECT version FROM netsplit_schema')
  const missing = migrationsFrom(rows[0]?.version ?? 0)
  for (const migration of missing) {
    if (typeof migration === 'string') await client.query(forPostgres(migration))
    else await runSqlProgram(client, migration())
  }
  if (missing.length > 0)
    await client.query(`DELETE FROM netsplit_schema; INSERT INTO netsplit_schema VALUES (${SCHEMA_VERSION})`)
  await client.query('COMMIT')
}

/**
 * Returns the id of the class whose row a call must lock, or null. This includes `lastSeq`, which is called after the
 * reply to a commit was lost. The lock makes it wait for that transaction to end, so that it cannot report a write as
 * missing that is about to commit.
 */
function classToLock(call: StoreCall): string | null {
  if (call.guard !== undefined) return call.guard.classId
  switch (call.name) {
    case 'acquire':
    case 'updateBody':
    case 'rewrite':
    case 'setRetention':
    case 'extendRetention':
    case 'unbin':
    case 'trimClass':
    case 'closeClass':
    case 'deleteClass':
    case 'append':
    case 'lastSeq':
    case 'putWork':
    case 'trimWork':
      return call.args[0]
    case 'createRecording':
      return call.args[0].classId
    case 'createShare':
      return call.args[1]?.classId ?? null
    default:
      return null
  }
}

async function runGroup(client: Client, calls: readonly StoreCall[]): Promise<readonly StoreCallOutcome[]> {
  const classIds = new Set(calls.map(classToLock).filter(id => id !== null))
  // Pipelined. The locks are taken before the savepoint, because rolling back to it would otherwise release them.
  await Promise.all([
    client.query('BEGIN'),
    client.query(LOCK, [[...classIds].map(replaceNul)]),
    client.query('SAVEPOINT one_call'),
  ])
  const outcomes: StoreCallOutcome[] = []
  for (const call of calls) outcomes.push(await runOne(client, call))
  // COMMIT is not pipelined, so that a group that has already failed on this side is never committed.
  const { command } = await client.query('COMMIT')
  // PostgreSQL replies ROLLBACK to the COMMIT of a failed transaction.
  if (command !== 'COMMIT') throw new Error('the transaction was rolled back.')
  return outcomes
}

/** Runs one call. Expects a fresh savepoint `one_call`, and leaves one for the next call. */
async function runOne(client: Client, call: StoreCall): Promise<StoreCallOutcome> {
  try {
    const value = await runSqlProgram(client, sqlProgramOf(call))
    await client.query('RELEASE one_call; SAVEPOINT one_call')
    return { ok: true, value }
  } catch (error) {
    const affectsOneCall =
      error instanceof StoreError ||
      (error instanceof DatabaseError && ONE_CALL_CLASSES.has((error.code ?? '').slice(0, 2)))
    if (!affectsOneCall) throw error
    await client.query('ROLLBACK TO one_call')
    return toFailedOutcome(error instanceof StoreError ? error : storeErrors.storageFailed(error.message))
  }
}

async function runSqlProgram<T>(client: Client, steps: SqlProgram<T>): Promise<T> {
  let step = steps.next()
  while (step.done !== true) {
    let count = 0
    const text = step.value.text.replaceAll('now_ms()', NOW_MS).replace(/\?/g, () => `$${++count}`)
    const results = await Promise.all(step.value.runs.map(values => client.query<object>(text, values.map(replaceNul))))
    step = steps.next(results.map(({ rows }) => rows))
  }
  return step.value
}

/**
 * Replaces NUL, which PostgreSQL rejects in text. No stored id contains NUL, so a lookup of such an id from a request
 * simply finds nothing. Bodies are JSON, which escapes it.
 */
const replaceNul = (value: SqlValue): SqlValue => (typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value)
