// Tells whether servers run on a PostgreSQL database, as the lock file does for SQLite. The servers of a cluster share
// an advisory lock, and a server without Redis holds it alone. That server cannot check whether the owner of a class is
// alive, so two of them would keep taking classes from each other.
//
// A server of a cluster also locks its name, and labels its transaction. The labels are a list of the running servers
// that, unlike a table, is in no backup or copy of the database, and from which a dead server disappears by itself.
//
// The lock belongs to a transaction that stays open, because PgBouncer does not keep a client in one session otherwise.
// The transaction writes nothing and holds no snapshot, so it does not delay vacuuming.

import { hash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { escapeLiteral } from 'pg'
import { logger } from '../infra/logger.ts'
import {
  connectPostgres,
  IDLE_TRANSACTION_TIMEOUT_MS,
  SHORT_STATEMENT_TIMEOUT_MS,
  toStorageFailure,
  unusableDatabase,
} from './postgres-client.ts'
import type { PostgresClient } from './postgres-client.ts'
import { StoreError } from './types.ts'
import { scaleTimeout } from '../infra/timeouts.ts'

/** An arbitrary number, and the id of a table, so that installations in different schemas have different locks. */
const LOCK_NUMBER = 0x6e657473
const TABLE_ID = `'netsplit_schema'::regclass::oid`
/**
 * A transaction keeps its first view of other sessions until it is cleared. The view `pg_stat_activity` is avoided,
 * because it would lock shared catalogues for as long as the server runs.
 */
const SELECT_LABELS = `SELECT (pg_stat_get_activity(pid)).application_name AS label FROM pg_locks
  WHERE locktype = 'advisory' AND granted AND classid = ${LOCK_NUMBER} AND objid = ${TABLE_ID}
    AND database IN (SELECT database FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'advisory')`
/** Interval of the statements that keep the transaction from timing out, and of attempts to regain the lock. */
const REFRESH_MS = scaleTimeout(500)
/** Longest wait for the lock at startup. That of a server whose machine has crashed ends sooner. */
const WAIT_MS_MAX = IDLE_TRANSACTION_TIMEOUT_MS + 2 * REFRESH_MS

/** `shared` for a server of a cluster, and `exclusive` for a server that must be the only one. */
export type LockMode = 'shared' | 'exclusive'

const CONFLICTS: { readonly [Mode in LockMode]: string } = {
  exclusive: 'Another Netsplit server is using this database. To run several servers, set REDIS_URL on all of them.',
  shared: 'A Netsplit server without REDIS_URL is using this database. Stop it, or set REDIS_URL there too.',
}

/** The label of a server of a cluster that takes no classes now, for example because it is starting. */
export const INACTIVE_LABEL = 'netsplit inactive'

/** Takes a lock until the client's transaction ends. Returns false if that conflicts with a running server. */
export async function tryLock(client: PostgresClient, mode: LockMode, number = LOCK_NUMBER): Promise<boolean> {
  const { rows } = await client.query<{ isLocked: boolean }>(
    `SELECT pg_try_advisory_xact_lock${mode === 'shared' ? '_shared' : ''}(${number}, ${TABLE_ID}::int) AS "isLocked"`,
  )
  return rows[0]?.isLocked === true
}

const writeLabel = (client: PostgresClient, label: string) =>
  client.query(`SET LOCAL application_name = ${escapeLiteral(label)}`)

/** A running server's lock on its database. After an outage, it regains the lock by itself. */
export class DatabaseLock {
  readonly #url: string
  readonly #serverName: string | undefined
  #label = INACTIVE_LABEL
  /** The connection that holds the lock, or null. */
  #client: PostgresClient | null = null
  #isReleased = false
  #refreshing: Promise<void> = Promise.resolve()
  #timer: NodeJS.Timeout | undefined

  private constructor(url: string, serverName: string | undefined) {
    this.#url = url
    this.#serverName = serverName
  }

  /**
   * Locks a database whose tables exist, for the server of a cluster that has `serverName`, or else for the only
   * server. Rejects with 'in-use' and the remedy if another server prevents that, or with 'storage-failed'.
   */
  static async acquire(url: string, serverName?: string): Promise<DatabaseLock> {
    const lock = new DatabaseLock(url, serverName)
    const endMs = performance.now() + WAIT_MS_MAX
    for (let conflict; (conflict = await lock.#tryAcquire()) !== null; await sleep(REFRESH_MS))
      if (performance.now() > endMs) throw new StoreError('in-use', conflict)
    lock.#scheduleRefresh(null)
    return lock
  }

  get isHeld(): boolean {
    return this.#client !== null
  }

  /** Shows other servers up to 63 ASCII characters while the lock is held. Never rejects. */
  async setLabel(label: string): Promise<void> {
    this.#label = label
    if (this.#client !== null) await writeLabel(this.#client, label).catch(() => {})
  }

  /** Returns the labels of all servers that hold the lock now, including this one. Rejects with 'storage-failed'. */
  async readLabels(): Promise<string[]> {
    const client = this.#client
    if (client === null) throw unusableDatabase('this server has lost its lock.')
    try {
      const [, { rows }] = await Promise.all([
        client.query('SELECT pg_stat_clear_snapshot()'),
        client.query<{ label: string }>(SELECT_LABELS),
      ])
      return rows.map(({ label }) => label)
    } catch (error) {
      throw toStorageFailure(error)
    }
  }

  async release(): Promise<void> {
    this.#isReleased = true
    clearTimeout(this.#timer)
    await this.#refreshing
    this.#disconnect()
  }

  /** Returns the sentence about the server that prevents the lock, or null if it is now held. */
  async #tryAcquire(): Promise<string | null> {
    const client = await connectPostgres(this.#url, SHORT_STATEMENT_TIMEOUT_MS)
    const name = this.#serverName
    const mode = name === undefined ? 'exclusive' : 'shared'
    try {
      await client.begin()
      if (name !== undefined) {
        if (!(await tryLock(client, 'exclusive', hash('sha256', name, 'buffer').readUInt32BE() >>> 1)))
          return `Another server of this database has the SERVER_NAME "${name}". Stop it, or give each server its own name.`
        await writeLabel(client, this.#label)
      }
      if (!(await tryLock(client, mode))) return CONFLICTS[mode]
      this.#client = client
      // The label may have changed in the meantime.
      if (name !== undefined) await this.setLabel(this.#label)
      return null
    } catch (error) {
      throw toStorageFailure(error)
    } finally {
      if (!this.isHeld) client.end().catch(() => {})
    }
  }

  #scheduleRefresh(lastConflict: string | null): void {
    if (this.#isReleased) return
    this.#timer = setTimeout(() => {
      this.#refreshing = this.#refresh().then(conflict => {
        if (conflict !== null && conflict !== lastConflict) logger.error({}, conflict)
        if (lastConflict !== null && this.isHeld) logger.warn({}, 'This server has its lock on the database again.')
        this.#scheduleRefresh(this.isHeld ? null : (conflict ?? lastConflict))
      })
    }, REFRESH_MS)
  }

  /** Keeps or regains the lock. Returns the conflict that prevents that, or null. The store reports outages. */
  async #refresh(): Promise<string | null> {
    await this.#client?.query('SELECT 1').catch(() => this.#disconnect())
    return this.isHeld ? null : this.#tryAcquire().catch(() => null)
  }

  #disconnect(): void {
    this.#client?.end().catch(() => {})
    this.#client = null
  }
}
