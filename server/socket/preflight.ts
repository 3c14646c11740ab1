import { WebSocketServer } from 'ws'
import type { WebSocket } from 'ws'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import {
  CLOSE_CODE_BUSY,
  PREFLIGHT_MS_MAX,
  PREFLIGHT_PATH,
  PROBE_REPLY_BYTES,
  PROBE_REQUEST_BYTES,
} from '#shared/wire/preflight.ts'
import type { Upgrade } from '../http/listener.ts'
import { GuardedSocket } from '../infra/connection-errors.ts'
import { networkOf } from '../infra/networks.ts'
import { TokenBucket } from '../infra/rate-limiter.ts'
import { isPublicRequest, requesterAddress } from '../infra/proxies.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { getMessageBytes, Protocol } from '@colyseus/core'
import { Encoder, Reflection } from '@colyseus/schema'
import { Lobby } from '#shared/wire/lobby.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { sum } from '#shared/util/arithmetic.ts'

/** Maximum lifetime of a test join's connection. */
const TEST_JOIN_MS_MAX = 10_000

const lobby = new Encoder(new Lobby())
/** The frames are copied, because both libraries reuse their encoding buffer. */
const JOIN_FRAME = Buffer.from(getMessageBytes[Protocol.JOIN_ROOM]('trial', 'schema', Reflection.encode(lobby)))
const STATE_FRAME = Buffer.from([Protocol.ROOM_STATE, ...lobby.encodeAll()])
const MESSAGE_FRAME = Buffer.from(
  getMessageBytes.raw(Protocol.ROOM_DATA, 'pong', { n: 0 } satisfies MessagesToClient['pong']),
)

/**
 * Imitates a room join for the `/preflight` page. Sends the join frame and, after the browser acknowledges it, an empty
 * lobby state and one message. No real room is involved, so that forty students who test their laptops do not create
 * forty classes.
 */
function imitateRoom(connection: WebSocket): void {
  const end = (): void => connection.terminate()
  const timeout = setTimeout(end, TEST_JOIN_MS_MAX).unref()
  connection.once('close', () => clearTimeout(timeout))
  connection.on('ping', end)
  connection.send(JOIN_FRAME)
  connection.once('message', () => {
    connection.on('message', end)
    connection.send(STATE_FRAME)
    connection.send(MESSAGE_FRAME)
  })
}

/**
 * Maximum numbers of open preflight connections, in total and per network. A whole class may test at once from one
 * address.
 */
const CONNECTIONS_MAX = 2 * STUDENTS_MAX
const CONNECTIONS_PER_NETWORK_MAX = STUDENTS_MAX
/** Time after which a connection that was closed as busy is terminated. */
const BUSY_CLOSE_MS = 1_000
/** Burst size and rate of probes per connection. The preflight page sends five a second. */
const PROBE_BURST = 20
const PROBES_PER_SECOND = 8

/**
 * WebSocket connections for the preflight check, which belong to no class. They echo probes or imitate a room join, so
 * that a browser can test its network.
 */
export class PreflightConnections {
  readonly #server = new WebSocketServer({
    WebSocket: GuardedSocket,
    noServer: true,
    maxPayload: PROBE_REQUEST_BYTES,
    perMessageDeflate: false,
    clientTracking: true,
  })
  readonly #open = new Map<string, number>()
  readonly #trust: ProxyTrust
  readonly #onPublicLinkFull: () => void

  /** `onPublicLinkFull` is called whenever a connection through the public link finds no place. */
  constructor(trust: ProxyTrust, onPublicLinkFull: () => void) {
    this.#onPublicLinkFull = onPublicLinkFull
    this.#trust = trust
  }

  /**
   * Handles an upgrade request. Over the limits, it still accepts the connection and closes it with a "busy" code,
   * because a browser cannot distinguish a refused upgrade from a network that blocks WebSockets.
   */
  handleUpgrade({ request, socket, head }: Upgrade): void {
    const network = networkOf(requesterAddress(request, this.#trust))
    // Connections that are being closed as busy do not count, or one network could make the server busy for all.
    const openTotal = sum([...this.#open.values()])
    const isBusy = openTotal >= CONNECTIONS_MAX || (this.#open.get(network) ?? 0) >= CONNECTIONS_PER_NETWORK_MAX
    if (isBusy && isPublicRequest(request)) this.#onPublicLinkFull()
    // A hard limit that includes those connections. Beyond it, drop the socket without a reply.
    if (isBusy && this.#server.clients.size >= CONNECTIONS_MAX * 2) return void socket.destroy()
    this.#server.handleUpgrade(request, socket, head, connection => {
      connection.on('error', () => connection.terminate())
      if (isBusy) {
        connection.close(CLOSE_CODE_BUSY)
        setTimeout(() => connection.terminate(), BUSY_CLOSE_MS).unref()
        return
      }
      this.#open.set(network, (this.#open.get(network) ?? 0) + 1)
      connection.once('close', () => {
        const left = (this.#open.get(network) ?? 1) - 1
        if (left > 0) this.#open.set(network, left)
        else this.#open.delete(network)
      })
      if (request.url === PREFLIGHT_PATH) echoProbes(connection)
      else imitateRoom(connection)
    })
  }

  /** Terminates all preflight connections. */
  terminateAll(): void {
    for (const connection of this.#server.clients) connection.terminate()
  }
}

function echoProbes(connection: WebSocket): void {
  const probeLimiter = new TokenBucket(PROBE_BURST, PROBES_PER_SECOND, performance.now())
  const timeout = setTimeout(() => connection.terminate(), PREFLIGHT_MS_MAX).unref()
  connection.once('close', () => clearTimeout(timeout))
  connection.on('message', (probe: Buffer) => {
    // Terminate on a malformed probe, on too many probes, or if the peer does not read the replies.
    if (
      probe.length !== PROBE_REQUEST_BYTES ||
      !probeLimiter.take(performance.now()) ||
      connection.bufferedAmount > PROBE_BURST * PROBE_REPLY_BYTES
    )
      return connection.terminate()
    const bytes = new Uint8Array(PROBE_REPLY_BYTES)
    bytes.set(probe)
    connection.send(bytes)
  })
  // Browsers never send pings, and `ws` would answer each one.
  connection.on('ping', () => connection.terminate())
}
