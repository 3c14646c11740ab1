// Colyseus's Redis presence, adapted so that a Redis outage affects no class that is being served.
//
// Colyseus awaits Redis before it disposes a room, and it leaves the rejections of other commands unhandled, which
// would end the process. Netsplit keeps nothing in Redis that it cannot write again, and `ServerCluster` does that
// every second. Here, commands therefore never fail. If Redis refuses one, the reason is kept for the operator.

import { RedisPresence } from '@colyseus/redis-presence'
import { Redis } from 'ioredis'

/** Time without a reply after which a command fails and its connection is replaced. */
const REPLY_TIMEOUT_MS = 1_500
/** Delay between attempts to connect. After an outage, a server must be back before it fails two health checks. */
const RECONNECT_MS = 250

/** The cause and the remedy of a refusal, by a pattern in the reply of Redis. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/^OOM/, 'it is out of memory. Raise its maxmemory, or delete what other programs have stored there.'],
  [/^READONLY/, 'it is a read-only replica. Use the address of the primary.'],
  [/^MISCONF/, 'it cannot save to its disk, and refuses writes. Netsplit needs no persistence, so set save to "".'],
  [/^(?:MOVED|CLUSTERDOWN)/, 'it runs in cluster mode. Use a Redis server with cluster-enabled no.'],
  [/^(?:WRONGPASS|NOAUTH)/, 'it refuses the user name or password. Correct them, and write a % in them as %25.'],
  [/DB index/, 'it has no database with this number. Use a lower one, such as 0.'],
  [
    /^NOPERM|unknown command/,
    'it forbids a command, key or channel. Allow these: ~netsplit:* &* +hset +hgetall +hdel +publish +subscribe +unsubscribe +info +select',
  ],
]

/** Redis cannot be used. The message is one line for the operator, and never contains the password. */
class RedisError extends Error {
  override name = 'RedisError'
  constructor(cause: unknown) {
    const reason = (cause instanceof Error && cause.message) || String(cause)
    const remedy = REMEDIES.find(([pattern]) => pattern.test(reason))?.[1]
    super(
      `The Redis server of REDIS_URL cannot be used: ${remedy ?? `${reason.replace(/\.$/, '')}. Check the URL, and that Redis runs there.`}`,
    )
  }
}

/** Messages between processes, and each process's statistics. */
export class OutageTolerantPresence extends RedisPresence {
  /** While true, this process sends no message, so it answers no health check. */
  isMuted = false
  #refusal: Error | null = null

  /** `url` begins with `redis://` or `rediss://`. The presence is not connected yet. */
  constructor(url: string) {
    super(
      new Redis(url, {
        lazyConnect: true,
        // Version 1.1 has no prefix. It places rooms on every server that it finds, whatever that one's database.
        keyPrefix: 'netsplit:',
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
      }),
    )
  }

  /** Connects both connections, of which one only subscribes. Rejects with `RedisError`. */
  async connect(): Promise<void> {
    let firstError: Error | undefined
    // This replaces the presence's warning for every attempt. `ServerCluster` logs each later outage once.
    for (const client of [this.pub, this.sub])
      client.removeAllListeners('error').on('error', (error: Error) => {
        firstError ??= error
        this.#keepRefusal(error)
      })
    await Promise.all([this.pub.connect(), this.sub.connect()]).catch((error: unknown) => {
      throw new RedisError(firstError ?? error)
    })
  }

  /** Returns why Redis has refused a command since the last call, or null. An outage is not a refusal. */
  takeRefusal(): Error | null {
    const refusal = this.#refusal
    this.#refusal = null
    return refusal === null ? null : new RedisError(refusal)
  }

  #keepRefusal(error: unknown): void {
    if (error instanceof Error && error.name === 'ReplyError') this.#refusal ??= error
  }

  #tolerate<T>(command: Promise<T>, fallback: T): Promise<T> {
    return command.catch((error: unknown) => {
      this.#keepRefusal(error)
      return fallback
    })
  }

  /** Repeats all subscriptions, which are lost if Redis has refused them. */
  override resubscribeAll(): void {
    const topics = this.subscriptions.eventNames().map(String)
    if (topics.length > 0) void this.#tolerate(this.sub.subscribe(...topics), 0)
  }

  override shutdown(): void {
    for (const client of [this.pub, this.sub]) client.disconnect()
  }

  override subscribe(...args: Parameters<RedisPresence['subscribe']>): Promise<this> {
    return this.#tolerate(super.subscribe(...args), this)
  }

  override unsubscribe(...args: Parameters<RedisPresence['unsubscribe']>): Promise<this> {
    return this.#tolerate(super.unsubscribe(...args), this)
  }

  override async publish(topic: string, data: unknown): Promise<void> {
    if (!this.isMuted) await this.#tolerate(super.publish(topic, data), undefined)
  }

  /** Colyseus asks for the channels only to skip some health checks at startup, which is not worth a permission. */
  override async channels(): Promise<string[]> {
    return []
  }

  override hset(key: string, field: string, value: string): Promise<boolean> {
    return this.#tolerate(super.hset(key, field, value), false)
  }

  override hgetall(key: string): Promise<Record<string, string>> {
    return this.#tolerate(super.hgetall(key), {})
  }

  override hdel(key: string, field: string): Promise<boolean> {
    return this.#tolerate(super.hdel(key, field), false)
  }
}
