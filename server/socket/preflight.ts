import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import type { WebSocket } from 'ws'
import { ANSWER_BYTES, CLOSED_BUSY, PREFLIGHT_MS_MAX, PREFLIGHT_PATH, QUESTION_BYTES } from '#shared/wire/preflight.ts'
import { networkOf } from '../infra/networks.ts'
import { TokenBucket } from '../infra/rate-limits.ts'
import { askerAddress } from '../infra/proxies.ts'
import type { Trust } from '../infra/proxies.ts'
import { playRoom } from './trial-join.ts'

/**
 * Lines that are open at a time, on the server and from one network: a whole class tries at once, behind one address.
 */
const LINES_MAX = 400
const LINES_PER_NETWORK_MAX = 200
/** Who was told that too many are open is heard no more after this, in ms. */
const GOODBYE_MS = 1_000
/** Questions of one line: so many at once, and so many a second after that. The page asks five times a second. */
const QUESTIONS_AT_ONCE = 20
const QUESTIONS_PER_SECOND = 8

/** Lines that lead into no class: they send back what comes, so that a page can tell how good its network is. */
export class PreflightLines {
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: QUESTION_BYTES,
    perMessageDeflate: false,
    clientTracking: true,
  })
  readonly #open = new Map<string, number>()
  readonly #trust: Trust

  constructor(trust: Trust) {
    this.#trust = trust
  }

  /**
   * Takes an upgrade. Beyond the limits the page is told so: from a line that is refused it could not tell that from a
   * network that blocks it.
   */
  take(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    // Those who are being told are counted too: beyond them nobody is told anything.
    if (this.#server.clients.size >= LINES_MAX * 2) return void socket.destroy()
    const network = networkOf(askerAddress(request, this.#trust))
    const open = this.#open.get(network) ?? 0
    const isBusy = this.#server.clients.size >= LINES_MAX || open >= LINES_PER_NETWORK_MAX
    this.#server.handleUpgrade(request, socket, head, line => {
      line.on('error', () => line.terminate())
      if (isBusy) {
        line.close(CLOSED_BUSY)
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

  /** Ends them all. */
  end(): void {
    for (const line of this.#server.clients) line.terminate()
  }
}

function answer(line: WebSocket): void {
  const questions = new TokenBucket(QUESTIONS_AT_ONCE, QUESTIONS_PER_SECOND, performance.now())
  const over = setTimeout(() => line.terminate(), PREFLIGHT_MS_MAX).unref()
  line.once('close', () => clearTimeout(over))
  line.on('message', (question: Buffer) => {
    // Whoever reads nothing is asked for nothing: at most a few answers wait.
    if (
      question.length !== QUESTION_BYTES ||
      !questions.take(performance.now()) ||
      line.bufferedAmount > QUESTIONS_AT_ONCE * ANSWER_BYTES
    )
      return line.terminate()
    const bytes = new Uint8Array(ANSWER_BYTES)
    bytes.set(question)
    line.send(bytes)
  })
  // Browsers send none; each would be answered.
  line.on('ping', () => line.terminate())
}
