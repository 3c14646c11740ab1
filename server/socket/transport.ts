import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { WebSocketTransport } from '@colyseus/ws-transport'
import type { WebSocket } from 'ws'
import { noteCut } from './disconnects.ts'
import type { CutFor } from './disconnects.ts'
import { networkOf } from '../infra/networks.ts'
import { TokenBucket } from '../infra/rate-limits.ts'
import { lines } from '../infra/metrics.ts'
import { askerAddress } from '../infra/proxies.ts'
import type { Trust } from '../infra/proxies.ts'

type Options = NonNullable<ConstructorParameters<typeof WebSocketTransport>[0]>

/** Each line is asked this often whether it still stands, in ms. */
const PING_MS = 3_000
/** All of them are drawn; Node draws such names many at a time. */
const WORD_LENGTH = 8
/** A line that left so many of these unanswered is taken for broken. */
const UNANSWERED_MAX = 2
/** Whoever is shown out and does not go is cut off after so long, in ms: until then what they left unread is kept. */
const CLOSE_MS = 5_000
/**
 * Signs of life that nobody asked for, as browsers never send them: so many at once, and so many a second after that.
 */
const UNASKED_AT_ONCE = 20
const UNASKED_PER_SECOND = 2
/** The golden ratio: multiples of it, whole turns left out, lie evenly spread however many there are. */
const GOLDEN = 0.618_033_988_749_895

const networks = new WeakMap<WebSocket, string>()
/** The network that a line comes from, as `networkOf` names it. */
export const networkOfLine = (line: WebSocket): string => networks.get(line) ?? networkOf(undefined)

/**
 * The transport of Colyseus, but every line is asked for its pulse at a moment of its own. Asked all at once, as
 * Colyseus does, five hundred lines and their answers keep every cluster waiting for 10 to 20 ms, every three seconds.
 */
export class PulsedTransport extends WebSocketTransport {
  #lines = 0

  constructor(options: Options, trust: Trust) {
    // Lines take turns, one message each: who sends sixty at once does not keep every class waiting for all of them.
    super(Object.assign({}, options, { pingInterval: 0, closeTimeout: CLOSE_MS, allowSynchronousEvents: false }))
    // Before Colyseus hears of the line: its room asks where it comes from.
    this.wss.prependListener('connection', (line: WebSocket, request: IncomingMessage) => {
      networks.set(line, networkOf(askerAddress(request, trust)))
    })
    this.wss.on('connection', (line: WebSocket) => this.#watch(line))
  }

  #watch(line: WebSocket): void {
    // Each question holds a word to be said after it: a page that reads nothing cannot pretend to live.
    let unanswered: string[] = []
    const unasked = new TokenBucket(UNASKED_AT_ONCE, UNASKED_PER_SECOND, performance.now())
    const cut = (why: CutFor): void => {
      noteCut(why)
      line.terminate()
    }
    const count = (): void => {
      if (!unasked.take(performance.now())) cut('chatter')
    }
    lines.inc()
    line.on('ping', count)
    line.on('pong', (said: Buffer) => {
      const answered = unanswered.indexOf(said.toString('latin1'))
      if (answered < 0) count()
      else unanswered = unanswered.slice(answered + 1)
    })
    const ask = (): void => {
      if (unanswered.length >= UNANSWERED_MAX) return cut('silent')
      const word = randomUUID().slice(0, WORD_LENGTH)
      unanswered.push(word)
      line.ping(word)
      timer = setTimeout(ask, PING_MS)
    }
    // Pages that come back together, as after a restart, are asked one after the other all the same.
    let timer = setTimeout(ask, PING_MS * ((++this.#lines * GOLDEN) % 1))
    line.once('close', () => {
      lines.dec()
      clearTimeout(timer)
    })
  }
}
