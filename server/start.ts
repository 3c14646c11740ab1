import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import type { IncomingMessage, Server } from 'node:http'
import { fileURLToPath } from 'node:url'
import { defineRoom, defineServer, matchMaker } from '@colyseus/core'
import type { Seed } from '#shared/sim/model/types.ts'
import { MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import { reachableAddresses } from './infra/reachable-addresses.ts'
import { createApp } from './http/app.ts'
import { ClassRoom } from './socket/class-room.ts'
import { ClassRegistry, CLASS_ROOM_NAME } from './ownership/class-registry.ts'
import { logger } from './infra/logger.ts'
import { guardUpgrades } from './socket/upgrade-guard.ts'
import { createForwarder } from './http/forward-to-owner.ts'
import { Lease } from './ownership/lease.ts'
import { stripBasePath, parseTrustedProxies } from './infra/proxies.ts'
import { createColyseusLogger } from './socket/library-log.ts'
import { openSqliteStore } from './store/sqlite.ts'
import type { Store } from './store/types.ts'
import { startFailover } from './ownership/failover.ts'
import { watchOutsideChanges } from './ownership/outside-changes.ts'
import { formatClockWarning, WallClock } from './ownership/wall-clock.ts'
import { HeartbeatTransport } from './socket/transport.ts'
import { ReplayPool } from './work/replay/pool.ts'

/** How long a student may be disconnected before a bot takes over the seat. */
const GRACE_PERIOD_MS = 10_000
const REQUEST_TIMEOUT_MS = 20_000
/**
 * How often Node checks for timed-out requests. With the default of 30 s, an attacker could hold thousands of
 * unfinished requests open for that much longer.
 */
const TIMEOUT_CHECK_INTERVAL_MS = 5_000
const DIST = fileURLToPath(new URL('../dist', import.meta.url))

export interface StartOptions {
  /** 0 picks a free port. */
  port: number
  host: string
  /** The SQLite data directory. Ignored if `databaseUrl` or `store` is given. */
  folder: string
  /** The URL of a PostgreSQL database to use instead of SQLite. */
  databaseUrl?: string | undefined
  /** With PostgreSQL, the URL at which other servers reach this one. Default: this machine's likeliest address. */
  address?: string | undefined
  /** The proxies whose X-Forwarded-For header is trusted, in the format of `parseTrustedProxies`. */
  trustedProxies?: string | undefined
  /** The path prefix under which browsers reach this server, such as `/netsplit`. */
  basePath?: string | undefined
  /** The key that is needed to open a class. Default: anyone may open one. */
  openClassKey?: string | undefined
  store?: Store
  /** Whole days after which an unused class is deleted. Default: 30. */
  retentionDays?: number
  gracePeriodMs?: number
  /** Supplies the seeds of new rounds, to make them reproducible. Default: random seeds. */
  newSeed?: () => Seed
  /** The wall clock for the retention of classes and share links, in Unix ms. Default: the system clock. */
  wallMs?: () => number
  /** The directory of the built browser code. */
  dist?: string
}

export interface RunningServer {
  port: number
  /** The number of classes restored at startup. */
  restored: number
  /** The number of classes in the store, including closed ones. */
  stored: number
  /** Whether no server has run on this store before. */
  isStoreNew: boolean
  /** A warning that the system date is implausible and deletion by date is suspended, or null if it is trusted. */
  clockWarning: string | null
  /** Closes all connections, flushes pending writes and closes the store. */
  close(): Promise<void>
}

/**
 * Starts the server, with pages, HTTP API and rooms on one port. With SQLite, open classes are restored before the port
 * opens. With PostgreSQL, the server restores the classes that no other server holds once it is listening, and takes
 * over others when their lease expires.
 *
 * Rejects with the system's error if it cannot listen, or with a `StoreError` if the storage is unusable. Only one
 * server can run in a process at a time.
 */
export async function startServer(options: StartOptions): Promise<RunningServer> {
  const store = options.store ?? (await openStore(options))
  const http = createServer({
    requestTimeout: REQUEST_TIMEOUT_MS,
    connectionsCheckingInterval: TIMEOUT_CHECK_INTERVAL_MS,
  })
  const trust = parseTrustedProxies(options.trustedProxies)
  const lease = options.databaseUrl === undefined ? null : new Lease(store, randomUUID())
  const clock = new WallClock(store, options.wallMs)
  const classes = new ClassRegistry(
    store,
    {
      now: () => performance.now(),
      gracePeriodMs: options.gracePeriodMs ?? GRACE_PERIOD_MS,
      ...(options.newSeed === undefined ? {} : { newSeed: options.newSeed }),
    },
    lease,
    options.retentionDays,
    clock,
  )
  const peerForwarder = lease === null ? null : createForwarder(classes, store, trust)
  const server = defineServer({
    rooms: { [CLASS_ROOM_NAME]: defineRoom(ClassRoom) },
    greet: false,
    gracefullyShutdown: false,
    logger: createColyseusLogger(
      sentence => logger.warn({}, sentence),
      () => performance.now(),
    ),
    transport: new HeartbeatTransport({ server: http, maxPayload: MESSAGE_BYTES_MAX }, trust),
  })
  const endPreflight = guardUpgrades(http, peerForwarder?.forwardUpgrade ?? null, trust)
  const { basePath } = options
  if (basePath !== undefined)
    for (const event of ['request', 'upgrade'])
      http.prependListener(event, (request: IncomingMessage) => stripBasePath(request, basePath))
  const stopWatching = lease === null && options.store === undefined ? watchOutsideChanges(classes, store) : null
  const replays = new ReplayPool()
  const close = async (): Promise<void> => {
    stopWatching?.()
    classes.dispose()
    endPreflight()
    await replays.close()
    await lease?.stop()
    await server.gracefullyShutdown(false)
    http.closeAllConnections()
    // All writes are flushed, so other servers need not wait for the lease to expire.
    await lease?.release().catch(() => {})
    await store.close()
  }
  try {
    await matchMaker.onReady
    const stored = await store.countClasses()
    const isStoreNew = stored === 0 && (await store.readDates()) === null
    await clock.check()
    if (lease === null) await classes.restoreAll((await store.openClasses()).map(({ classId }) => classId))
    await matchMaker.accept()
    // Colyseus's HTTP routes are not mounted: they allow every origin, and its matchmaking would bypass our access
    // control.
    http.on(
      'request',
      createApp({
        classes,
        store,
        replays,
        dist: options.dist ?? DIST,
        basePath,
        host: options.host,
        openClassKey: options.openClassKey,
        wallMs: () => clock.nowMs(),
        trust,
        forwarder: peerForwarder,
      }),
    )
    const port = await listen(http, options.port, options.host)
    // The lease publishes this server's address, so the server must already be listening.
    if (lease !== null)
      await startFailover(
        classes,
        store,
        lease,
        options.address ?? `http://${(await reachableAddresses(options.host))[0] ?? '127.0.0.1'}:${port}`,
      )
    const restored = classes.size
    classes.startSweeping()
    const clockWarning = clock.doubt === null ? null : formatClockWarning(clock.doubt)
    return { port, restored, stored, isStoreNew, clockWarning, close }
  } catch (error) {
    await close()
    throw error
  }
}

async function openStore({ databaseUrl, folder }: StartOptions): Promise<Store> {
  if (databaseUrl === undefined) return openSqliteStore({ folder })
  // Most servers use SQLite, and start sooner without loading PostgreSQL's driver.
  const { openPostgresStore } = await import('./store/postgres.ts')
  return openPostgresStore({ url: databaseUrl })
}

function listen(http: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    // The transport's listener would log an error such as a port in use. The caller reports it instead.
    http.removeAllListeners('error')
    http.once('error', reject)
    http.listen(port, host, () => {
      http.off('error', reject)
      http.on('error', error => logger.error({ err: error }, 'The listening socket failed.'))
      const address = http.address()
      resolve(typeof address === 'object' && address !== null ? address.port : port)
    })
  })
}
