import type { Room } from '@colyseus/sdk'
import type { Lobby, PlainLobby } from '#shared/wire/lobby.ts'
import type { JoinOptions, MessagesToClient, MessagesToServer } from '#shared/wire/messages.ts'
import type { ErrorBody, ServerReason } from '#shared/wire/errors.ts'
import { decodeReason } from '#shared/wire/errors.ts'
import { PREFLIGHT_PATH } from '#shared/wire/preflight.ts'
import { texts } from '#text/common'
import { basePath } from '../navigation/paths.ts'
import { detectProxyError, readBody } from '../api/proxy-error.ts'
import { reloadIfOutdated } from '../navigation/auto-reload.ts'
import { describeReason } from '../api/server-errors.ts'

/** One open connection to a room. */
export interface RoomSocket {
  send<K extends keyof MessagesToServer>(type: K, message: MessagesToServer[K]): void
  close(): void
}

/** The events of a socket. None follows `closed`. */
export interface RoomSocketEvents {
  message<K extends keyof MessagesToClient>(type: K, message: MessagesToClient[K]): void
  lobby(state: PlainLobby): void
  /** `reason` is localised text, or '' if the server gave none. */
  closed(code: number, reason: string): void
  /** The HTTP part of the join succeeded some seconds ago, but the WebSocket has not opened. */
  socketStalled(): void
}

/** A failed join. `code` is an HTTP status, a close code, or null if there was no response. */
export class DialError extends Error {
  readonly code: number | null
  /** The HTTP part of the join succeeded, but the WebSocket did not open. */
  readonly didSocketFail: boolean
  constructor(message: string, code: number | null, didSocketFail = false) {
    super(message)
    this.code = code
    this.didSocketFail = didSocketFail
  }
}

/** A join that failed because of a proxy. The message can be shown to the user. */
export class ProxyError extends Error {}

/** Opens a socket to a class's room. If `signal` aborts, it must leave no connection open. */
export type Dial = (
  code: string,
  options: JoinOptions,
  events: RoomSocketEvents,
  signal: AbortSignal,
) => Promise<RoomSocket>

/** Every message type that a room may send. Must list all keys of `MessagesToClient`. */
const MESSAGE_TYPES: { readonly [K in keyof MessagesToClient]: true } = {
  ack: true,
  nack: true,
  pong: true,
  welcome: true,
  instructorWelcome: true,
  instructors: true,
  looked: true,
  question: true,
  challenge: true,
  challengeOverview: true,
  session: true,
  result: true,
  plan: true,
  self: true,
  step: true,
  frozen: true,
  crashed: true,
  instructorView: true,
  facts: true,
  plans: true,
  clusterResult: true,
  idle: true,
  times: true,
  recordings: true,
  workChanged: true,
  notice: true,
}
const isMessageType = (name: string): name is keyof MessagesToClient => Object.hasOwn(MESSAGE_TYPES, name)

const TIMEOUT_MS = 8_000
/**
 * A WebSocket normally opens as fast as an HTTP response arrives. A delay this long means that the network is stalling
 * it.
 */
const SOCKET_STALL_MS = 3_000

/** Returns the Colyseus endpoint: the page's own origin, behind Vite's proxy in development. */
export const getColyseusEndpoint = (): string => location.origin + (import.meta.env.DEV ? '/colyseus' : basePath)

/** Returns whether a test WebSocket opens below `base`, which is a URL or a path on this origin. */
export function opensWebSocket(base: string): Promise<boolean> {
  const socket = new WebSocket(new URL(base + PREFLIGHT_PATH, location.href).href.replace(/^http/, 'ws'))
  return new Promise<boolean>(resolve => {
    socket.onopen = () => resolve(true)
    socket.onclose = () => resolve(false)
    setTimeout(resolve, TIMEOUT_MS, false)
  }).finally(() => socket.close())
}

/**
 * Creates a function that joins a class's room at the URL that its argument returns. That function loads the Colyseus
 * SDK on first use, and throws a `DialError` or a `ProxyError`.
 */
export const createDialer =
  (getColyseusEndpoint: () => string): Dial =>
  async (code, options, events, signal) => {
    const { Client } = await import('@colyseus/sdk')
    let hasSocketStarted = false
    /** In a cluster, the name of the server that has the class. */
    let server: string | undefined
    let proxyError: ProxyError | null = null
    let httpReason: ServerReason | undefined
    let closeSocket = (): void => {}
    let stallTimer: ReturnType<typeof setTimeout> | undefined
    let timeoutTimer: ReturnType<typeof setTimeout> | undefined
    const client = new (class extends Client {
      /**
       * The SDK creates the room after the HTTP response and then opens its WebSocket. It sets no timeout and does not
       * expose the room until the socket is open, so the timers are attached here.
       */
      protected override createRoom<T>(name: string): Room<unknown, T> {
        const room: Room<unknown, T> = super.createRoom<T>(name)
        hasSocketStarted = true
        closeSocket = () => room.connection?.close()
        stallTimer = setTimeout(() => {
          if (!room.connection.isOpen) events.socketStalled()
        }, SOCKET_STALL_MS)
        // Browsers open one WebSocket per server at a time, so a hanging one would block the next attempt for minutes.
        timeoutTimer = setTimeout(closeSocket, TIMEOUT_MS)
        return room
      }
    })(getColyseusEndpoint(), {
      async fetchFn(url, init) {
        // The oldest supported browsers lack `AbortSignal.any`.
        const controller = new AbortController()
        const timer = setTimeout(() => controller.abort(), TIMEOUT_MS)
        signal.addEventListener('abort', () => {
          clearTimeout(timer)
          controller.abort()
        })
        signal.throwIfAborted()
        const response = await fetch(url, { ...init, signal: controller.signal })
        const proxyErrorText = await detectProxyError(response)
        // Remember the error, because the SDK passes on only its message.
        if (proxyErrorText !== null) throw (proxyError = new ProxyError(proxyErrorText))
        if (reloadIfOutdated(response)) throw new Error(texts.link.noAnswer)
        const body = await readBody<ErrorBody & { publicAddress: string }>(response)
        // Keep the structured reason, which can be localised. The SDK would pass on only the English sentence.
        httpReason = body?.reason
        server = body?.publicAddress?.split('/').at(-1)
        return response
      },
    })
    const joining = client.joinById<Lobby>(code, options)
    const aborted = new Promise<never>((_resolve, reject) => {
      signal.addEventListener('abort', () => reject(new DialError(texts.link.noAnswer, null)))
    })
    const room = await Promise.race([joining, aborted])
      .catch(async (error: unknown) => {
        // If the join succeeds after all, leave, so that no second connection stays open.
        void joining.then(
          room => room.leave(false),
          () => undefined,
        )
        closeSocket()
        clearTimeout(stallTimer)
        if (proxyError !== null) throw proxyError
        if (error instanceof DialError) throw error
        const code = error instanceof Error && 'code' in error && typeof error.code === 'number' ? error.code : null
        const message = error instanceof Error ? error.message : texts.link.refused
        const reason = httpReason ?? decodeReason(message)
        const didSocketFail = hasSocketStarted && code === null
        // The network is not to blame if a WebSocket opens outside that server's route.
        if (didSocketFail && server !== undefined && (await opensWebSocket(getColyseusEndpoint())))
          throw new ProxyError(texts.proxy.noWebSocket({ server }))
        throw new DialError(reason === null ? message : await describeReason(reason), code, didSocketFail)
      })
      .finally(() => {
        clearTimeout(stallTimer)
        clearTimeout(timeoutTimer)
      })
    // `connection.ts` reconnects instead of the SDK, because only the seat token survives a server restart.
    room.reconnection.enabled = false
    for (const kind of Object.keys(MESSAGE_TYPES))
      if (isMessageType(kind)) room.onMessage<never>(kind, (message: never) => events.message(kind, message))
    room.onStateChange(state => events.lobby(state.toJSON()))
    room.onError(() => undefined)
    room.onLeave((closeCode, encoded = '') => {
      const reason = decodeReason(encoded)
      if (reason === null) events.closed(closeCode, '')
      else void describeReason(reason).then(text => events.closed(closeCode, text))
    })
    return {
      send: (type, message) => {
        if (room.connection.isOpen) room.send<unknown>(type, message)
      },
      close: () => {
        void room.leave(false)
      },
    }
  }

declare global {
  /** Set in the frames of the demo class, before the page's own scripts run. */
  var dialDemoClass: Dial | undefined
}

/** Joins a room on the page's own server, or the demo class. */
export const dial: Dial = globalThis.dialDemoClass ?? createDialer(getColyseusEndpoint)
