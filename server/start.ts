import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import type { IncomingMessage, Server } from 'node:http'
import { fileURLToPath } from 'node:url'
import { defineRoom, defineServer, matchMaker } from '@colyseus/core'
import type { Seed } from '#shared/sim/model/types.ts'
import { MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import { reachableHosts } from './infra/reachable-hosts.ts'
import { app } from './http/app.ts'
import { ClassRoom } from './socket/class-room.ts'
import { Classes, ROOM } from './ownership/classes.ts'
import { journal } from './infra/journal.ts'
import { guardUpgrades } from './socket/upgrade-guard.ts'
import { forwarder } from './http/forward-to-owner.ts'
import { Lease } from './ownership/lease.ts'
import { stripBasePath, trustIn } from './infra/proxies.ts'
import { quietLogger } from './socket/library-log.ts'
import { openPostgresStore } from './store/postgres.ts'
import { openSqliteStore } from './store/sqlite.ts'
import type { Store } from './store/types.ts'
import { shareClasses } from './ownership/failover.ts'
import { sentenceOf, WallClock } from './ownership/wall-clock.ts'
import { PulsedTransport } from './socket/transport.ts'

/** A student who is gone gives way to the bot after so long. */
const DROP_MS = 10_000
const REQUEST_TIMEOUT_MS = 20_000
/**
 * Node looks for late ones twice a minute by itself: a laptop that begins thousands would have them for that much
 * longer.
 */
const REQUESTS_LOOKED_AT_EVERY_MS = 5_000
const DIST = fileURLToPath(new URL('../dist', import.meta.url))

export interface StartOptions {
  /** 0 for any that is free. */
  port: number
  host: string
  /** Where the data is kept, in SQLite; not looked at when `databaseUrl` or `store` is given. */
  folder: string
  /** A PostgreSQL database that keeps it instead. */
  databaseUrl?: string | undefined
  /** With a database: where other servers on it reach this one; absent: the first address of this machine. */
  address?: string | undefined
  /** Proxies that may say for whom they ask, as `trustIn` reads them. */
  trustedProxies?: string | undefined
  /** The path below which browsers find this server, as `/netsplit`. */
  basePath?: string | undefined
  store?: Store
  /** Whole days after which a class that is not used is deleted; absent: the usual 30. */
  keepDays?: number
  dropMs?: number
  /** The luck of each new round, for who wants to meet the same network again; absent: drawn. */
  newSeed?: () => Seed
  /** The wall clock by which classes and links are kept, in ms since 1970; absent: this machine's. */
  wallMs?: () => number
  /** The built pages. */
  dist?: string
}

export interface Running {
  port: number
  /** How many classes were brought back. */
  restored: number
  /** Why nothing is deleted by date; null: the date is believed. */
  doubt: string | null
  /** Ends all lines, writes down what waits, and lets the data folder go. */
  close(): Promise<void>
}

/**
 * Serves everything on one port: pages, HTTP and rooms. Classes that were open are brought back before anybody can
 * connect; on a database that other servers may share, those are that no other one serves, and the rest whenever its
 * server is gone. Rejects with the system's error when the port cannot be had, and with `StoreError` when the folder or
 * the database cannot be used. One a process at a time.
 */
export async function startServer(options: StartOptions): Promise<Running> {
  const store = options.store ?? (await openStore(options))
  const http = createServer({
    requestTimeout: REQUEST_TIMEOUT_MS,
    connectionsCheckingInterval: REQUESTS_LOOKED_AT_EVERY_MS,
  })
  const trust = trustIn(options.trustedProxies)
  const lease = options.databaseUrl === undefined ? null : new Lease(store, randomUUID())
  const clock = new WallClock(store, options.wallMs)
  const classes = new Classes(
    store,
    {
      now: () => performance.now(),
      dropMs: options.dropMs ?? DROP_MS,
      ...(options.newSeed === undefined ? {} : { newSeed: options.newSeed }),
    },
    lease,
    options.keepDays,
    clock,
  )
  const others = lease === null ? null : forwarder(classes, store, trust)
  const server = defineServer({
    rooms: { [ROOM]: defineRoom(ClassRoom) },
    greet: false,
    gracefullyShutdown: false,
    logger: quietLogger(
      sentence => journal.warn({}, sentence),
      () => performance.now(),
    ),
    transport: new PulsedTransport({ server: http, maxPayload: MESSAGE_BYTES_MAX }, trust),
  })
  const endPreflight = guardUpgrades(http, others?.line ?? null, trust)
  const { basePath } = options
  if (basePath !== undefined)
    for (const event of ['request', 'upgrade'])
      http.prependListener(event, (request: IncomingMessage) => stripBasePath(request, basePath))
  const close = async (): Promise<void> => {
    classes.dispose()
    endPreflight()
    await lease?.stop()
    await server.gracefullyShutdown(false)
    http.closeAllConnections()
    // All is written down: the others need not wait until it is over.
    await lease?.giveUp().catch(() => {})
    await store.close()
  }
  try {
    await matchMaker.onReady
    await clock.look()
    if (lease === null) await classes.bringBack((await store.openClasses()).map(({ classId }) => classId))
    await matchMaker.accept()
    // Nothing of Colyseus answers HTTP: its routes allow every origin, and its door would pass ours by.
    http.on(
      'request',
      app({
        classes,
        store,
        dist: options.dist ?? DIST,
        basePath,
        host: options.host,
        wallMs: () => clock.nowMs(),
        trust,
        forwarder: others,
      }),
    )
    const port = await listen(http, options.port, options.host)
    // The others are told where this one listens, so it has to by then.
    if (lease !== null)
      await shareClasses(
        classes,
        store,
        lease,
        options.address ?? `http://${(await reachableHosts(options.host))[0] ?? '127.0.0.1'}:${port}`,
      )
    const restored = classes.size
    classes.sweepOn()
    return { port, restored, doubt: clock.doubt === null ? null : sentenceOf(clock.doubt), close }
  } catch (error) {
    await close()
    throw error
  }
}

function openStore({ databaseUrl, folder }: StartOptions): Promise<Store> {
  return databaseUrl === undefined ? openSqliteStore({ folder }) : openPostgresStore({ url: databaseUrl })
}

function listen(http: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    // The transport would print a port in use as an accident; it is the caller's to say.
    http.removeAllListeners('error')
    http.once('error', reject)
    http.listen(port, host, () => {
      http.off('error', reject)
      http.on('error', error => journal.error({ err: error }, "The server's port failed."))
      const address = http.address()
      resolve(typeof address === 'object' && address !== null ? address.port : port)
    })
  })
}
