// Colyseus's Redis presence and driver, adapted so that a Redis outage affects no class that is being served.
//
// Colyseus awaits Redis whenever a page joins or leaves and before it disposes a room, and it leaves the rejections of
// other commands unhandled, which would end the process. Netsplit keeps nothing in Redis that it cannot write again,
// and `ServerCluster` does that every second. Here, such writes therefore never fail, and listings are not awaited.

import type { IRoomCache } from '@colyseus/core'
import { RedisDriver } from '@colyseus/redis-driver'
import { RedisPresence } from '@colyseus/redis-presence'
import { Redis } from 'ioredis'

/** Time without a reply after which a command fails and its connection is replaced. */
const REPLY_TIMEOUT_MS = 1_500
/** Delay between attempts to connect. After an outage, a server must be back before it fails two health checks. */
const RECONNECT_MS = 250

/** Redis cannot be used at startup. The message is one line for the operator, and never contains the password. */
class RedisError extends Error {
  override name = 'RedisError'
}

const ignore = (): void => {}

/** Messages between processes, and each process's statistics. */
export class OutageTolerantPresence extends RedisPresence {
  /** While true, this process sends no message, so it answers no health check. */
  isMuted = false

  /** Connects both connections, of which one only subscribes. Rejects with `RedisError`. */
  async connect(): Promise<void> {
    let firstError: Error | undefined
    // This replaces the presence's warning for every attempt. `ServerCluster` logs each later outage once.
    for (const client of [this.pub, this.sub])
      client.removeAllListeners('error').on('error', (error: Error) => (firstError ??= error))
    await Promise.all([this.pub.connect(), this.sub.connect()]).catch((error: unknown) => {
      throw new RedisError(`The Redis server of REDIS_URL cannot be used: ${firstError?.message || String(error)}`)
    })
  }

  override shutdown(): void {
    for (const client of [this.pub, this.sub]) client.disconnect()
  }

  override subscribe(...args: Parameters<RedisPresence['subscribe']>): Promise<this> {
    return super.subscribe(...args).catch(() => this)
  }

  override unsubscribe(...args: Parameters<RedisPresence['unsubscribe']>): Promise<this> {
    return super.unsubscribe(...args).catch(() => this)
  }

  override async publish(topic: string, data: unknown): Promise<void> {
    if (!this.isMuted) await super.publish(topic, data).catch(ignore)
  }

  override hset(key: string, field: string, value: string): Promise<boolean> {
    return super.hset(key, field, value).catch(() => false)
  }

  override hdel(key: string, field: string): Promise<boolean> {
    return super.hdel(key, field).catch(() => false)
  }
}

/** The listing of each room, which holds the public address of its server. */
export class OutageTolerantDriver extends RedisDriver {
  readonly #client: Redis

  constructor(client: Redis) {
    super(client)
    this.#client = client
  }

  override async persist(room: IRoomCache): Promise<boolean> {
    super.persist(room).catch(ignore)
    return true
  }

  override async update(...args: Parameters<RedisDriver['update']>): Promise<boolean> {
    super.update(...args).catch(ignore)
    return true
  }

  override async remove(roomId: string): Promise<boolean> {
    super.remove(roomId).catch(ignore)
    return true
  }

  /** Uses a new driver, because one whose query for all rooms has failed returns that failure forever. */
  override cleanup(processId: string): Promise<void> {
    return new RedisDriver(this.#client).cleanup(processId).catch(ignore)
  }

  /** Does nothing, because the connection belongs to the presence. */
  override async shutdown(): Promise<void> {}
}

/** Creates the presence and the driver for a `redis://` or `rediss://` URL. They are not connected yet. */
export function createRedisBackend(url: string): { presence: OutageTolerantPresence; driver: OutageTolerantDriver } {
  const client = new Redis(url, {
    lazyConnect: true,
    // A command fails at once during an outage, and is never sent late.
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    commandTimeout: REPLY_TIMEOUT_MS,
    socketTimeout: REPLY_TIMEOUT_MS,
    connectTimeout: 2 * REPLY_TIMEOUT_MS,
    retryStrategy: () => RECONNECT_MS,
    // The presence subscribes again by itself. ioredis would too, but would not handle a failure.
    autoResubscribe: false,
    // If a connection closed during this handshake, ioredis would consider it ready and never reconnect.
    disableClientInfo: true,
  })
  return { presence: new OutageTolerantPresence(client), driver: new OutageTolerantDriver(client) }
}
