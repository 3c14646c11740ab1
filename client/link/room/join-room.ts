import type { Room } from '@colyseus/sdk'
import type { Lobby } from '#shared/wire/lobby.ts'
import type { JoinOptions, ToClient, ToServer } from '#shared/wire/messages.ts'
import { texts } from '../../texts/common.ts'
import { basePath } from '../page/paths.ts'
import { proxyFault } from '../api/proxy-fault.ts'
import { reloadIfOutdated } from '../page/updates.ts'

/** One open connection to a room. */
export interface Wire {
  send<K extends keyof ToServer>(type: K, message: ToServer[K]): void
  close(): void
}

/** What a connection tells whoever opened it. After `closed` it says nothing more. */
export interface WireEvents {
  message<K extends keyof ToClient>(type: K, message: ToClient[K]): void
  lobby(state: Lobby): void
  closed(code: number, reason: string): void
  /** The server has answered by HTTP some seconds ago, and the line is not open yet. */
  lineWaits(): void
}

/** A join that failed. `code`: an HTTP status, a close code, or null when nobody answered. */
export class DialError extends Error {
  readonly code: number | null
  /** The server answered by HTTP, but the line to it did not open. */
  readonly lineShut: boolean
  constructor(message: string, code: number | null, lineShut = false) {
    super(message)
    this.code = code
    this.lineShut = lineShut
  }
}

/** A join that a proxy has spoilt. Its message says how, for people. */
export class ProxyError extends Error {}

/** `givenUp`: nobody waits for it any more; it must leave no connection behind. */
export type Dial = (code: string, options: JoinOptions, events: WireEvents, givenUp: AbortSignal) => Promise<Wire>

/** Every message a room may send. A new one in `ToClient` must be named here too. */
const kinds: { readonly [K in keyof ToClient]: true } = {
  ack: true,
  nack: true,
  pong: true,
  welcome: true,
  hostWelcome: true,
  hosts: true,
  looked: true,
  alike: true,
  question: true,
  survey: true,
  sittings: true,
  session: true,
  score: true,
  quality: true,
  figures: true,
  plan: true,
  self: true,
  step: true,
  frozen: true,
  crashed: true,
  cockpit: true,
  facts: true,
  plans: true,
  marks: true,
  idle: true,
  times: true,
  recordings: true,
  notice: true,
}
const isKind = (name: string): name is keyof ToClient => Object.hasOwn(kinds, name)

const answerMsMax = 8_000
/** Whoever answers by HTTP opens a line as fast; when it takes so long, something on the way holds it up. */
const lineSlowMs = 3_000

/** The room is on the page's own origin; in development Vite stands before it. */
export const endpoint = (): string => location.origin + (import.meta.env.DEV ? '/colyseus' : basePath)

/**
 * Joins the room of a class at a server. The SDK is fetched at the first call. Throws a `DialError` or a
 * `ProxyError`.
 */
export const dialAt =
  (endpoint: () => string): Dial =>
  async (code, options, events, givenUp) => {
    const { Client } = await import('@colyseus/sdk')
    let begun = false
    let byProxy: ProxyError | null = null
    let letGo = (): void => {}
    let slow: ReturnType<typeof setTimeout> | undefined
    let late: ReturnType<typeof setTimeout> | undefined
    const client = new (class extends Client {
      /**
       * The SDK makes the room as soon as HTTP has answered, and begins with its line. It waits for that as long as the
       * browser does, and hands it to nobody before it is open.
       */
      protected override createRoom<T>(name: string): Room<unknown, T> {
        const room: Room<unknown, T> = super.createRoom<T>(name)
        begun = true
        letGo = () => room.connection?.close()
        slow = setTimeout(() => {
          if (!room.connection.isOpen) events.lineWaits()
        }, lineSlowMs)
        // Browsers open one line to a server at a time: one that hangs would keep the next try waiting for minutes.
        late = setTimeout(letGo, answerMsMax)
        return room
      }
    })(endpoint(), {
      async fetchFn(url, init) {
        // The oldest browsers that we serve lack `AbortSignal.any`.
        const either = new AbortController()
        const timer = setTimeout(() => either.abort(), answerMsMax)
        givenUp.addEventListener('abort', () => {
          clearTimeout(timer)
          either.abort()
        })
        givenUp.throwIfAborted()
        const answer = await fetch(url, { ...init, signal: either.signal })
        const fault = await proxyFault(answer)
        // The SDK would hand on no more of an error than its message.
        if (fault !== null) throw (byProxy = new ProxyError(fault))
        if (reloadIfOutdated(answer)) throw new Error(texts.link.noAnswer)
        return answer
      },
    })
    const joining = client.joinById<Lobby>(code, options)
    const leftAlone = new Promise<never>((_resolve, reject) => {
      givenUp.addEventListener('abort', () => reject(new DialError(texts.link.noAnswer, null)))
    })
    const room = await Promise.race([joining, leftAlone])
      .catch((error: unknown) => {
        // A join that comes through after all must not leave a second connection behind.
        void joining.then(
          room => room.leave(false),
          () => undefined,
        )
        letGo()
        if (byProxy !== null) throw byProxy
        if (error instanceof DialError) throw error
        const code = error instanceof Error && 'code' in error && typeof error.code === 'number' ? error.code : null
        throw new DialError(error instanceof Error ? error.message : texts.link.refused, code, begun && code === null)
      })
      .finally(() => {
        clearTimeout(slow)
        clearTimeout(late)
      })
    // Coming back is this project's own business (`connect.ts`): only the seat token survives a restart of the server.
    room.reconnection.enabled = false
    for (const kind of Object.keys(kinds))
      if (isKind(kind)) room.onMessage<never>(kind, (message: never) => events.message(kind, message))
    room.onStateChange(state => events.lobby(state))
    room.onError(() => undefined)
    room.onLeave((closeCode, reason) => events.closed(closeCode, reason ?? ''))
    return {
      send: (type, message) => {
        if (room.connection.isOpen) room.send<unknown>(type, message)
      },
      close: () => {
        void room.leave(false)
      },
    }
  }

/** Joins at the page's own server. */
export const dial: Dial = dialAt(endpoint)
