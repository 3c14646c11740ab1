import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions, ToClient } from '#shared/wire/messages.ts'
import { dial as dialRoom, DialError, ProxyError } from './join-room.ts'
import type { Dial, Wire } from './join-room.ts'
import { lobbyView } from './lobby-view.ts'
import type { LobbyView } from './lobby-view.ts'
import { refusalOf } from './refusals.ts'
import type { RefusedBy } from './refusals.ts'
import { makeRequests } from './requests.ts'
import type { Answer, RequestType, Bodies } from './requests.ts'
import { texts } from '../../texts/common.ts'
import { translateServerText } from '../../texts/said.ts'
import { onWake } from './wake-events.ts'

export { openClass } from '../api/classes.ts'
export { elapsedAt, leftAt } from './lobby-view.ts'
export type { LobbyView } from './lobby-view.ts'

/** A `lost` connection reconnects automatically. A `refused` one does not, and `refusal` says why. */
type LinkState = 'connecting' | 'live' | 'lost' | 'refused'

/** A page's connection to its class's room. */
export interface Link {
  readonly state: ReadonlySignal<LinkState>
  readonly refusal: ReadonlySignal<string | null>
  readonly refusedBy: ReadonlySignal<RefusedBy | null>
  /** The server responds over HTTP but the WebSocket does not open, so the network is blocking it. Retries continue. */
  readonly blocked: ReadonlySignal<boolean>
  /** The server responds but cannot admit anybody now, for example because its disk is full. */
  readonly busy: ReadonlySignal<boolean>
  /** Describes how a proxy interfered with the last attempt, or null. Retries continue. */
  readonly proxyFault: ReadonlySignal<string | null>
  /** Round-trip time of the real network. Null until measured. */
  readonly rttMs: ReadonlySignal<number | null>
  readonly lobby: ReadonlySignal<LobbyView | null>
  /** Sends a numbered request, and resends it after each reconnect until the room responds. Never rejects. */
  request<K extends RequestType>(type: K, body: Bodies[K]): Promise<Answer>
  resync(): void
  /**
   * Requests a node's state for an instructor. The room responds with `looked`. Not resent, because the caller polls.
   */
  look(cluster: number, seat: number): void
  /** Asks, for an instructor, how many names resemble a student's. The room responds with `alike`. */
  requestSimilarNames(student: string): void
  close(): void
}

const RETRY_MS_MIN = 300
const retryGrowth = 1.6
/**
 * Longest retry delay. A student is back within five seconds after the server or network recovers. The instructor, for
 * whom everybody waits, is back within three.
 */
const RETRY_MS_MAX = { student: 3_000, host: 1_500 } as const
/** Spreads the joins of a class whose laptops all wake at once. */
const wakeSpreadMs = 250
/**
 * After a wake-up the old socket is replaced unless it responds within this time, or twice the last RTT if that is
 * longer.
 */
const wakeAnswerMsMax = 1_500
/** Wake-ups within this time count as one. Opening a lid fires several events. */
const sameWakeMs = 1_000
/** A join this old at a wake-up may be waiting for a response that went to the previous network. */
const staleJoinMs = 1_000
const pingIntervalMs = 2_000
/** A socket can look open for minutes after the network is gone. This many unanswered pings detect that sooner. */
const pingsUnansweredMax = 3
/** A restarting server briefly has no classes. After this many attempts the class is considered gone. */
const noClassTriesMax = 6
/** Consecutive WebSocket failures that indicate a blocking network. A restart or a slow network can cause one. */
const shutTriesMin = 2

/**
 * Connects a page to its class. Measures the round-trip time, reconnects after any interruption with the token from
 * `options`, and reports permanent refusals. Passes incoming messages to `handlers`.
 */
export function connect(
  code: string,
  options: () => JoinOptions,
  on: { [K in keyof ToClient]?: (message: ToClient[K]) => void },
  dial: Dial = dialRoom,
): Link {
  const state = signal<LinkState>('connecting')
  const refusal = signal<string | null>(null)
  const refusedBy = signal<RefusedBy | null>(null)
  const blocked = signal(false)
  const busy = signal(false)
  const proxyFault = signal<string | null>(null)
  const rttMs = signal<number | null>(null)
  const lobby = signal<LobbyView | null>(null)
  let wire: Wire | null = null
  let closed = false
  let met = false
  let tries = 0
  let noClassTries = 0
  let shutTries = 0
  /** The join in progress. Two concurrent joins would displace each other from the seat. */
  let joining: { sinceMs: number; isNew: boolean; giveUp: AbortController } | null = null
  /** Wall-clock time, which keeps running while a laptop sleeps. */
  let probedMs = -Infinity
  /** Identifies this page load, so that the room can recognise a stale connection as this page's own. */
  const load = Math.random().toString(36).slice(2, 10)
  let retryTimer: ReturnType<typeof setTimeout> | undefined
  let wakeTimer: ReturnType<typeof setTimeout> | undefined
  let pingsSent = 0
  /** Send times of the unanswered pings, by ping number. */
  const unanswered = new Map<number, number>()
  let role: JoinOptions['role'] = 'student'
  /** Numbers the connection attempts, so that events from an earlier one are ignored. */
  let generation = 0

  const requests = makeRequests((type, message) => wire?.send(type, message))

  const refuse = (by: RefusedBy, text: string): void => {
    closed = true
    refusedBy.value = by
    refusal.value = text
    state.value = 'refused'
    leave()
    requests.giveUp(text)
  }

  const leave = (): void => {
    generation++
    const old = wire
    wire = null
    rttMs.value = null
    requests.parted()
    clearTimeout(retryTimer)
    clearTimeout(wakeTimer)
    joining?.giveUp.abort()
    joining = null
    old?.close()
  }

  const again = (failedCode: number | null, reason: string, lineShut = false): void => {
    if (closed) return
    leave()
    shutTries = lineShut ? shutTries + 1 : 0
    blocked.value = lineShut && (blocked.value || shutTries >= shutTriesMin)
    busy.value = failedCode === JOIN_ERROR_CODES.unavailable
    const verdict = refusalOf(failedCode, reason)
    if (verdict?.by === 'noClass') noClassTries++
    const onItsWay = verdict?.by === 'noClass' && met && noClassTries < noClassTriesMax
    if (verdict !== null && !onItsWay) return refuse(verdict.by, verdict.text)
    state.value = 'lost'
    const waitMs = Math.min(RETRY_MS_MAX[role], RETRY_MS_MIN * retryGrowth ** tries++)
    // Add jitter, because a whole class reconnects at once after a restart.
    retryTimer = setTimeout(open, waitMs * (0.5 + Math.random() / 2))
  }

  const hear = <K extends keyof ToClient>(type: K, message: ToClient[K]): void => {
    on[type]?.(message)
  }

  function open(): void {
    const mine = ++generation
    const requested = options()
    const join = (joining = {
      sinceMs: performance.now(),
      isNew: requested.role === 'student' && requested.token === undefined,
      giveUp: new AbortController(),
    })
    const current = (): boolean => mine === generation && !closed
    const early: (() => void)[] = []
    role = requested.role
    // Queue messages that arrive before the join resolves, so that their handlers can send replies.
    const inOrder = (act: () => void): void => {
      if (!current()) return
      if (wire === null) early.push(act)
      else act()
    }
    dial(
      code,
      requested.role === 'host' ? requested : { ...requested, pageLoadId: load, ...(met ? { isReconnect: true } : {}) },
      {
        message: (type, message) => inOrder(() => receive(type, message)),
        lobby: live => {
          if (current()) lobby.value = lobbyView(live, performance.now(), lobby.value)
        },
        closed: (closeCode, reason) => {
          if (current()) again(closeCode, reason)
        },
        lineWaits: () => {
          if (!current()) return
          if (shutTries + 1 >= shutTriesMin) blocked.value = true
          // The time spent waiting is a lower bound on the latency.
          else rttMs.value = performance.now() - join.sinceMs
        },
      },
      join.giveUp.signal,
    )
      .finally(() => {
        if (joining === join) joining = null
      })
      .then(
        opened => {
          if (!current()) return opened.close()
          wire = opened
          met = true
          tries = noClassTries = shutTries = 0
          blocked.value = busy.value = false
          proxyFault.value = null
          unanswered.clear()
          state.value = 'live'
          for (const act of early) act()
          measure()
        },
        (error: unknown) => {
          if (!current()) return
          proxyFault.value = error instanceof ProxyError ? error.message : null
          again(
            error instanceof DialError ? error.code : null,
            error instanceof Error ? error.message : '',
            error instanceof DialError && error.lineShut,
          )
        },
      )
  }

  function receive<K extends keyof ToClient>(type: K, message: ToClient[K]): void
  function receive(type: keyof ToClient, message: ToClient[keyof ToClient]): void {
    if ('nextSeq' in message) requests.welcomed(message.nextSeq)
    if ('seq' in message)
      requests.answered(
        message.seq,
        'reason' in message
          ? {
              ok: false,
              reason: typeof message.reason === 'string' ? translateServerText(message.reason) : message.reason,
            }
          : { ok: true },
      )
    if (type === 'pong' && 'n' in message) {
      const sentAtMs = unanswered.get(message.n)
      if (sentAtMs !== undefined) rttMs.value = performance.now() - sentAtMs
      // Earlier pings no longer matter.
      for (const n of [...unanswered.keys()]) if (n <= message.n) unanswered.delete(n)
    }
    hear(type, message)
  }

  function measure(): void {
    if (wire === null) return
    if (unanswered.size >= pingsUnansweredMax) return again(null, '')
    unanswered.set(++pingsSent, performance.now())
    wire.send('ping', { n: pingsSent })
  }

  const pinging = setInterval(measure, pingIntervalMs)
  const woke = (): void => {
    if (closed) return
    if (wire !== null) return probe()
    // Do not restart a first join: the server may already have assigned a seat, and the student would appear twice.
    // That join times out by itself.
    if (joining !== null && (joining.isNew || performance.now() - joining.sinceMs < staleJoinMs)) return
    leave()
    tries = 0
    retryTimer = setTimeout(open, Math.random() * wakeSpreadMs)
  }
  /**
   * Pings a socket that looks open. Only the pong counts, because other messages may have been buffered before the
   * sleep.
   */
  const probe = (): void => {
    if (Date.now() - probedMs < sameWakeMs) return
    probedMs = Date.now()
    const before = generation
    const limitMs = Math.max(wakeAnswerMsMax, 2 * (rttMs.value ?? 0))
    measure()
    const requested = pingsSent
    clearTimeout(wakeTimer)
    if (generation === before)
      wakeTimer = setTimeout(() => {
        if (unanswered.has(requested)) again(null, '')
      }, limitMs)
  }
  const noMoreWakes = onWake(woke)
  open()

  return {
    state,
    refusal,
    refusedBy,
    blocked,
    busy,
    proxyFault,
    rttMs,
    lobby,
    request: (type, body) => requests.add(type, body),
    resync: () => wire?.send('resync', {}),
    look: (cluster, seat) => wire?.send('look', { cluster, seat }),
    requestSimilarNames: student => wire?.send('alike', { student }),
    close() {
      closed = true
      clearInterval(pinging)
      noMoreWakes()
      leave()
      requests.giveUp(texts.link.left)
    },
  }
}
