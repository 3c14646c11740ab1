import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions, MessagesToClient } from '#shared/wire/messages.ts'
import { dial as dialRoom, DialError, ProxyError } from './join-room.ts'
import type { Dial, RoomSocket } from './join-room.ts'
import { toLobbyView } from './lobby-view.ts'
import type { LobbyView } from './lobby-view.ts'
import { texts } from '#text/common'
import { describeReason, loadErrorText } from '../api/server-errors.ts'
import { createRequestQueue } from './requests.ts'
import type { RequestBodies, RequestResult, RequestType } from './requests.ts'
import { onWake } from './wake-events.ts'
import { classTimeMs } from './class-time.ts'

/** The reasons why a page cannot reconnect automatically. */
type RefusalCause =
  | 'noClass'
  | 'replaced'
  | 'removed'
  | 'flood'
  | 'ended'
  | 'full'
  | 'seated'
  | 'namesake'
  | 'notAdmitted'
  | 'badToken'
  | 'badSecret'
  | 'malformed'
  | 'storage'
  | 'linkClosed'
export interface Refusal {
  by: RefusalCause
  text: string
}

/** The codes with which Colyseus and the server report a missing room. */
const NO_CLASS_CODES: readonly number[] = [404, 520, 521, 522, JOIN_ERROR_CODES.noClass]

const CAUSE_BY_CODE: { readonly [code: number]: RefusalCause } = {
  [CLOSE_CODES.replaced]: 'replaced',
  [CLOSE_CODES.removed]: 'removed',
  [CLOSE_CODES.flood]: 'flood',
  [CLOSE_CODES.ended]: 'ended',
  [JOIN_ERROR_CODES.replaced]: 'replaced',
  // An evicted student's token is no longer known, but the student may join again.
  [CLOSE_CODES.evicted]: 'badToken',
  [JOIN_ERROR_CODES.ended]: 'ended',
  [JOIN_ERROR_CODES.alreadySeated]: 'seated',
  [JOIN_ERROR_CODES.namesake]: 'namesake',
  [JOIN_ERROR_CODES.notAdmitted]: 'notAdmitted',
  [CLOSE_CODES.notAdmitted]: 'notAdmitted',
  [JOIN_ERROR_CODES.full]: 'full',
  [CLOSE_CODES.unseated]: 'full',
  [JOIN_ERROR_CODES.badToken]: 'badToken',
  [JOIN_ERROR_CODES.badSecret]: 'badSecret',
  [JOIN_ERROR_CODES.malformed]: 'malformed',
  [JOIN_ERROR_CODES.storageRefused]: 'storage',
  // Retries would use up the quota of the tunnel's provider.
  [JOIN_ERROR_CODES.linkClosed]: 'linkClosed',
}

/**
 * Texts that replace the server's, so that a refusal reads the same whether it came from a failed join or a closed
 * socket.
 */
const { noClass, replaced, removed, ended, linkClosed } = texts.link
const REFUSAL_TEXTS: { readonly [By in RefusalCause]?: string } = { noClass, replaced, removed, ended, linkClosed }

/**
 * Classifies a failed join or a closed connection. Returns a refusal, or null if a retry may help (no response, a
 * restart, rate limiting). `reason` is the server's error, already localised.
 */
export function classifyFailure(code: number | null, reason: string): Refusal | null {
  if (code === null) return null
  const by = NO_CLASS_CODES.includes(code) ? 'noClass' : CAUSE_BY_CODE[code]
  if (by === undefined) return null
  return { by, text: REFUSAL_TEXTS[by] ?? (reason === '' ? texts.link.refused : reason) }
}

/** A `lost` connection reconnects automatically. A `refused` one does not, and `refusal` says why. */
type ConnectionState = 'connecting' | 'live' | 'lost' | 'refused'

/** A page's connection to its class's room. */
export interface RoomConnection {
  readonly state: ReadonlySignal<ConnectionState>
  readonly refusal: ReadonlySignal<string | null>
  readonly refusedBy: ReadonlySignal<RefusalCause | null>
  /** The server responds over HTTP but the WebSocket does not open, so the network is blocking it. Retries continue. */
  readonly blocked: ReadonlySignal<boolean>
  /** The server responds but cannot admit anybody now, for example because its disk is full. */
  readonly busy: ReadonlySignal<boolean>
  /** Describes how a proxy interfered with the last attempt, or null. Retries continue. */
  readonly proxyError: ReadonlySignal<string | null>
  /** Round-trip time of the real network. Null until measured. */
  readonly rttMs: ReadonlySignal<number | null>
  readonly lobby: ReadonlySignal<LobbyView | null>
  /** Sends a numbered request, and resends it after each reconnect until the room responds. Never rejects. */
  request<K extends RequestType>(type: K, body: RequestBodies[K]): Promise<RequestResult>
  resync(): void
  /**
   * Requests a node's state for an instructor. The room responds with `looked`. Not resent, because the caller polls.
   */
  inspectNode(cluster: number, seat: number): void
  /** Names the cluster on an instructor's stage. Repeat it after each snapshot. */
  watchCluster(cluster: number): void
  close(): void
}

/** A page's handler for each message from the server that it needs. */
export type MessageHandlers = { [K in keyof MessagesToClient]?: (message: MessagesToClient[K]) => void }

const RETRY_MS_MIN = 300
const RETRY_BACKOFF_FACTOR = 1.6
/**
 * Longest retry delay. A student is back within five seconds after the server or network recovers. The instructor, for
 * whom everybody waits, is back within three.
 */
const RETRY_MS_MAX = { student: 3_000, instructor: 1_500 } as const
/** Spreads the joins of a class whose laptops all wake at once. */
const WAKE_JITTER_MS = 250
/**
 * After a wake-up the old socket is replaced unless it responds within this time, or twice the last RTT if that is
 * longer.
 */
const WAKE_PROBE_TIMEOUT_MS = 1_500
/** Wake-ups within this time count as one. Opening a lid fires several events. */
const WAKE_DEBOUNCE_MS = 1_000
/**
 * When the computer wakes up, a pending join older than this is restarted: its response may have gone to the network
 * that the computer was on before.
 */
const staleJoinMs = 1_000
const pingIntervalMs = 2_000
/** A socket can look open for minutes after the network is gone. This many unanswered pings detect that sooner. */
const pingsUnansweredMax = 3
/**
 * The error messages are preloaded once this many pings have been sent and the latest is answered. By then the
 * game has loaded, and the pong shows that the network works.
 */
const ERROR_TEXT_AFTER_PINGS = 5
/** A restarting server briefly has no classes. After this many attempts the class is considered gone. */
const NO_CLASS_ATTEMPTS_MAX = 6
/** Consecutive WebSocket failures that indicate a blocking network. A restart or a slow network can cause one. */
const BLOCKED_ATTEMPTS_MIN = 2
/**
 * How many times longer a page waits for a pong while facts keep arriving. On a slow laptop the pong queues behind the
 * history of a large round, which a reconnect would download again.
 */
const PONG_PATIENCE_DURING_FACTS = 5

/**
 * Connects a page to its class. Measures the round-trip time, reconnects after any interruption with the token from
 * `options`, and reports permanent refusals. Passes incoming messages to `handlers`.
 */
export function connectToRoom(
  code: string,
  options: () => JoinOptions,
  handlers: MessageHandlers,
  dial: Dial = dialRoom,
): RoomConnection {
  const state = signal<ConnectionState>('connecting')
  const refusal = signal<string | null>(null)
  const refusedBy = signal<RefusalCause | null>(null)
  const blocked = signal(false)
  const busy = signal(false)
  const proxyError = signal<string | null>(null)
  const rttMs = signal<number | null>(null)
  const lobby = signal<LobbyView | null>(null)
  let socket: RoomSocket | null = null
  let closed = false
  let hasConnected = false
  let attempts = 0
  let noClassAttempts = 0
  let socketFailures = 0
  /** The join in progress. Two concurrent joins would displace each other from the seat. */
  let joining: { startedAtMs: number; isNew: boolean; controller: AbortController } | null = null
  /** When the socket was last probed after a wake-up. Wall-clock time, which keeps running while a laptop sleeps. */
  let lastProbeAtMs = -Infinity
  /**
   * Identifies this page load, so that the room can recognise a stale connection as this page's own. It must be
   * unguessable, because a repeated first join gets its token by it.
   */
  const pageLoadId = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => (byte % 32).toString(32)).join('')
  let retryTimer: ReturnType<typeof setTimeout> | undefined
  let wakeTimer: ReturnType<typeof setTimeout> | undefined
  let pingsSent = 0
  /** The value of `pingsSent` when facts last arrived. */
  let pingsSentAtFacts = -Infinity
  /** Send times of the unanswered pings, by ping number. */
  const unanswered = new Map<number, number>()
  let role: JoinOptions['role'] = 'student'
  /** Numbers the connection attempts, so that events from an earlier one are ignored. */
  let generation = 0

  const requests = createRequestQueue((type, message) => socket?.send(type, message))

  const refuse = (by: RefusalCause, text: string): void => {
    closed = true
    refusedBy.value = by
    refusal.value = text
    state.value = 'refused'
    disconnect()
    requests.failAll(text)
  }

  const disconnect = (): void => {
    generation++
    const oldSocket = socket
    socket = null
    rttMs.value = null
    requests.onDisconnect()
    clearTimeout(retryTimer)
    clearTimeout(wakeTimer)
    joining?.controller.abort()
    joining = null
    oldSocket?.close()
  }

  const scheduleReconnect = (failedCode: number | null, reason: string, didSocketFail = false): void => {
    if (closed) return
    disconnect()
    socketFailures = didSocketFail ? socketFailures + 1 : 0
    blocked.value = didSocketFail && (blocked.value || socketFailures >= BLOCKED_ATTEMPTS_MIN)
    busy.value = failedCode === JOIN_ERROR_CODES.unavailable || failedCode === JOIN_ERROR_CODES.tooMany
    const verdict = classifyFailure(failedCode, reason)
    if (verdict?.by === 'noClass') noClassAttempts++
    const isClassRestoring = verdict?.by === 'noClass' && hasConnected && noClassAttempts < NO_CLASS_ATTEMPTS_MAX
    if (verdict !== null && !isClassRestoring) return refuse(verdict.by, verdict.text)
    state.value = 'lost'
    const waitMs = Math.min(RETRY_MS_MAX[role], RETRY_MS_MIN * RETRY_BACKOFF_FACTOR ** attempts++)
    // Add jitter, because a whole class reconnects at once after a restart.
    retryTimer = setTimeout(open, waitMs * (0.5 + Math.random() / 2))
  }

  const dispatch = <K extends keyof MessagesToClient>(type: K, message: MessagesToClient[K]): void => {
    handlers[type]?.(message)
  }

  function open(): void {
    const ownGeneration = ++generation
    const requested = options()
    const join = (joining = {
      startedAtMs: performance.now(),
      isNew: requested.role === 'student' && requested.token === undefined,
      controller: new AbortController(),
    })
    const isCurrent = (): boolean => ownGeneration === generation && !closed
    const pendingEvents: (() => void)[] = []
    role = requested.role
    // Queue messages that arrive before the join resolves, so that their handlers can send replies.
    const runOrQueue = (handle: () => void): void => {
      if (!isCurrent()) return
      if (socket === null) pendingEvents.push(handle)
      else handle()
    }
    dial(
      code,
      requested.role === 'instructor'
        ? requested
        : { ...requested, pageLoadId, ...(hasConnected ? { isReconnect: true } : {}) },
      {
        message: (type, message) => runOrQueue(() => receive(type, message)),
        lobby: live => {
          if (isCurrent()) lobby.value = toLobbyView(live, classTimeMs(), lobby.value)
        },
        closed: (closeCode, reason) => {
          if (isCurrent()) scheduleReconnect(closeCode, reason)
        },
        socketStalled: () => {
          if (!isCurrent()) return
          if (socketFailures + 1 >= BLOCKED_ATTEMPTS_MIN) blocked.value = true
          // The time spent waiting is a lower bound on the latency.
          else rttMs.value = performance.now() - join.startedAtMs
        },
      },
      join.controller.signal,
    )
      .finally(() => {
        if (joining === join) joining = null
      })
      .then(
        opened => {
          if (!isCurrent()) return opened.close()
          socket = opened
          hasConnected = true
          attempts = noClassAttempts = socketFailures = 0
          blocked.value = busy.value = false
          proxyError.value = null
          unanswered.clear()
          state.value = 'live'
          for (const handle of pendingEvents) handle()
          ping()
        },
        (error: unknown) => {
          if (!isCurrent()) return
          proxyError.value = error instanceof ProxyError ? error.message : null
          scheduleReconnect(
            error instanceof DialError ? error.code : null,
            error instanceof Error ? error.message : '',
            error instanceof DialError && error.didSocketFail,
          )
        },
      )
  }

  function receive<K extends keyof MessagesToClient>(type: K, message: MessagesToClient[K]): void
  function receive(type: keyof MessagesToClient, message: MessagesToClient[keyof MessagesToClient]): void {
    if ('nextSeq' in message) requests.onWelcome(message.nextSeq)
    if ('error' in message)
      void describeReason(message.error).then(reason => requests.onResponse(message.seq, { ok: false, reason }))
    else if ('seq' in message)
      requests.onResponse(message.seq, 'rejection' in message ? { ok: false, reason: message.rejection } : { ok: true })
    if (type === 'facts') pingsSentAtFacts = pingsSent
    if (type === 'pong' && 'n' in message) {
      const sentAtMs = unanswered.get(message.n)
      if (sentAtMs !== undefined) rttMs.value = performance.now() - sentAtMs
      if (message.n >= ERROR_TEXT_AFTER_PINGS) void loadErrorText()
      // Earlier pings no longer matter.
      for (const n of [...unanswered.keys()]) if (n <= message.n) unanswered.delete(n)
    }
    dispatch(type, message)
  }

  function ping(): void {
    if (socket === null) return
    const patience = pingsSent - pingsSentAtFacts < pingsUnansweredMax ? PONG_PATIENCE_DURING_FACTS : 1
    if (unanswered.size >= patience * pingsUnansweredMax) return scheduleReconnect(null, '')
    unanswered.set(++pingsSent, performance.now())
    socket.send('ping', { n: pingsSent })
  }

  const pingTimer = setInterval(ping, pingIntervalMs)
  const handleWake = (): void => {
    if (closed) return
    if (socket !== null) return probe()
    // Do not restart a first join: the server may already have assigned a seat, and the student would appear twice.
    // That join times out by itself.
    if (joining !== null && (joining.isNew || performance.now() - joining.startedAtMs < staleJoinMs)) return
    disconnect()
    attempts = 0
    retryTimer = setTimeout(open, Math.random() * WAKE_JITTER_MS)
  }
  /**
   * Pings a socket that looks open. Only the pong counts, because other messages may have been buffered before the
   * sleep.
   */
  const probe = (): void => {
    if (Date.now() - lastProbeAtMs < WAKE_DEBOUNCE_MS) return
    lastProbeAtMs = Date.now()
    const generationBefore = generation
    const timeoutMs = Math.max(WAKE_PROBE_TIMEOUT_MS, 2 * (rttMs.value ?? 0))
    ping()
    const requested = pingsSent
    clearTimeout(wakeTimer)
    if (generation === generationBefore)
      wakeTimer = setTimeout(() => {
        if (unanswered.has(requested)) scheduleReconnect(null, '')
      }, timeoutMs)
  }
  const stopWakeListener = onWake(handleWake)
  open()

  return {
    state,
    refusal,
    refusedBy,
    blocked,
    busy,
    proxyError,
    rttMs,
    lobby,
    request: (type, body) => requests.add(type, body),
    resync: () => socket?.send('resync', {}),
    watchCluster: cluster => socket?.send('watch', { cluster }),
    inspectNode: (cluster, seat) => socket?.send('look', { cluster, seat }),
    close() {
      closed = true
      clearInterval(pingTimer)
      stopWakeListener()
      disconnect()
      requests.failAll(texts.link.left)
    },
  }
}
