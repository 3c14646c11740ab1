import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { WebSocketTransport } from '@colyseus/ws-transport'
import { WebSocketServer } from 'ws'
import type { WebSocket } from 'ws'
import { LESSON_MESSAGE_BYTES_MAX, MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import { CheckedSocket } from './checked-socket.ts'
import { findReservedRole } from '../ownership/reservations.ts'
import { networkOf } from '../infra/networks.ts'
import { TokenBucket, RateLimiter } from '../infra/rate-limiter.ts'
import { connectionsGauge, disconnectsCounter } from '../infra/metrics.ts'
import { requesterAddress } from '../infra/proxies.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { scaleTimeout } from '../infra/timeouts.ts'
import type { PreflightConnections } from './preflight.ts'
import type { Upgrade } from '../http/listener.ts'
import { emitGuarded } from '../infra/connection-errors.ts'
import { refuseUpgrade } from '../http/errors.ts'
import { isSameOrigin } from '../http/site/same-origin.ts'
import { logger } from '../infra/logger.ts'
import type { LogFields } from '../infra/logger.ts'

/** Interval between heartbeat pings on each connection. */
const PING_MS = scaleTimeout(3_000)
/**
 * Each interval varies by up to this much. Pings that fall due during a stall of the server are sent together, and
 * would otherwise stay together for good.
 */
const PING_JITTER_MS = scaleTimeout(100)
/** Length of a ping's nonce. A UUID's first eight characters are all random, and Node generates UUIDs in batches. */
const NONCE_LENGTH = 8
/** The number of unanswered pings after which a connection is considered dead. */
const UNANSWERED_MAX = 2
/** Time limit for the closing handshake. Until it ends, the connection's send buffer stays in memory. */
const CLOSE_MS = scaleTimeout(5_000)
/** Burst size and rate of tolerated pings and unsolicited pongs from a peer. Browsers send neither. */
const UNSOLICITED_BURST = 20
const UNSOLICITED_PER_SECOND = 2
/** The fractional part of the golden ratio. Its multiples modulo 1 are spread evenly for any number of them. */
const GOLDEN = 0.618_033_988_749_895

const SOCKET_OPTIONS = {
  WebSocket: CheckedSocket,
  closeTimeout: CLOSE_MS,
  // Each connection handles one message per turn of the event loop, so a burst from one browser does not block others.
  allowSynchronousEvents: false,
}

/** The reasons for which the server closes a connection. Each key is a metric label, and its value is the log text. */
const REASONS = {
  'ping-timeout': 'it did not answer pings',
  'heartbeat-flood': 'it sent too many pings or unsolicited pongs',
  malformed: 'it sent a malformed message',
  flood: 'it sent too many messages',
  'slow-consumer': 'its send buffer is full',
  'join-timeout': 'it did not acknowledge the join',
} as const
export type DisconnectReason = keyof typeof REASONS

/** Limits the logging of these disconnects, so that an attacker cannot fill the disk with log lines. */
const logLimiter = new RateLimiter({ points: 20, windowS: 100 })

/** Counts a connection that the server closed, and logs it subject to the rate limit. */
export function recordDisconnect(reason: DisconnectReason, fields: LogFields = {}): void {
  disconnectsCounter.inc({ reason })
  void logLimiter.consume('log').then(isAllowed => {
    if (isAllowed) logger.info(fields, `Closed a connection: ${REASONS[reason]}.`)
  })
}

/**
 * The Colyseus WebSocket transport with checked frames, a size limit by role, and staggered heartbeats. Colyseus pings
 * all connections at once, and with 500 connections that blocks every cluster for 10 to 20 ms every three seconds.
 */
export class ClassTransport extends WebSocketTransport {
  /**
   * Completes instructors' upgrades. `ws` has one size limit per server, which it checks in a frame's header, so nobody
   * else can make it buffer a large message.
   */
  readonly #instructorServer = new WebSocketServer({
    ...SOCKET_OPTIONS,
    noServer: true,
    maxPayload: LESSON_MESSAGE_BYTES_MAX,
  })
  readonly #preflight: PreflightConnections
  #connectionCount = 0

  constructor(trust: ProxyTrust, preflight: PreflightConnections) {
    super({ ...SOCKET_OPTIONS, noServer: true, maxPayload: MESSAGE_BYTES_MAX, pingInterval: 0 })
    this.#preflight = preflight
    // Runs before Colyseus's listener, because the room needs the connection's network.
    this.wss.prependListener('connection', (socket: CheckedSocket, request: IncomingMessage) => {
      socket.network = networkOf(requesterAddress(request, trust))
    })
    this.wss.on('connection', (socket: WebSocket) => this.#startHeartbeat(socket))
  }

  /** Completes an upgrade from either listener, unless it comes from a page of another site. */
  handleUpgrade(upgrade: Upgrade): void {
    const { target, request, socket, head } = upgrade
    if (!isSameOrigin(request.headers)) return refuseUpgrade(socket, '403 Forbidden')
    if (target === 'preflight') return this.#preflight.handleUpgrade(upgrade)
    const upgrader = findReservedRole(target) === 'instructor' ? this.#instructorServer : this.wss
    upgrader.handleUpgrade(request, socket, head, connection =>
      emitGuarded(this.wss, 'connection', [connection, request], () => connection.terminate()),
    )
  }

  override shutdown(): void {
    this.#preflight.terminateAll()
    this.#instructorServer.close()
    super.shutdown()
  }

  #startHeartbeat(socket: WebSocket): void {
    // Each ping carries a nonce that the pong must echo, so a peer that reads nothing cannot fake liveness.
    let unanswered: string[] = []
    const unsolicitedLimiter = new TokenBucket(UNSOLICITED_BURST, UNSOLICITED_PER_SECOND, performance.now())
    const terminate = (why: DisconnectReason): void => {
      recordDisconnect(why)
      socket.terminate()
    }
    const countUnsolicited = (): void => {
      if (!unsolicitedLimiter.take(performance.now())) terminate('heartbeat-flood')
    }
    connectionsGauge.inc()
    socket.on('ping', countUnsolicited)
    socket.on('pong', (payload: Buffer) => {
      const answered = unanswered.indexOf(payload.toString('latin1'))
      if (answered < 0) countUnsolicited()
      else unanswered = unanswered.slice(answered + 1)
    })
    const sendPing = (): void => {
      if (unanswered.length >= UNANSWERED_MAX) return terminate('ping-timeout')
      const nonce = randomUUID().slice(0, NONCE_LENGTH)
      unanswered.push(nonce)
      socket.ping(nonce)
      timer = setTimeout(sendPing, PING_MS + PING_JITTER_MS * (2 * Math.random() - 1))
    }
    // Stagger the first ping, so that pings are spread out even if all browsers reconnect at once after a restart.
    let timer = setTimeout(sendPing, PING_MS * ((++this.#connectionCount * GOLDEN) % 1))
    socket.once('close', () => {
      connectionsGauge.dec()
      clearTimeout(timer)
    })
  }
}
