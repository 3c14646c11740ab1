// Connects pages to the demo class through message ports. It does for them what `ClassRoom` does for WebSockets.

import { findOutage } from '#shared/outages/index.ts'
import { missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { missions, loadMission } from '#platform'
import type { PortMessageToClient, PortMessageToServer } from '#shared/wire/demo.ts'
import { Lobby } from '#shared/wire/lobby.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { extractSeq, createMessageParser } from '#shared/wire/parse.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import { JoinRefused, checkPermission } from '../class/attendance/admission.ts'
import type { Identity } from '../class/attendance/admission.ts'
import type { ClassSession } from '../class/class-session.ts'
import { writeLobby } from '../class/lobby.ts'
import type { Connection } from '../round/connection.ts'
import { SerialQueue } from '../infra/serial-queue.ts'

const parseMessage = createMessageParser(missions)

/** Sees a page's message before the class does, and returns the message that the class gets. */
type Interceptor = (message: BrowserMessage) => BrowserMessage

/** A frame of the demo page, which shows one view. */
interface Frame {
  readonly options: JoinOptions
  readonly port: MessagePort
  /** Null until the page has joined. */
  member: { who: Identity; connection: Connection } | null
  /** The connection whose messages are passed on. Earlier connections of this frame are ignored. */
  connection: Connection | null
}

const post = ({ port }: Frame, message: PortMessageToClient): void => port.postMessage(message)

/** Loads the missions that a message chooses. A visitor who leaves the tour may play any of them. */
async function loadChosenMission(message: BrowserMessage): Promise<void> {
  if (message.type !== 'command') return
  const { command } = message.body
  if (command.kind === 'set-up') await loadMission(command.missionId)
  if (command.kind === 'outage') await loadMission(findOutage(command.id)?.missionId ?? '')
  const lesson = command.kind === 'session' || command.kind === 'session-edit' ? command.plan : null
  if (lesson !== null) await Promise.all(missionIdsOf(lesson).map(id => loadMission(id)))
}

export class Views {
  readonly #session: ClassSession
  readonly #intercept: Interceptor
  readonly #lobby = new Lobby()
  /** Keeps messages in order while one of them waits for its mission. */
  readonly #arrivals = new SerialQueue()
  /** The latest frame of each role. */
  readonly #frames = new Map<JoinOptions['role'], Frame>()

  constructor(session: ClassSession, intercept: Interceptor = message => message) {
    this.#session = session
    this.#intercept = intercept
    session.events = { changed: () => this.#sendLobby(false), gone() {} }
  }

  connect(options: JoinOptions, port: MessagePort): void {
    const before = this.#frames.get(options.role)
    if (before !== undefined) this.#detach(before)
    const frame: Frame = { options, port, member: null, connection: null }
    this.#frames.set(options.role, frame)
    port.onmessage = ({ data }: MessageEvent<PortMessageToServer>) => this.#guard(this.#receive(frame, data))
    this.#guard(this.#join(frame))
  }

  /** Sends nothing more to the pages, so that another class can take over their ports. */
  close(): void {
    for (const frame of this.#frames.values()) this.#detach(frame)
    this.#frames.clear()
  }

  /** Sends the round's exact time, at which the pages' countdowns stop while the clock is held. */
  sendTime(): void {
    this.#sendLobby(true)
  }

  #guard(work: Promise<void>): void {
    work.catch((error: unknown) => this.#session.failures.reportBug('A view', error))
  }

  #detach(frame: Frame): void {
    const { member } = frame
    frame.member = frame.connection = null
    // The student stays in the class, or a bot would get the seat.
    if (member?.who.role === 'instructor') this.#session.leave(member.who, member.connection)
  }

  async #join(frame: Frame): Promise<void> {
    const postIfCurrent = (message: PortMessageToClient): void => {
      if (frame.connection === connection) post(frame, message)
    }
    const connection: Connection = {
      send: (type, body) => postIfCurrent({ kind: 'message', type, body }),
      close: code => postIfCurrent({ kind: 'closed', code }),
    }
    frame.connection = connection
    this.#sendLobby(true)
    try {
      // A simulated student holds the visitor's seat first, and a page that says it is reconnecting would yield to it.
      const options = frame.options.role === 'student' ? { ...frame.options, isReconnect: undefined } : frame.options
      const who = await this.#session.join(options, connection)
      if (frame.connection === connection) frame.member = { who, connection }
    } catch (error) {
      if (!(error instanceof JoinRefused)) throw error
      connection.close(error.code, error.reason)
    }
  }

  async #receive(frame: Frame, { type, body }: PortMessageToServer): Promise<void> {
    const send: Connection['send'] = (replyType, reply) =>
      post(frame, { kind: 'message', type: replyType, body: reply })
    const seq = extractSeq(body)
    const parsed = await this.#arrivals.run(async () => {
      const result = parseMessage(type, body)
      if (result.ok) await loadChosenMission(result.value)
      return result
    })
    if (!parsed.ok) return send('nack', { seq, error: parsed.reason })
    const message = parsed.value
    if (message.type === 'ping') return send('pong', message.body)
    // The page repeats its request when it has joined again.
    if (frame.member === null) return
    const { who, connection } = frame.member
    const refusal = checkPermission(who, type)
    if (refusal !== null) return send('nack', { seq, error: refusal })
    await this.#session.receive(who, connection, this.#intercept(message))
  }

  #sendLobby(forceTime: boolean): void {
    writeLobby(this.#lobby, this.#session, forceTime)
    const state = this.#lobby.toJSON()
    for (const frame of this.#frames.values()) post(frame, { kind: 'lobby', state })
  }
}
