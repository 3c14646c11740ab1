// This server's part in a Colyseus cluster. Colyseus places rooms, lists them with their server's public address, and
// checks whether a process is alive, all through Redis. The store decides who owns a class, so Redis may lose its data
// or be unreachable without harm to any class that is being served. See docs/operators/several-servers.md.

import { matchMaker } from '@colyseus/core'
import type { ServerOptions } from '@colyseus/core'
import { logger } from '../infra/logger.ts'
import { createRedisBackend } from './redis.ts'
import type { ClassRoomOptions } from './restore.ts'

/** Interval at which a server checks its connection to Redis, and writes its listings and statistics again. */
const REPAIR_INTERVAL_MS = 1_000
/** The number of consecutive health checks, of two seconds each, that a process must fail to count as dead. */
const FAILED_CHECKS_MIN = 2
/** How long a placement may be missing from the statistics, which each server publishes once a second. */
const STATISTICS_LAG_MS = 1_500

const REDIS_IS_DOWN = 'Redis is unreachable. Classes continue, but joins are slow and failover has to wait.'
const REDIS_IS_BACK = 'Redis is reachable again.'

/** `unknown` means that this server cannot reach Redis itself, so that a failed health check proves nothing. */
export type Health = 'alive' | 'dead' | 'unknown'

/** Connects this server to the others through Redis: their health, their rooms' addresses, and placing new rooms. */
export class ServerCluster {
  /** The path below the site's address at which the reverse proxy reaches this server alone. */
  readonly publicAddress: string
  readonly #redis: ReturnType<typeof createRedisBackend>
  /** The processes on which this server has just placed a room, once per room. */
  readonly #recentPlacements: string[] = []
  #isRedisReachable = true
  #timer: NodeJS.Timeout | undefined

  /** `serverName` must be unique in the cluster, and the reverse proxy must have a route for it. */
  constructor(redisUrl: string, serverName: string) {
    this.publicAddress = `/servers/${serverName}`
    this.#redis = createRedisBackend(redisUrl)
  }

  get colyseusOptions(): ServerOptions {
    return {
      ...this.#redis,
      publicAddress: this.publicAddress,
      selectProcessIdToCreateRoom: (_roomName, options: ClassRoomOptions) => this.#selectProcess(options),
    }
  }

  /** Connects to Redis. Call it before `matchMaker.accept`. Rejects with `RedisError`. */
  async connect(): Promise<void> {
    await this.#redis.presence.connect()
    this.#scheduleRepair()
  }

  /** Stops the periodic repair. Colyseus closes the connections when it shuts down. */
  stop(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  /** Stops answering health checks and taking rooms, so that other servers take over this one's classes. */
  leave(): void {
    this.#redis.presence.isMuted = true
    void matchMaker.stats.excludeProcess(matchMaker.processId)
  }

  /** Reverses `leave`. */
  rejoin(): void {
    this.#redis.presence.isMuted = false
  }

  /** Checks whether a process is alive. That takes a round trip if it is, and four seconds if it is dead. */
  async checkHealth(processId: string): Promise<Health> {
    if (processId === matchMaker.processId) return 'alive'
    for (let failed = 0; failed < FAILED_CHECKS_MIN; failed++) {
      if (!this.#isRedisReachable) return 'unknown'
      if (await matchMaker.healthCheckProcessId(processId)) return 'alive'
      if (!(await this.#reachesItself())) return 'unknown'
    }
    return 'dead'
  }

  /**
   * Returns the public address of the room of a class, if it is listed for the process that owns the class. A missing
   * listing proves nothing: Redis may have restarted, and a deposed room removes its successor's listing.
   */
  async findAddress(code: string, processId: string): Promise<string | null> {
    const listing = await matchMaker.getRoomById(code).catch(() => undefined)
    if (listing === undefined) return null
    if (listing.processId === processId) return listing.publicAddress ?? null
    // A deposed room has overwritten the listing. The owner restores only one that is missing.
    await this.#redis.driver.remove(code)
    return null
  }

  /** Chooses the process with the fewest rooms. The code breaks ties, so that servers that choose at once differ. */
  async #selectProcess({ code, processId: requiredId }: ClassRoomOptions): Promise<string> {
    if (requiredId !== undefined) return requiredId
    const loads = (await matchMaker.stats.fetchAll().catch(() => [])).map(({ processId, roomCount }) => ({
      processId,
      rooms: roomCount + this.#recentPlacements.filter(id => id === processId).length,
    }))
    const roomsMin = Math.min(...loads.map(({ rooms }) => rooms))
    const candidates = loads.flatMap(({ processId, rooms }) => (rooms === roomsMin ? processId : [])).toSorted()
    const selected = candidates[parseInt(code, 36) % candidates.length] ?? matchMaker.processId
    this.#recentPlacements.push(selected)
    setTimeout(() => this.#recentPlacements.shift(), STATISTICS_LAG_MS).unref()
    return selected
  }

  /** Sends a health check to this process, which travels through Redis like any other. */
  async #reachesItself(): Promise<boolean> {
    return (await matchMaker.healthCheckProcessId(matchMaker.processId)) === true
  }

  #scheduleRepair(): void {
    this.#timer = setTimeout(() => {
      void this.#repair().finally(() => {
        if (this.#timer !== undefined) this.#scheduleRepair()
      })
    }, REPAIR_INTERVAL_MS).unref()
  }

  async #repair(): Promise<void> {
    if (this.#redis.presence.isMuted || matchMaker.state !== matchMaker.MatchMakerState.READY) return
    const isReachable = await this.#reachesItself()
    if (this.#redis.presence.isMuted || this.#timer === undefined) return
    if (isReachable !== this.#isRedisReachable) logger.warn({}, isReachable ? REDIS_IS_BACK : REDIS_IS_DOWN)
    this.#isRedisReachable = isReachable
    if (isReachable) await Promise.allSettled([matchMaker.restoreMissingRoomCaches(), matchMaker.stats.persist(true)])
  }
}
