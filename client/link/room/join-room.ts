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

/** The events of a socket. None follows `closed`. */
export interface WireEvents {
  message<K extends keyof ToClient>(type: K, message: ToClient[K]): void
  lobby(state: Lobby): void
  closed(code: number, reason: string): void
  /** The HTTP part of the join succeeded some seconds ago, but the WebSocket has not opened. */
  lineWaits(): void
}

/** A failed join. `code` is an HTTP status, a close code, or null if there was no response. */
export class DialError extends Error {
  readonly code: number | null
  /** The HTTP part of the join succeeded, but the WebSocket did not open. */
  readonly lineShut: boolean
  constructor(message: string, code: number | null, lineShut = false) {
    super(message)
    this.code = code
    this.lineShut = lineShut
  }
}

/** A join that failed because of a proxy. The message can be shown to the user. */
export class ProxyError extends Error {}

/** Opens a socket to a class's room. If `signal` aborts, it must leave no connection open. */
export type Dial = (code: string, options: JoinOptions, events: WireEvents, givenUp: AbortSignal) => Promise<Wire>

/** Every message type that a room may send. Must list all keys of `ToClient`. */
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
/**
 * A WebSocket normally opens as fast as an HTTP response arrives. A delay this long means that the network is stalling
 * it.
 */
const lineSlowMs = 3_000

/** Returns the Colyseus endpoint: the page's own origin, behind Vite's proxy in development. */
export const endpoint = (): string => location.origin + (import.meta.env.DEV ? '/colyseus' : basePath)

/**
 * Creates a function that joins a class's room at `endpoint`. It loads the SDK on first use, and throws a `DialError`
 * or a `ProxyError`.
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
       * The SDK creates the room after the HTTP response and then opens its WebSocket. It sets no timeout and does not
       * expose the room until the socket is open, so the timers are attached here.
       */
      protected override createRoom<T>(name: string): Room<unknown, T> {
        const room: Room<unknown, T> = super.createRoom<T>(name)
        begun = true
        letGo = () => room.connection?.close()
        slow = setTimeout(() => {
          if (!room.connection.isOpen) events.lineWaits()
        }, lineSlowMs)
        // Browsers open one WebSocket per server at a time, so a hanging one would block the next attempt for minutes.
        late = setTimeout(letGo, answerMsMax)
        return room
      }
    })(endpoint(), {
      async fetchFn(url, init) {
        // The oldest supported browsers lack `AbortSignal.any`.
        const either = new AbortController()
        const timer = setTimeout(() => either.abort(), answerMsMax)
        givenUp.addEventListener('abort', () => {
          clearTimeout(timer)
          either.abort()
        })
        givenUp.throwIfAborted()
        const answer = await fetch(url, { ...init, signal: either.signal })
        const fault = await proxyFault(answer)
        // Remember the error, because the SDK passes on only its message.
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
        // If the join succeeds after all, leave, so that no second connection stays open.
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
    // `connection.ts` reconnects instead of the SDK, because only the seat token survives a server restart.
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

/** Joins a room on the page's own server. */
export const dial: Dial = dialAt(endpoint)
