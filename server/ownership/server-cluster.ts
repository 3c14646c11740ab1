// This server's part in a Colyseus cluster. Colyseus places rooms and checks whether a process is alive, through Redis.
// The store decides who owns a class, so Redis may lose its data or be unreachable without harm to any class that is
// being served. See docs/operators/several-servers.md.
//
// Redis cannot tell which servers belong together, and neither can stored data, which a backup copies. The servers of a
// cluster are those that hold the lock on its database, each with a label. Only they get rooms and redirects. Every
// second, a server compares them with the processes in Redis, and logs any difference.

import { hash } from 'node:crypto'
import { matchMaker } from '@colyseus/core'
import type { ServerOptions } from '@colyseus/core'
import type { ClusterStatus } from '#shared/wire/preflight.ts'
import { INACTIVE_LABEL } from '../store/postgres-lock.ts'
import type { DatabaseLock } from '../store/postgres-lock.ts'
import { scaleTimeout } from '../infra/timeouts.ts'
import { ClusterProblems } from './cluster-problems.ts'
import { OutageTolerantPresence } from './redis.ts'
import type { ClassRoomOptions } from './restore.ts'

/** Interval at which a server checks Redis and its peers, and writes its statistics again. */
const CHECK_INTERVAL_MS = scaleTimeout(1_000)
/** The number of consecutive checks in which a peer must differ. One that is starting is not yet in Redis. */
const PEER_CHECKS_MIN = 5
/** The number of consecutive health checks, of two seconds each, that a process must fail to count as dead. */
const FAILED_CHECKS_MIN = 2
/** How long a placement may be missing from the statistics, which each server publishes once a second. */
const STATISTICS_LAG_MS = 1_500

const REDIS_IS_DOWN = 'Redis is unreachable. Classes continue. Check that it runs, and that this server can reach it.'
const OTHER_DATABASE =
  'A Netsplit server with another database uses this Redis server, and gets no classes from this one. Correct its DATABASE_URL, or give it its own Redis server or database number.'

/** A running server. `build` and `basePath` are hashes, because a label has at most 63 characters. */
interface Member {
  readonly name: string
  readonly processId: string
  readonly build: string
  readonly basePath: string
}

const formatLabel = ({ name, processId, build, basePath }: Member): string =>
  `netsplit ${name} ${processId} ${build} ${basePath}`

function parseLabel(label: string): Member | null {
  const [, name = '', processId = '', build = '', basePath] = /^netsplit (\S+) (\S+) (\S+) (\S+)$/.exec(label) ?? []
  return basePath === undefined ? null : { name, processId, build, basePath }
}

const shortHash = (text: string): string => hash('sha256', text).slice(0, 6)
const routeOf = (serverName: string): string => `/servers/${serverName}`

export interface ClusterOptions {
  readonly redisUrl: string
  /** Unique in the cluster. The reverse proxy must have a route for it. */
  readonly serverName: string
  /** The id of the built pages. It must be the same on all servers, and so must `basePath`. */
  readonly build: string
  readonly basePath: string
}

/** Connects this server to the others: their health, their routes, and placing new rooms. */
export class ServerCluster {
  /** The path below the site's address at which the reverse proxy reaches this server alone. */
  readonly publicAddress: string
  readonly #self: Omit<Member, 'processId'>
  readonly #presence: OutageTolerantPresence
  readonly #lock: DatabaseLock
  readonly #problems = new ClusterProblems()
  /** The names of the members that have been in Redis at some time, by process id. */
  readonly #namesInRedis = new Map<string, string>()
  /** The processes on which this server has just placed a room, once per room. */
  readonly #recentPlacements: string[] = []
  /** The labels on the database's lock, as last read. */
  #labels: readonly string[] = []
  #reading: Promise<Member[]> | null = null
  #isStopped = false

  constructor({ redisUrl, serverName, build, basePath }: ClusterOptions, lock: DatabaseLock) {
    this.publicAddress = routeOf(serverName)
    this.#self = { name: serverName, build: shortHash(build), basePath: shortHash(basePath) }
    this.#presence = new OutageTolerantPresence(redisUrl)
    this.#lock = lock
  }

  get colyseusOptions(): ServerOptions {
    return {
      presence: this.#presence,
      publicAddress: this.publicAddress,
      selectProcessIdToCreateRoom: (_roomName, options: ClassRoomOptions) => this.#selectProcess(options),
    }
  }

  get status(): ClusterStatus {
    const servers = this.#labels.flatMap(label => parseLabel(label)?.name ?? []).toSorted()
    return { server: this.#self.name, servers, problems: this.#problems.count }
  }

  /** Connects to Redis and becomes a member. Call it before the port opens. Rejects with `RedisError`. */
  async connect(): Promise<void> {
    await this.#presence.connect()
    await this.#announce()
  }

  /**
   * Checks Redis and the peers, now and then periodically. Call it after `matchMaker.accept`. Rejects with `RedisError`
   * if Redis refuses a command, or with `StoreError`.
   */
  async startChecks(): Promise<void> {
    await this.#readMembers()
    await this.#check({ isStartup: true })
  }

  /** Stops the checks and takes no more rooms. Colyseus closes the connections when it shuts down. */
  stop(): void {
    this.#isStopped = true
    void this.#lock.setLabel(INACTIVE_LABEL)
  }

  /** Stops answering health checks and taking rooms, so that other servers take over this one's classes. */
  leave(): void {
    this.#presence.isMuted = true
    void this.#lock.setLabel(INACTIVE_LABEL)
    void matchMaker.stats.excludeProcess(matchMaker.processId)
  }

  /** Reverses `leave`. */
  rejoin(): void {
    this.#presence.isMuted = false
    void this.#announce()
  }

  #announce(): Promise<void> {
    return this.#lock.setLabel(formatLabel({ ...this.#self, processId: matchMaker.processId }))
  }

  /**
   * Returns the route of another process, such as `/servers/two`, or null if it is dead or has another database. That
   * takes a round trip if it is alive, and up to four seconds otherwise. Rejects with `StoreError`.
   */
  async findRoute(processId: string): Promise<string | null> {
    const name = this.#namesInRedis.get(processId)
    for (let failed = 0; name !== undefined && !this.#problems.has('redis');) {
      if (await matchMaker.healthCheckProcessId(processId)) return routeOf(name)
      if (!(await this.#reachesItself())) break
      if (++failed === FAILED_CHECKS_MIN) return null
    }
    // A health check would prove nothing, so the process counts as alive while it holds the lock.
    const member = (await this.#readMembers()).find(candidate => candidate.processId === processId)
    return member === undefined ? null : routeOf(member.name)
  }

  /** Reads the members from the database. Concurrent calls share one query. Rejects with `StoreError`. */
  #readMembers(): Promise<Member[]> {
    return (this.#reading ??= this.#lock
      .readLabels()
      .then(labels => (this.#labels = labels).flatMap(label => parseLabel(label) ?? []))
      .finally(() => (this.#reading = null)))
  }

  /** Chooses the member with the fewest rooms. The code breaks ties, so that servers that choose at once differ. */
  async #selectProcess({ code, isLocal }: ClassRoomOptions): Promise<string> {
    if (isLocal === true || this.#problems.has('redis')) return matchMaker.processId
    const [members, statistics] = await Promise.all([this.#readMembers().catch(() => []), matchMaker.stats.fetchAll()])
    const alike = members.filter(
      ({ build, basePath }) => build === this.#self.build && basePath === this.#self.basePath,
    )
    const loads = statistics
      .filter(({ processId }) => alike.some(member => member.processId === processId))
      .map(({ processId, roomCount }) => ({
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

  get #isActive(): boolean {
    return !this.#isStopped && !this.#presence.isMuted
  }

  /** Runs every command that the cluster needs, compares Redis with the database, and schedules the next check. */
  async #check({ isStartup = false } = {}): Promise<void> {
    if (this.#isStopped) return
    if (this.#problems.has('redis')) this.#presence.resubscribeAll()
    const isReachable = this.#isActive && (await this.#reachesItself())
    if (this.#isActive) {
      // No process has the id `none`. Excluding it tests the command that `leave` needs.
      if (isReachable) await Promise.all([matchMaker.stats.persist(true), matchMaker.stats.excludeProcess('none')])
      const statistics = await matchMaker.stats.fetchAll()
      const refusal = this.#presence.takeRefusal()
      if (refusal !== null && isStartup) throw refusal
      this.#problems.record('redis', refusal?.message ?? (isReachable ? null : REDIS_IS_DOWN))
      // Read last, because a server becomes a member before it appears in Redis. The store reports outages.
      const members = await this.#readMembers().catch(() => null)
      if (members !== null) this.#compareSettings(members)
      if (members !== null && !this.#problems.has('redis'))
        await this.#compareWithRedis(
          members,
          statistics.map(({ processId }) => processId),
        )
    }
    setTimeout(() => void this.#check(), CHECK_INTERVAL_MS).unref()
  }

  #compareSettings(members: readonly Member[]): void {
    // Version 1.1 sets no label.
    const hasNoLabel = this.#labels.some(label => label !== INACTIVE_LABEL && parseLabel(label) === null)
    const otherBuild = members.find(({ build }) => build !== this.#self.build)
    const otherPath = members.find(({ basePath }) => basePath !== this.#self.basePath)
    const peer = otherBuild === undefined ? 'A server of this database' : `Server ${otherBuild.name}`
    this.#problems.record(
      'otherVersion',
      otherBuild !== undefined || hasNoLabel
        ? `${peer} runs another version of Netsplit than this one. Update all servers together.`
        : null,
      PEER_CHECKS_MIN,
    )
    this.#problems.record(
      'otherBasePath',
      otherPath === undefined
        ? null
        : `Server ${otherPath.name} has another BASE_PATH than this one. Give all servers the same.`,
      PEER_CHECKS_MIN,
    )
  }

  async #compareWithRedis(members: readonly Member[], processIds: readonly string[]): Promise<void> {
    for (const { processId, name } of members)
      if (processIds.includes(processId)) this.#namesInRedis.set(processId, name)
    const missing = members.find(({ processId }) => !processIds.includes(processId))
    this.#problems.record(
      'otherRedis',
      missing === undefined
        ? null
        : `Server ${missing.name} uses this database, but not this Redis server. Give all servers the same REDIS_URL, with the same database number, and read that server's log.`,
      PEER_CHECKS_MIN,
    )
    // A process that has crashed stays in Redis until it fails a health check.
    const strangers = processIds.filter(processId => !this.#namesInRedis.has(processId))
    const answers = await Promise.all(strangers.map(processId => matchMaker.healthCheckProcessId(processId)))
    this.#problems.record('otherDatabase', answers.includes(true) ? OTHER_DATABASE : null)
  }
}
