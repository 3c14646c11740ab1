import { ClientState, getMessageBytes, Protocol, Room, ServerError as JoinError } from '@colyseus/core'
import type { Client } from '@colyseus/core'
import { Encoder } from '@colyseus/schema'
import { WebSocket } from 'ws'
import { seatOf } from '#shared/classroom/seats.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES, MESSAGE_BYTES_MAX } from '#shared/wire/messages.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { Lobby } from '#shared/wire/lobby.ts'
import { parseJoinOptions, createMessageParser, extractSeq } from '#shared/wire/parse.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { encodeReason } from '#shared/wire/errors.ts'
import { missions } from '#shared/missions/index.ts'
import type { ClassSession } from '../class/class-session.ts'
import { recordDisconnect } from './disconnect-log.ts'
import type { DisconnectReason } from './disconnect-log.ts'
import { JoinRefused } from '../class/attendance/admission.ts'
import type { Identity } from '../class/attendance/admission.ts'
import { checkPermission } from '../class/attendance/permissions.ts'
import { isValidClientFrame, decodeMessage } from './upgrade-guard.ts'
import { writeLobby } from '../class/lobby.ts'
import { LoopShare } from '../infra/loop-share.ts'
import { inputsCounter } from '../infra/metrics.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import type { ClassRoomOptions } from '../ownership/restore.ts'
import type { Page } from '../round/page.ts'
import { allowLessonMessages, isLessonCommand, TOO_BIG_CODE } from './lesson-messages.ts'
import { networkOfSocket } from './transport.ts'

const parseMessage = createMessageParser(missions)

// The lobby state of a full class exceeds the default of 16 KB. The library would warn on each join.
Encoder.BUFFER_SIZE = 64 * 1024

/**
 * Each patch of the lobby state compares every seat and goes to every page, so a patch per join or leave is quadratic
 * work. In a room with more than `sizeMin` pages or seats, such changes share one patch per interval.
 */
const SHARED_PATCHES = { sizeMin: 50, intervalMs: 500 }
/** The number of messages over the rate limit that is tolerated before the connection is closed. */
const EXCESS_MAX = 200
/**
 * Maximum size of a connection's send buffer, by role. Beyond it the connection is closed, and the browser reconnects
 * and gets a full snapshot. The instructor's limit is higher, because that view receives every cluster.
 */
const UNREAD_BYTES_MAX = { instructor: 16 * 1024 * 1024, student: 1024 * 1024 } as const
/** Time limit for a browser to acknowledge the join. Until it does, Colyseus buffers all messages to it. */
const JOIN_ACK_TIMEOUT_MS = 10_000
/** WebSocket close code that tells the browser to reconnect. */
const RECONNECT_CODE = 4010
const TOO_SLOW: ServerError = { code: 'connection-too-slow' }

interface Member {
  page: Page
  who: Identity
  excess: number
}

/**
 * The Colyseus room of one class. It validates and rate-limits WebSocket messages, wraps each connection as a `Page`,
 * and leaves all other decisions to the `ClassSession`.
 */
export class ClassRoom extends Room<{ state: Lobby }> {
  override state = new Lobby()
  override autoDispose = false
  /**
   * Effectively disables periodic patches. The lobby state is broadcast explicitly on each change, before the reply to
   * the message that caused it. Null is no alternative: Colyseus would then tick 60 times a second for each class.
   */
  override patchRate = 86_400_000
  #classes: ClassRegistry | null = null
  #session: ClassSession | null = null
  readonly #joined = new Map<string, Member>()
  readonly #share = new LoopShare(() => performance.now())
  /** Set while a change of the lobby state waits for its patch. */
  #patchTimer: NodeJS.Timeout | undefined

  constructor() {
    super()
    // Colyseus binds `_onMessage` on each join. Wrap it, so that an invalid frame closes the connection before Colyseus
    // decodes it.
    const read: (client: Client, bytes: unknown) => void = this['_onMessage'].bind(this)
    this['_onMessage'] = (client: Client, bytes: unknown) => {
      // Ignore frames that arrive while the connection is closing.
      if (socketOf(client).readyState !== WebSocket.OPEN) return
      // The join acknowledgement must be the first frame, and must not be repeated.
      const isValid =
        isValidClientFrame(bytes) && (bytes[0] === Protocol.JOIN_ROOM) === (client.state === ClientState.JOINING)
      if (isValid && bytes[0] !== Protocol.ROOM_DATA) return read(client, bytes)
      this.#share.run(() =>
        this.#guard('A message', () => {
          if (dismissed.has(client)) return
          const message = isValid ? decodeMessage(bytes) : null
          if (!isValid || message === null)
            this.#closeConnection(client, 'malformed', CLOSE_CODES.flood, { code: 'malformed-frame' })
          else if (bytes.length > MESSAGE_BYTES_MAX && !isLessonCommand(message))
            this.#closeConnection(client, 'malformed', TOO_BIG_CODE, { code: 'malformed-frame' })
          else this.#receive(client, message.type, message.body, bytes.length)
        }),
      )
    }
  }

  /** `classes` comes from the room's definition on this server. The other options may come from another server. */
  override async onCreate(options: { classes: ClassRegistry }): Promise<void> {
    // The cast is safe because only `ClassRegistry` creates rooms.
    const { classes, ...roomOptions } = options as typeof options & ClassRoomOptions
    const session = await classes.load(roomOptions)
    this.#classes = classes
    this.#session = session
    this.roomId = session.id
    this.autoDispose = false
    session.events = {
      changed: when => (when === 'soon' ? this.#patchSoon(session) : this.#patch(session)),
      // If the class has ended, its connections are already closed. Any others reconnect, possibly to another server.
      gone: () => {
        classes.forget(session)
        this.disconnect(RECONNECT_CODE).catch((error: unknown) => session.failures.reportBug('The room', error))
      },
    }
    writeLobby(this.state, session)
  }

  /**
   * Updates the lobby state and sends its changes to all pages. The two must happen together: a page that got the whole
   * state in between would apply the changes to its arrays a second time. Browsers extrapolate the timer from when they
   * receive it, so `renewsTime` is needed after a join.
   */
  #patch(session: ClassSession, renewsTime = this.#patchTimer !== undefined): void {
    clearTimeout(this.#patchTimer)
    this.#patchTimer = undefined
    this.#guard('The lobby', () => {
      writeLobby(this.state, session, renewsTime)
      this.broadcastPatch()
    })
  }

  #patchSoon(session: ClassSession, renewsTime?: true): void {
    const seatCount = session.record.clusters.reduce((sum, { seats }) => sum + seats.length, 0)
    if (Math.max(this.clients.length, seatCount) <= SHARED_PATCHES.sizeMin) this.#patch(session, renewsTime)
    else this.#patchTimer ??= setTimeout(() => this.#patch(session), SHARED_PATCHES.intervalMs)
  }

  override async onJoin(client: Client, options: unknown): Promise<void> {
    const session = this.#session
    const join = parseJoinOptions(options)
    if (!join.ok) throw new JoinError(JOIN_ERROR_CODES.malformed, encodeReason(join.reason))
    if (session === null) throw new JoinError(JOIN_ERROR_CODES.noClass, encodeReason({ code: 'class-not-found' }))
    const page = createPage(
      client,
      UNREAD_BYTES_MAX[join.value.role],
      () => this.#closeConnection(client, 'slow-consumer', RECONNECT_CODE, TOO_SLOW),
      join.value.role === 'student' ? join.value.pageLoadId : join.value.device,
    )
    try {
      const who = await session.join(join.value, page)
      if (who.role === 'instructor') allowLessonMessages(socketOf(client))
      this.#joined.set(client.sessionId, { page, who, excess: 0 })
      this.#patchSoon(session, true)
      setTimeout(() => {
        if (client.state === ClientState.JOINING)
          this.#closeConnection(client, 'join-timeout', RECONNECT_CODE, TOO_SLOW)
      }, JOIN_ACK_TIMEOUT_MS).unref()
    } catch (error) {
      throw error instanceof JoinRefused ? new JoinError(error.code, encodeReason(error.reason)) : error
    }
  }

  override onLeave(client: Client, code?: number): void {
    const joined = this.#joined.get(client.sessionId)
    this.#joined.delete(client.sessionId)
    if (joined === undefined) return
    this.#session?.leave(joined.who, joined.page)
    // The replaced connection echoed the close code, so it was still alive, and the new connection is warned that it
    // displaced another. A laptop that wakes from sleep replaces only its own dead connection, and gets no warning.
    if (code === CLOSE_CODES.replaced) this.#session?.connections.notifyOfReplacement(joined.who)
  }

  override async onDispose(): Promise<void> {
    clearTimeout(this.#patchTimer)
    if (this.#session !== null) await this.#classes?.unload(this.#session)
  }

  /** Without this handler, an exception in one room would terminate the process and every class in it. */
  override onUncaughtException(error: Error, method: string): void {
    if (!(error.cause instanceof JoinError)) this.#session?.failures.reportBug(method, error)
  }

  #receive(client: Client, type: unknown, body: unknown, sizeBytes: number): void {
    const joined = this.#joined.get(client.sessionId)
    const session = this.#session
    if (joined === undefined || session === null) return
    const { page, who } = joined
    // A lesson counts as several messages, so that it does not raise the bytes that a page may send per second.
    const cost = Math.ceil(sizeBytes / MESSAGE_BYTES_MAX)
    if (!session.rateLimits.takeMessage(who, performance.now(), cost)) {
      joined.excess += cost
      inputsCounter.inc({ outcome: 'refused' })
      if (joined.excess > EXCESS_MAX)
        this.#closeConnection(client, 'flood', CLOSE_CODES.flood, { code: 'message-flood' })
      else page.send('nack', { seq: extractSeq(body), error: { code: 'too-many-messages' } })
      return
    }
    const reason = checkPermission(who, type)
    const message = reason === null ? parseMessage(type, body) : ({ ok: false, reason } as const)
    if (!message.ok) {
      inputsCounter.inc({ outcome: 'refused' })
      return page.send('nack', { seq: extractSeq(body), error: message.reason })
    }
    session.receive(who, page, message.value).catch((error: unknown) => session.failures.reportBug('A message', error))
  }

  /** Closes a misbehaving connection and records why. `reason` is sent to the page. */
  #closeConnection(client: Client, why: DisconnectReason, code: number, reason: ServerError): void {
    // Skip a connection that is already closing, so that it is counted only once.
    if (socketOf(client).readyState !== WebSocket.OPEN) return
    const who = this.#joined.get(client.sessionId)?.who
    const session = this.#session
    const place = who?.role === 'student' && session !== null ? seatOf(session.record, who.id) : null
    recordDisconnect(why, { class: this.roomId, ...place })
    dismiss(client, code, reason)
  }

  #guard(what: string, work: () => void): void {
    try {
      work()
    } catch (error) {
      this.#session?.failures.reportBug(what, error)
    }
  }
}

/** Returns a connection's `ws` socket. Colyseus types `ref` only as an event emitter. */
const socketOf = ({ ref }: Client): WebSocket => ref as WebSocket

/** The connections that the server has closed. Their messages that still wait for the class's turn are ignored. */
const dismissed = new WeakSet<Client>()

function dismiss(client: Client, code: number, reason: ServerError): void {
  dismissed.add(client)
  client.leave(code, encodeReason(reason))
}

/** The large messages to instructors. Their senders pass the same object to every page and never change it. */
const SHARED_TYPES: ReadonlySet<keyof MessagesToClient> = new Set(['facts', 'plans', 'session'])
let lastShared: { body: unknown; frame: Uint8Array } | null = null

/** Encodes a message, or reuses the frame if the same message has just been sent to another page. */
function encodeShared(type: string, body: unknown): Uint8Array {
  if (lastShared === null || lastShared.body !== body)
    lastShared = { body, frame: getMessageBytes.raw(Protocol.ROOM_DATA, type, body) }
  return lastShared.frame
}

function createPage(client: Client, unreadBytesMax: number, onTooSlow: () => void, load: string | undefined): Page {
  return {
    network: networkOfSocket(socketOf(client)),
    load,
    unreadBytes: () => socketOf(client).bufferedAmount,
    isClosed: () => socketOf(client).readyState !== WebSocket.OPEN,
    send<K extends keyof MessagesToClient>(type: K, body: MessagesToClient[K]): void {
      if (socketOf(client).bufferedAmount > unreadBytesMax) onTooSlow()
      else if (SHARED_TYPES.has(type)) client.enqueueRaw(encodeShared(type, body))
      else client.send(type, body)
    },
    close: (code, reason) => dismiss(client, code, reason),
  }
}
