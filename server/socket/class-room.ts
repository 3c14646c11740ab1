import { ClientState, Protocol, Room, ServerError } from '@colyseus/core'
import type { Client } from '@colyseus/core'
import type { WebSocket as Socket } from 'ws'
import { seatOf } from '#shared/classroom/seats.ts'
import { CLOSED, REFUSED } from '#shared/wire/messages.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import { Lobby } from '#shared/wire/lobby.ts'
import { parseJoin, parseMessage, seqOf } from '#shared/wire/parse.ts'
import type { ClassSession } from '../class/class-session.ts'
import { noteCut } from './disconnects.ts'
import type { CutFor } from './disconnects.ts'
import { JoinRefused } from '../class/attendance/admission.ts'
import type { Who } from '../class/attendance/admission.ts'
import { forbidden } from '../class/attendance/permissions.ts'
import { isPageFrame, messageIn } from './upgrade-guard.ts'
import { writeLobby } from '../class/lobby.ts'
import { inputs } from '../infra/metrics.ts'
import type { Page } from '../round/page.ts'
import { networkOfLine } from './transport.ts'

/** Messages that were too many before the line is closed. */
const EXCESS_MAX = 200
/**
 * What a page may leave unread before it is let go: it comes back and is told everything anew. Only an instructor is
 * told of every cluster.
 */
const UNREAD_BYTES_MAX = { host: 16 * 1024 * 1024, student: 1024 * 1024 } as const
/**
 * A page says that it is there as soon as the room greets it, in ms at most. Until then all that it is told waits here.
 */
const GREETING_MS_MAX = 10_000
/** Lets a page try again, as after a broken line. */
const CODE_COME_BACK = 4010
const TOO_SLOW = 'Your network is too slow for this page.'

interface Joined {
  page: Page
  who: Who
  excess: number
}

/** The Colyseus room of one class: sockets in, pages out. What it does it is told by its `ClassSession`. */
export class ClassRoom extends Room<{ state: Lobby }> {
  override state = new Lobby()
  override autoDispose = false
  /**
   * Once a day is never: what everybody may know is sent when it changes, before the answer to what changed it. Told
   * null, Colyseus ticks sixty times a second for each class.
   */
  override patchRate = 86_400_000
  #session: ClassSession | null = null
  readonly #joined = new Map<string, Joined>()

  constructor() {
    super()
    // Colyseus binds this when a page joins: what is no frame of ours ends the line before anything reads it.
    const read: (client: Client, bytes: unknown) => void = this['_onMessage'].bind(this)
    this['_onMessage'] = (client: Client, bytes: unknown) => {
      // Whoever was shown out may go on talking until the line is down: nobody listens any more.
      if (socketOf(client).readyState !== WebSocket.OPEN) return
      // A page says once that it is there, and nothing before.
      const isOurs = isPageFrame(bytes) && (bytes[0] === Protocol.JOIN_ROOM) === (client.state === ClientState.JOINING)
      if (isOurs && bytes[0] !== Protocol.ROOM_DATA) return read(client, bytes)
      const message = isOurs ? messageIn(bytes) : null
      if (message === null)
        this.#cut(client, 'malformed', CLOSED.flood, 'Your page sent something that is no message. Reload it to go on.')
      else this.#guard('A message', () => this.#receive(client, message.type, message.body))
    }
  }

  override onCreate(options: { session: ClassSession }): void {
    const { session } = options
    this.#session = session
    this.roomId = session.id
    this.autoDispose = false
    session.events = {
      changed: () =>
        this.#guard('The lobby', () => {
          writeLobby(this.state, session)
          this.broadcastPatch()
        }),
      // Whom the class sent home is gone already; whoever is left may look for it elsewhere.
      gone: () => {
        this.disconnect(CODE_COME_BACK).catch((error: unknown) => session.failures.mistake('The room', error))
      },
    }
    writeLobby(this.state, session)
  }

  override async onJoin(client: Client, options: unknown): Promise<void> {
    const session = this.#session
    const join = parseJoin(options)
    if (!join.ok) throw new ServerError(REFUSED.malformed, join.reason)
    if (session === null) throw new ServerError(REFUSED.noClass, 'This code has no class.')
    const page = pageOf(
      client,
      UNREAD_BYTES_MAX[join.value.role],
      () => this.#cut(client, 'unread', CODE_COME_BACK, TOO_SLOW),
      join.value.role === 'student' ? join.value.load : undefined,
    )
    try {
      writeLobby(this.state, session, true)
      // To all at once: a page counts on from the time that it is told, and would count from an old one.
      this.broadcastPatch()
      const who = await session.join(join.value, page)
      this.#joined.set(client.sessionId, { page, who, excess: 0 })
      setTimeout(() => {
        if (client.state === ClientState.JOINING) this.#cut(client, 'no-greeting', CODE_COME_BACK, TOO_SLOW)
      }, GREETING_MS_MAX).unref()
    } catch (error) {
      throw error instanceof JoinRefused ? new ServerError(error.code, error.message) : error
    }
  }

  override onLeave(client: Client, code?: number): void {
    const joined = this.#joined.get(client.sessionId)
    this.#joined.delete(client.sessionId)
    if (joined === undefined) return
    this.#session?.leave(joined.who, joined.page)
    // The page took leave when its place was given away, so somebody was there: a laptop that wakes up finds only its
    // own dead line, and is told nothing.
    if (code === CLOSED.replaced) this.#session?.connections.tellOfOther(joined.who)
  }

  override async onDispose(): Promise<void> {
    await this.#session?.dispose()
  }

  /** Without this, one handler that throws would end the process, and every class with it. */
  override onUncaughtException(error: Error, method: string): void {
    if (!(error.cause instanceof ServerError)) this.#session?.failures.mistake(method, error)
  }

  #receive(client: Client, type: unknown, body: unknown): void {
    const joined = this.#joined.get(client.sessionId)
    const session = this.#session
    if (joined === undefined || session === null) return
    const { page, who } = joined
    if (!session.allowances.takeMessage(who, performance.now())) {
      joined.excess++
      inputs.inc({ outcome: 'refused' })
      if (joined.excess > EXCESS_MAX)
        this.#cut(client, 'flood', CLOSED.flood, 'Your page sent too many messages. Reload it to go on.')
      else page.send('nack', { seq: seqOf(body), reason: 'Too many messages at once. Slow down.' })
      return
    }
    const reason = forbidden(who, type)
    const message = reason === null ? parseMessage(type, body) : ({ ok: false, reason } as const)
    if (!message.ok) {
      inputs.inc({ outcome: 'refused' })
      return page.send('nack', { seq: seqOf(body), reason: message.reason })
    }
    session.receive(who, page, message.value).catch((error: unknown) => session.failures.mistake('A message', error))
  }

  /** Ends a line that does harm. `reason` is a sentence for the page. */
  #cut(client: Client, why: CutFor, code: number, reason: string): void {
    // One that is going already is told no more, and counted once.
    if (socketOf(client).readyState !== WebSocket.OPEN) return
    const who = this.#joined.get(client.sessionId)?.who
    const session = this.#session
    const at = who?.role === 'student' && session !== null ? seatOf(session.record, who.id) : null
    noteCut(why, { class: this.roomId, ...at })
    client.leave(code, reason)
  }

  #guard(what: string, work: () => void): void {
    try {
      work()
    } catch (error) {
      this.#session?.failures.mistake(what, error)
    }
  }
}

/** What our transport gives a client; Colyseus names no more of it than that it has events. */
const socketOf = ({ ref }: Client): Socket => ref as Socket

function pageOf(client: Client, unreadBytesMax: number, tooSlow: () => void, load: string | undefined): Page {
  return {
    network: networkOfLine(socketOf(client)),
    load,
    send<K extends keyof ToClient>(type: K, body: ToClient[K]): void {
      if (socketOf(client).bufferedAmount > unreadBytesMax) tooSlow()
      else client.send(type, body)
    },
    close: (code, reason) => client.leave(code, reason),
  }
}
