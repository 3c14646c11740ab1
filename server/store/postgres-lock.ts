// Tells whether servers run on a PostgreSQL database, as the lock file does for SQLite. The servers of a cluster share
// an advisory lock, and a server without Redis holds it alone. That server cannot check whether the owner of a class is
// alive, so two of them would keep taking classes from each other.
//
// The lock belongs to a transaction that stays open, because PgBouncer does not keep a client in one session otherwise.
// The transaction writes nothing and holds no snapshot, so it does not delay vacuuming.

import { setTimeout as sleep } from 'node:timers/promises'
import { logger } from '../infra/logger.ts'
import {
  connectPostgres,
  IDLE_TRANSACTION_TIMEOUT_MS,
  SHORT_STATEMENT_TIMEOUT_MS,
  toStorageFailure,
} from './postgres-client.ts'
import type { PostgresClient } from './postgres-client.ts'
import { StoreError } from './types.ts'
import { scaleTimeout } from '../infra/timeouts.ts'

/** An arbitrary number, and the id of a table, so that installations in different schemas have different locks. */
const LOCK_KEY = `${0x6e657473}, 'netsplit_schema'::regclass::oid::int`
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

/** Takes the lock until the client's transaction ends. Returns false if that conflicts with a running server. */
export async function tryLock(client: PostgresClient, mode: LockMode): Promise<boolean> {
  const { rows } = await client.query<{ isLocked: boolean }>(
    `SELECT pg_try_advisory_xact_lock${mode === 'shared' ? '_shared' : ''}(${LOCK_KEY}) AS "isLocked"`,
  )
  return rows[0]?.isLocked === true
}

/** A running server's lock on its database. After an outage, it regains the lock by itself. */
export class DatabaseLock {
  readonly #url: string
  readonly #mode: LockMode
  /** The connection that holds the lock, or null. */
  #client: PostgresClient | null = null
  #isReleased = false
  #refreshing: Promise<void> = Promise.resolve()
  #timer: NodeJS.Timeout | undefined

  private constructor(url: string, mode: LockMode) {
    this.#url = url
    this.#mode = mode
  }

  /**
   * Locks a database whose tables exist. Rejects with 'in-use' and the remedy if another server prevents that, or with
   * 'storage-failed'.
   */
  static async acquire(url: string, mode: LockMode): Promise<DatabaseLock> {
    const lock = new DatabaseLock(url, mode)
    const endMs = performance.now() + WAIT_MS_MAX
    while (!(await lock.#tryAcquire())) {
      if (performance.now() > endMs) throw new StoreError('in-use', CONFLICTS[mode])
      await sleep(REFRESH_MS)
    }
    lock.#scheduleRefresh(false)
    return lock
  }

  get isHeld(): boolean {
    return this.#client !== null
  }

  async release(): Promise<void> {
    this.#isReleased = true
    clearTimeout(this.#timer)
    await this.#refreshing
    this.#disconnect()
  }

  async #tryAcquire(): Promise<boolean> {
    const client = await connectPostgres(this.#url, SHORT_STATEMENT_TIMEOUT_MS)
    try {
      await client.begin()
      if (await tryLock(client, this.#mode)) this.#client = client
      return this.isHeld
    } catch (error) {
      throw toStorageFailure(error)
    } finally {
      if (!this.isHeld) client.end().catch(() => {})
    }
  }

  #scheduleRefresh(hadConflict: boolean): void {
    if (this.#isReleased) return
    this.#timer = setTimeout(() => {
      this.#refreshing = this.#refresh().then(hasConflict => {
        if (hasConflict && !hadConflict) logger.error({}, CONFLICTS[this.#mode])
        this.#scheduleRefresh(hasConflict)
      })
    }, REFRESH_MS)
  }

  /** Keeps or regains the lock. Returns whether another server prevents that. The store reports outages. */
  async #refresh(): Promise<boolean> {
    await this.#client?.query('SELECT 1').catch(() => this.#disconnect())
    return !this.isHeld && !(await this.#tryAcquire().catch(() => true))
  }

  #disconnect(): void {
    this.#client?.end().catch(() => {})
    this.#client = null
  }
}
