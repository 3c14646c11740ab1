// The PostgreSQL backend, which lets several servers share the same classes. Each group of calls is one transaction,
// with a savepoint per call.
//
// A store has two connections, each with its own queue: one for owner lookups and readiness probes, and the main one
// for everything else. Load on one thus does not delay the other. A server has a third, in `postgres-lock.ts`.
//
// Fencing relies on row locks: a transaction that writes to a class or claims it first locks the class's row and holds
// the lock until it commits. Under READ COMMITTED, a transaction that waited for the lock reads the updated row, so
// claims and appends are serialised and a stale epoch is always rejected. SERIALIZABLE would also be correct, but it
// works by aborting: conflicting groups of different servers would have to be retried, even for unrelated classes, and
// would not learn until then whether their epoch is stale.

import { DatabaseError } from 'pg'
import { createStore } from './create-store.ts'
import { toFailedOutcome } from './calls.ts'
import type { StoreCall, StoreCallOutcome } from './calls.ts'
import { createGroupCommitter } from './group-commit.ts'
import type { GroupCommitter, StoreBackend } from './group-commit.ts'
import { isStorageFull, storeErrors } from './errors.ts'
import {
  connectPostgres,
  IDLE_TRANSACTION_TIMEOUT_MS,
  SHORT_STATEMENT_TIMEOUT_MS,
  STATEMENT_TIMEOUT_MS,
  toStorageFailure,
} from './postgres-client.ts'
import type { PostgresClient } from './postgres-client.ts'
import { checkTables, prepareSchema, runSqlProgram } from './postgres-schema.ts'
import { sqlProgramOf } from './sql/all-calls.ts'
import { isStorable } from './sql/sql-program.ts'
import { StoreError } from './types.ts'
import type { Store } from './types.ts'

// Locks the rows in id order, so that two groups cannot deadlock on them.
const LOCK = 'SELECT 1 FROM classes WHERE class_id = ANY($1) ORDER BY class_id FOR UPDATE'

/**
 * Ends the transactions of servers that stalled halfway through sending a statement or receiving its result. Such a
 * transaction is not idle, so no timeout ends it, and it would keep its classes locked against a takeover.
 */
const END_STALLED_TRANSACTIONS = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE datname = current_database() AND usename = current_user AND application_name = current_setting('application_name')
    AND backend_xid IS NOT NULL AND state = 'active' AND wait_event_type = 'Client'
    AND query_start < clock_timestamp() - interval '${IDLE_TRANSACTION_TIMEOUT_MS} ms'`

/**
 * SQLSTATE classes that describe the state of the database and may pass: connection, transaction state (read-only),
 * rollback, resources, locks, operator intervention, system and internal errors. Any other error refuses one call.
 */
const TRANSIENT_STATES = /^(?:08|25|40|53|55|57|58|XX)/
/** SQLSTATE classes whose messages name only tables, columns and constraints. Others may quote a student's text. */
const STATES_WITHOUT_VALUES = /^(?:23|42)/
const DEADLOCK = '40P01'

export interface PostgresOptions {
  /** A connection URL: postgres://USER:PASSWORD@HOST:PORT/DATABASE. It never appears in error messages. */
  readonly url: string
}

/**
 * Opens the PostgreSQL store, checks the database and migrates its schema. Rejects with 'storage-failed', the reason
 * and a remedy if the database cannot be used.
 */
export async function openPostgresStore({ url }: PostgresOptions): Promise<Store> {
  // The first connection finds the schema of the tables. All later ones use the same, whatever their session says.
  let searchPath: string | null = null
  const main = createPostgresBackend(url, STATEMENT_TIMEOUT_MS, async client => {
    client.searchPath = searchPath ?? client.searchPath
    await prepareSchema(client)
    if (searchPath === null) await checkTables(client)
    searchPath = client.searchPath
  })
  const useSameSchema = async (client: PostgresClient): Promise<void> => {
    client.searchPath = searchPath
  }
  const lookups = createPostgresBackend(url, SHORT_STATEMENT_TIMEOUT_MS, useSameSchema)
  const groups = routeCalls(main, lookups)
  try {
    for (const backend of [main, lookups]) await backend.connect()
  } catch (error) {
    await groups.close()
    throw error
  }
  return createStore(groups)
}

/** Gives each connection a queue of its own, and sends each call to the queue that it belongs in. */
function routeCalls(main: PostgresBackend, lookups: PostgresBackend): GroupCommitter {
  const mainQueue = createGroupCommitter(main)
  const lookupQueue = createGroupCommitter(lookups)
  return {
    submit(call, bytes) {
      switch (call.name) {
        // A server that has lost its main connection and cannot open another must neither keep its classes nor report
        // that it is ready. A main connection that is merely busy is open, and causes no wait here.
        case 'listOwned':
        case 'ping':
          return main.connect().then(() => lookupQueue.submit(call))
        case 'findOwner':
          return lookupQueue.submit(call)
        default:
          return mainQueue.submit(call, bytes)
      }
    },
    async close() {
      await Promise.all([mainQueue.close(), lookupQueue.close()])
    },
  }
}

interface PostgresBackend extends StoreBackend {
  /** Returns the connection, and opens one first if there is none. Rejects with `StoreError`. */
  connect(): Promise<PostgresClient>
}

/**
 * Runs each group of store calls as one transaction on a single connection. If the connection fails, every call of the
 * group fails and the next group reconnects, so a caller that polls the store notices when the database is back.
 * `prepare` is called for each new connection.
 */
function createPostgresBackend(
  url: string,
  statementTimeoutMs: number,
  prepare: (client: PostgresClient) => Promise<void>,
): PostgresBackend {
  let current: PostgresClient | null = null
  let opening: Promise<PostgresClient> | null = null
  let isClosed = false

  /** Closes a connection, which aborts any open transaction. */
  function discard(client: PostgresClient): void {
    if (current === client) current = null
    client.end().catch(() => {})
  }

  async function open(): Promise<PostgresClient> {
    const client = await connectPostgres(url, statementTimeoutMs)
    try {
      await prepare(client)
    } catch (error) {
      discard(client)
      throw toStorageFailure(error)
    }
    client.once('error', () => discard(client)).once('end', () => discard(client))
    return (current = client)
  }

  async function connect(): Promise<PostgresClient> {
    if (isClosed) throw storeErrors.storeClosed()
    if (current !== null) return current
    return (opening ??= open().finally(() => {
      opening = null
    }))
  }

  async function run(calls: readonly StoreCall[], mayRetry = true): Promise<readonly StoreCallOutcome[]> {
    let client: PostgresClient | null = null
    try {
      client = await connect()
      return await runGroup(client, calls)
    } catch (error) {
      if (client !== null) discard(client)
      // In both cases below the database has rolled the group back, so it is safe to run its calls again.
      if (error instanceof DatabaseError && error.code === DEADLOCK && mayRetry) return run(calls, false)
      const refusal = toRefusal(error)
      if (refusal !== null && calls.length > 1) {
        // The lock or the commit was refused, and only separate transactions can tell because of which call.
        const outcomes: StoreCallOutcome[] = []
        for (const call of calls) outcomes.push(...(await run([call])))
        return outcomes
      }
      const outcome = toFailedOutcome(refusal ?? toStorageFailure(error))
      return calls.map(() => outcome)
    }
  }

  return {
    connect,
    run,
    async close() {
      isClosed = true
      await opening?.catch(() => {})
      await current?.end()
    },
  }
}

/** Returns 'storage-refused' if the database would answer the same statement with this error again, otherwise null. */
function toRefusal(error: unknown): StoreError | null {
  if (!(error instanceof DatabaseError) || error.code === undefined || TRANSIENT_STATES.test(error.code)) return null
  const reason = STATES_WITHOUT_VALUES.test(error.code) ? error.message : "see PostgreSQL's log"
  return storeErrors.storageRefused(`${reason} (SQLSTATE ${error.code})`)
}

/**
 * Returns the id of the class whose row a call must lock, or null. This includes `lastSeq`, which is called after the
 * reply to a commit was lost. The lock makes it wait for that transaction to end, so that it cannot report a write as
 * missing that is about to commit.
 */
function classToLock(call: StoreCall): string | null {
  if (call.guard !== undefined) return call.guard.classId
  switch (call.name) {
    case 'claim':
    case 'release':
    case 'acquire':
    case 'updateBody':
    case 'rewrite':
    case 'recordRead':
    case 'setRetention':
    case 'extendRetention':
    case 'unbin':
    case 'trimClass':
    case 'closeClass':
    case 'reopenClass':
    case 'deleteClass':
    case 'append':
    case 'lastSeq':
    case 'saveLessons':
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

async function runGroup(client: PostgresClient, calls: readonly StoreCall[]): Promise<readonly StoreCallOutcome[]> {
  const classIds = new Set(calls.map(classToLock).filter(id => id !== null && isStorable(id)))
  if (calls.some(({ name }) => name === 'claim' || name === 'acquire')) await endStalledTransactions(client)
  // Pipelined. The locks are taken before the savepoint, because rolling back to it would otherwise release them.
  await Promise.all([
    client.begin(),
    classIds.size > 0 ? client.query(LOCK, [[...classIds]]) : null,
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

async function endStalledTransactions(client: PostgresClient): Promise<void> {
  try {
    await client.query(END_STALLED_TRANSACTIONS)
  } catch (error) {
    // Some hosts revoke the right to end sessions. The claim then waits for the lock.
    if (toRefusal(error) === null) throw error
  }
}

/** Runs one call. Expects a fresh savepoint `one_call`, and leaves one for the next call. */
async function runOne(client: PostgresClient, call: StoreCall): Promise<StoreCallOutcome> {
  try {
    const value = await runSqlProgram(client, sqlProgramOf(call))
    await client.query('RELEASE one_call; SAVEPOINT one_call')
    return { ok: true, value }
  } catch (error) {
    // A full disk fails only the calls that need space.
    const failure = toStorageFailure(error)
    const refusal = error instanceof StoreError || isStorageFull(failure) ? failure : toRefusal(error)
    if (refusal === null) throw error
    await client.query('ROLLBACK TO one_call')
    return toFailedOutcome(refusal)
  }
}
