import { Client, DatabaseError } from 'pg'
import { storeOver } from './as-text.ts'
import { refused } from './calls.ts'
import type { Call, Outcome } from './calls.ts'
import { groupCommit } from './groups.ts'
import type { Counts, Engine } from './groups.ts'
import { ANSWER_TIMEOUT_MS, CONNECT_TIMEOUT_MS, IDLE_TRANSACTION_TIMEOUT_MS, STATEMENT_TIMEOUT_MS } from './limits.ts'
import { forPostgres, migrationsFrom, SCHEMA_VERSION } from './migrations.ts'
import { refusals } from './refusals.ts'
import { stepsOf } from './sql/all-calls.ts'
import type { Steps, Value } from './sql/steps.ts'
import { StoreError } from './types.ts'
import type { Store } from './types.ts'

/**
 * The same calls over PostgreSQL, for more than one server on the same classes. A group is one transaction on one
 * connection; each call has a savepoint.
 *
 * What keeps an older owner out is the lock on the class's row: whoever writes to a class, or claims it, locks its row
 * first and holds it until the commit. Under READ COMMITTED who had to wait reads the row as it is by then, so a claim
 * and an append are always one after the other, and an older epoch gets its refusal. SERIALIZABLE would do as well, but
 * by aborting: every group that meets another server's, also over classes that have nothing to do with each other,
 * would have to be run again, and until then nobody could say whether its epoch is old.
 */
// in order, so that two groups never wait for each other
const LOCK = 'SELECT 1 FROM classes WHERE class_id = ANY($1) ORDER BY class_id FOR UPDATE'

/** Set whatever the database's own defaults are. `synchronous_commit` makes a commit wait for the disk. */
const SESSION = `SET synchronous_commit = on; SET default_transaction_isolation = 'read committed';
  SET statement_timeout = ${STATEMENT_TIMEOUT_MS}; SET idle_in_transaction_session_timeout = ${IDLE_TRANSACTION_TIMEOUT_MS}`

/**
 * PostgreSQL's classes of errors that come from one call's values and not from the database: data, constraints, limits
 * of a value.
 */
const ONE_CALL_CLASSES: ReadonlySet<string> = new Set(['22', '23', '54'])
/** PostgreSQL's code for a disk without room. */
const DISK_FULL = '53100'
/** Not the transaction's moment, which stands still: a claim waits in there for the lease that it looks at. */
const NOW_MS = '(extract(epoch FROM clock_timestamp()) * 1000)::bigint'
/** The type BIGINT, which would else be read as text. None of our numbers is above 2^53. */
const BIGINT = 20
/** Any number that other programs on the same database are unlikely to lock. */
const MIGRATION_LOCK = 0x6e657473

/**
 * Without user and password, no @ may be left: else one of them has a character that ends it too early, and a part of
 * the password would pass for a host's name.
 */
const URL_FORM = /^postgres(?:ql)?:\/\/(?:[^@/?#]*@)?[^@]*$/

export interface PostgresOptions {
  /**
   * postgres://USER:PASSWORD@HOST:PORT/DATABASE; what else it may say is the package `pg`'s to know. No message repeats
   * it.
   */
  readonly url: string
}

/**
 * Opens the store of a database and makes its tables. Rejects with 'storage-failed' and one clear sentence if that
 * cannot be done.
 */
export async function openPostgresStore({ url }: PostgresOptions): Promise<Store & { counts(): Counts }> {
  if (!URL_FORM.test(url)) {
    throw new StoreError(
      'storage-failed',
      'DATABASE_URL must read postgres://USER:PASSWORD@HOST:5432/DATABASE, with @ : / ? # in the password written as %40 %3A %2F %3F %23.',
    )
  }
  const groups = groupCommit(connectionEngine(url))
  try {
    await groups.ask({ name: 'openClasses', args: [] })
  } catch (error) {
    await groups.close()
    throw error
  }
  return storeOver(groups)
}

/**
 * One connection. When it fails the group is refused, and the next group opens another: so a class that asks whether
 * its storage is back finds out.
 */
function connectionEngine(url: string): Engine {
  let open: Client | null = null

  async function opened(): Promise<Client> {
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
        return await runGroup(await opened(), calls)
      } catch (error) {
        // Whatever the transaction was in the middle of, it ends with its connection.
        const last = open
        open = null
        last?.end().catch(() => {})
        const code = error instanceof DatabaseError && error.code === DISK_FULL ? 'storage-full' : 'storage-failed'
        const outcome = refused(new StoreError(code, `The database of DATABASE_URL cannot be used: ${reasonOf(error)}`))
        return calls.map(() => outcome)
      }
    },
    async close() {
      await open?.end()
    },
  }
}

/** The system tells of several addresses in one error without words. */
function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(reasonOf).join(', ')
  return error instanceof Error ? error.message : String(error)
}

async function connect(url: string): Promise<Client> {
  const client = new Client({
    connectionString: url,
    fallback_application_name: 'netsplit',
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    query_timeout: ANSWER_TIMEOUT_MS,
    keepAlive: true,
    pipeline: true,
  })
  client.setTypeParser(BIGINT, Number)
  client.on('error', () => {}) // whoever waits for an answer is told; nobody else has to be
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

/** Servers that start at the same moment take turns. */
async function migrate(client: Client): Promise<void> {
  await client.query(`BEGIN; SELECT pg_advisory_xact_lock(${MIGRATION_LOCK})`)
  await client.query('CREATE TABLE IF NOT EXISTS netsplit_schema (version BIGINT NOT NULL)')
  const { rows } = await client.query<{ version: number }>('SELECT version FROM netsplit_schema')
  const missing = migrationsFrom(rows[0]?.version ?? 0)
  for (const migration of missing) await client.query(forPostgres(migration))
  if (missing.length > 0)
    await client.query(`DELETE FROM netsplit_schema; INSERT INTO netsplit_schema VALUES (${SCHEMA_VERSION})`)
  await client.query('COMMIT')
}

/**
 * Whose row a call must have to itself. `lastSeq` too: it is asked after a commit whose answer was lost, and may not
 * say "not stored" while that transaction is still on its way. Its lock makes it wait for the end of it.
 */
function classOf(call: Call): string | null {
  switch (call.name) {
    case 'claim':
    case 'updateBody':
    case 'rewrite':
    case 'keepClass':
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
    default:
      return null
  }
}

async function runGroup(client: Client, calls: readonly Call[]): Promise<readonly Outcome[]> {
  const classIds = new Set(calls.map(classOf).filter(id => id !== null))
  // Sent together, answered in order. The locks come before the savepoint, or a refused call would give them back.
  await Promise.all([
    client.query('BEGIN'),
    client.query(LOCK, [[...classIds].map(sendable)]),
    client.query('SAVEPOINT one_call'),
  ])
  const outcomes: Outcome[] = []
  for (const call of calls) outcomes.push(await runOne(client, call))
  // Sent only once all else is answered: nothing is committed that this side has given up.
  const { command } = await client.query('COMMIT')
  // how PostgreSQL answers when it had failed
  if (command !== 'COMMIT') throw new Error('the transaction was taken back.')
  return outcomes
}

/** Begins and ends with a fresh savepoint. */
async function runOne(client: Client, call: Call): Promise<Outcome> {
  try {
    const value = await take(client, stepsOf(call))
    await client.query('RELEASE one_call; SAVEPOINT one_call')
    return { ok: true, value }
  } catch (error) {
    const ofOneCall =
      error instanceof StoreError ||
      (error instanceof DatabaseError && ONE_CALL_CLASSES.has((error.code ?? '').slice(0, 2)))
    if (!ofOneCall) throw error
    await client.query('ROLLBACK TO one_call')
    return refused(error instanceof StoreError ? error : refusals.storageFailed(error.message))
  }
}

async function take<T>(client: Client, steps: Steps<T>): Promise<T> {
  let step = steps.next()
  while (step.done !== true) {
    let count = 0
    const text = step.value.text.replaceAll('now_ms()', NOW_MS).replace(/\?/g, () => `$${++count}`)
    const results = await Promise.all(step.value.runs.map(values => client.query<object>(text, values.map(sendable))))
    step = steps.next(results.map(({ rows }) => rows))
  }
  return step.value
}

/**
 * PostgreSQL's texts hold no NUL. No id of ours has one, so one with it, asked for from outside, is one that is not
 * there; bodies are JSON, which escapes it.
 */
const sendable = (value: Value): Value => (typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value)
