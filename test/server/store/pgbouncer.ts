import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findPgBouncer } from '../../helpers/postgres.ts'
import { until } from '../harness/classroom.ts'
import { account, PASSWORD, USER } from './database.ts'
import type { DatabaseServer } from './database.ts'
import { deleteFolder, temporaryFolder } from '../../helpers/cleanup.ts'

/** A private PgBouncer in front of a `DatabaseServer`, reachable only through a Unix socket. */
export class PgBouncer {
  readonly folder = temporaryFolder('pool')
  readonly #database: DatabaseServer
  #process: ChildProcess | null = null

  constructor(database: DatabaseServer) {
    this.#database = database
  }

  /**
   * Starts PgBouncer with three pools of the same database: `postgres` in transaction mode, `single` likewise but with
   * one session for all clients, and `statements` in statement mode.
   */
  async start(): Promise<void> {
    const { uid, gid } = account()
    if (uid !== undefined && gid !== undefined) chownSync(this.folder, uid, gid)
    const target = `host=${this.#database.folder} dbname=postgres`
    writeFileSync(join(this.folder, 'users'), `"${USER}" "${PASSWORD}"\n`)
    writeFileSync(
      join(this.folder, 'pgbouncer.ini'),
      [
        '[databases]',
        `postgres = ${target}`,
        `single = ${target} pool_size=1`,
        `statements = ${target} pool_mode=statement`,
        '[pgbouncer]',
        `unix_socket_dir = ${this.folder}`,
        'listen_port = 5432',
        'auth_type = scram-sha-256',
        'auth_file = users',
        `admin_users = ${USER}`,
        'pool_mode = transaction',
        'default_pool_size = 8',
        // Consecutive transactions of a client then run in different sessions.
        'server_round_robin = 1',
      ].join('\n'),
    )
    this.#process = spawn(findPgBouncer() ?? 'pgbouncer', ['pgbouncer.ini'], {
      ...account(),
      cwd: this.folder,
      stdio: 'ignore',
    })
    await until('PgBouncer', () => existsSync(join(this.folder, '.s.PGSQL.5432')))
  }

  /** Converts a URL of the database server to one of the given pool. */
  url(direct = this.#database.url(), pool = 'postgres'): string {
    return direct.replace(this.#database.folder, this.folder).replace('/postgres?', `/${pool}?`)
  }

  /** Makes PgBouncer replace all its sessions, as it does after `server_lifetime`. */
  async reconnect(): Promise<void> {
    await this.#database.query('RECONNECT', this.url(undefined, 'pgbouncer'))
  }

  async remove(): Promise<void> {
    if (this.#process?.kill('SIGKILL') === true) await once(this.#process, 'exit')
    deleteFolder(this.folder)
  }
}
