import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import type { WebSocket } from 'ws'
import {
  PROBE_REPLY_BYTES,
  CLOSE_CODE_BUSY,
  PREFLIGHT_MS_MAX,
  PREFLIGHT_PATH,
  PROBE_REQUEST_BYTES,
} from '#shared/wire/preflight.ts'
import { networkOf } from '../infra/networks.ts'
import { TokenBucket } from '../infra/rate-limits.ts'
import { askerAddress } from '../infra/proxies.ts'
import type { Trust } from '../infra/proxies.ts'
import { playRoom } from './trial-join.ts'

/**
 * Maximum numbers of open preflight connections, in total and per network. A whole class may test at once from one
 * address.
 */
const LINES_MAX = 400
const LINES_PER_NETWORK_MAX = 200
/** Time after which a connection that was closed as busy is terminated. */
const GOODBYE_MS = 1_000
/** Burst size and rate of probes per connection. The preflight page sends five a second. */
const QUESTIONS_AT_ONCE = 20
const QUESTIONS_PER_SECOND = 8

/**
 * WebSocket connections for the preflight check, which belong to no class. They echo probes or imitate a room join, so
 * that a browser can test its network.
 */
export class PreflightLines {
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: PROBE_REQUEST_BYTES,
    perMessageDeflate: false,
    clientTracking: true,
  })
  readonly #open = new Map<string, number>()
  readonly #trust: Trust

  constructor(trust: Trust) {
    this.#trust = trust
  }

  /**
   * Handles an upgrade request. Over the limits, it still accepts the connection and closes it with a "busy" code,
   * because a browser cannot distinguish a refused upgrade from a network that blocks WebSockets.
   */
  take(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    // A hard limit that includes the connections being closed as busy. Beyond it, drop the socket without a reply.
    if (this.#server.clients.size >= LINES_MAX * 2) return void socket.destroy()
    const network = networkOf(askerAddress(request, this.#trust))
    const open = this.#open.get(network) ?? 0
    const isBusy = this.#server.clients.size >= LINES_MAX || open >= LINES_PER_NETWORK_MAX
    this.#server.handleUpgrade(request, socket, head, line => {
      line.on('error', () => line.terminate())
      if (isBusy) {
        line.close(CLOSE_CODE_BUSY)
        setTimeout(() => line.terminate(), GOODBYE_MS).unref()
        return
      }
      this.#open.set(network, (this.#open.get(network) ?? 0) + 1)
      line.once('close', () => {
        const left = (this.#open.get(network) ?? 1) - 1
        if (left > 0) this.#open.set(network, left)
        else this.#open.delete(network)
      })
      if (request.url === PREFLIGHT_PATH) answer(line)
      else playRoom(line)
    })
  }

  /** Terminates all preflight connections. */
  end(): void {
    for (const line of this.#server.clients) line.terminate()
  }
}

function answer(line: WebSocket): void {
  const questions = new TokenBucket(QUESTIONS_AT_ONCE, QUESTIONS_PER_SECOND, performance.now())
  const over = setTimeout(() => line.terminate(), PREFLIGHT_MS_MAX).unref()
  line.once('close', () => clearTimeout(over))
  line.on('message', (question: Buffer) => {
    // Terminate on a malformed probe, on too many probes, or if the peer does not read the replies.
    if (
      question.length !== PROBE_REQUEST_BYTES ||
      !questions.take(performance.now()) ||
      line.bufferedAmount > QUESTIONS_AT_ONCE * PROBE_REPLY_BYTES
    )
      return line.terminate()
    const bytes = new Uint8Array(PROBE_REPLY_BYTES)
    bytes.set(question)
    line.send(bytes)
  })
  // Browsers never send pings, and `ws` would answer each one.
  line.on('ping', () => line.terminate())
}
