import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { REFUSED } from '#shared/wire/messages.ts'
import type { JoinOptions, ToClient } from '#shared/wire/messages.ts'
import { dial as dialRoom, DialError, ProxyError } from './join-room.ts'
import type { Dial, Wire } from './join-room.ts'
import { lobbyView } from './lobby-view.ts'
import type { LobbyView } from './lobby-view.ts'
import { refusalOf } from './refusals.ts'
import type { RefusedBy } from './refusals.ts'
import { makeRequests } from './requests.ts'
import type { Answer, Asking, Bodies } from './requests.ts'
import { texts } from '../../texts/common.ts'
import { inOwnWords } from '../../texts/said.ts'
import { onWake } from './wake-events.ts'

export { openClass } from '../api/classes.ts'
export { elapsedAt, leftAt } from './lobby-view.ts'
export type { LobbyView } from './lobby-view.ts'

/** `lost`: comes back by itself. `refused`: does not; `refusal` says why. */
type LinkState = 'connecting' | 'live' | 'lost' | 'refused'

export interface Link {
  readonly state: ReadonlySignal<LinkState>
  readonly refusal: ReadonlySignal<string | null>
  readonly refusedBy: ReadonlySignal<RefusedBy | null>
  /**
   * The server answers by HTTP, and the line does not open: something on the way blocks it. The page goes on trying.
   */
  readonly blocked: ReadonlySignal<boolean>
  /** The server answers, and can let nobody in at the moment: its disk is full, say. */
  readonly busy: ReadonlySignal<boolean>
  /** What a proxy did to the last try, in a sentence; else null. The page goes on trying. */
  readonly proxyFault: ReadonlySignal<string | null>
  /** The real network, there and back; null until measured. */
  readonly rttMs: ReadonlySignal<number | null>
  readonly lobby: ReadonlySignal<LobbyView | null>
  /** Numbered, sent again after a reconnection until the room answers; never rejects. */
  request<K extends Asking>(type: K, body: Bodies[K]): Promise<Answer>
  resync(): void
  /** An instructor asks what a node knows; the room answers with `looked`. Unnumbered: it is asked again soon. */
  look(cluster: number, seat: number): void
  /** An instructor asks how many names are like a student's; the room answers with `alike`. */
  askAlike(student: string): void
  close(): void
}

const retryMsLeast = 300
const retryGrowth = 1.6
/**
 * Whoever has a seat is back in it within five seconds of the server or the network, and the instructor, on whom all
 * others wait, within three.
 */
const retryMsMost = { student: 3_000, host: 1_500 } as const
/** A whole class may wake up in one instant: the pages spread their joins over so long. */
const wakeSpreadMs = 250
/**
 * After a wake-up the old socket must answer so soon, or within twice what an answer took before; else it is left for a
 * new one.
 */
const wakeAnswerMsMax = 1_500
/** Wake-ups within so long are one: a lid that opens is told several times. */
const sameWakeMs = 1_000
/** A join that was begun this long before a wake-up may wait for an answer that went to another network. */
const staleJoinMs = 1_000
const pingIntervalMs = 2_000
/** A socket can look open for minutes after the network is gone; this many pings without a pong say so sooner. */
const pingsUnansweredMax = 3
/** A restarting server has no classes for a moment; one that still knows none after so many tries has lost ours. */
const noClassTriesMax = 6
/**
 * A server that restarts may leave one line shut, and a slow network one waiting; so many in a row are the network's
 * doing.
 */
const shutTriesMin = 2

/**
 * Keeps one page in its class: joins, measures the link, comes back after every interruption with the token that
 * `options` gives, and says when that is hopeless. `on` hears every message that is not the link's own business.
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
  /** The join that is on its way. Two at once would put each other out of the seat. */
  let joining: { sinceMs: number; isNew: boolean; giveUp: AbortController } | null = null
  /** By the wall clock, which goes on while a laptop sleeps. */
  let probedMs = -Infinity
  /** Names this page to the room, which knows by it whether a line that hangs is its own. */
  const load = Math.random().toString(36).slice(2, 10)
  let retryTimer: ReturnType<typeof setTimeout> | undefined
  let wakeTimer: ReturnType<typeof setTimeout> | undefined
  let pingsSent = 0
  /** When each ping that has no pong yet was sent. */
  const unanswered = new Map<number, number>()
  let role: JoinOptions['role'] = 'student'
  /** Counts connections: what an earlier one still says is not heard. */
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
    busy.value = failedCode === REFUSED.unavailable
    const verdict = refusalOf(failedCode, reason)
    if (verdict?.by === 'noClass') noClassTries++
    const onItsWay = verdict?.by === 'noClass' && met && noClassTries < noClassTriesMax
    if (verdict !== null && !onItsWay) return refuse(verdict.by, verdict.text)
    state.value = 'lost'
    const waitMs = Math.min(retryMsMost[role], retryMsLeast * retryGrowth ** tries++)
    // A whole class comes back at once after a restart: spread it.
    retryTimer = setTimeout(open, waitMs * (0.5 + Math.random() / 2))
  }

  const hear = <K extends keyof ToClient>(type: K, message: ToClient[K]): void => {
    on[type]?.(message)
  }

  function open(): void {
    const mine = ++generation
    const asked = options()
    const join = (joining = {
      sinceMs: performance.now(),
      isNew: asked.role === 'student' && asked.token === undefined,
      giveUp: new AbortController(),
    })
    const current = (): boolean => mine === generation && !closed
    const early: (() => void)[] = []
    role = asked.role
    // What arrives while the join is still being resolved waits for the wire, so that an answer can be sent.
    const inOrder = (act: () => void): void => {
      if (!current()) return
      if (wire === null) early.push(act)
      else act()
    }
    dial(
      code,
      asked.role === 'host' ? asked : { ...asked, load, ...(met ? { returns: true } : {}) },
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
          // One that waits is slow so far: it takes at least this long.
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
          ? { ok: false, reason: typeof message.reason === 'string' ? inOwnWords(message.reason) : message.reason }
          : { ok: true },
      )
    if (type === 'pong' && 'n' in message) {
      const sentAtMs = unanswered.get(message.n)
      if (sentAtMs !== undefined) rttMs.value = performance.now() - sentAtMs
      // Whatever was sent before it is on its way back too, or nobody needs it.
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
    // Who has no seat yet may have been given one on the way: begun again, the class would have them twice. Such a join
    // ends by itself.
    if (joining !== null && (joining.isNew || performance.now() - joining.sinceMs < staleJoinMs)) return
    leave()
    tries = 0
    retryTimer = setTimeout(open, Math.random() * wakeSpreadMs)
  }
  /**
   * Asks a socket that looks open whether it is. What it still says may have come before the sleep: only the answer
   * counts.
   */
  const probe = (): void => {
    if (Date.now() - probedMs < sameWakeMs) return
    probedMs = Date.now()
    const before = generation
    const limitMs = Math.max(wakeAnswerMsMax, 2 * (rttMs.value ?? 0))
    measure()
    const asked = pingsSent
    clearTimeout(wakeTimer)
    if (generation === before)
      wakeTimer = setTimeout(() => {
        if (unanswered.has(asked)) again(null, '')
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
    askAlike: student => wire?.send('alike', { student }),
    close() {
      closed = true
      clearInterval(pinging)
      noMoreWakes()
      leave()
      requests.giveUp(texts.link.left)
    },
  }
}
