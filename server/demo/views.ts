// Connects pages to the demo class through message ports. It does for them what `ClassRoom` does for WebSockets.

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
import type { Page } from '../round/connection.ts'
import { SerialQueue } from '../infra/serial-queue.ts'

const parseMessage = createMessageParser(missions)

/** Decides whether the class gets a page's message: calls `deliver`, or else the message is only acknowledged. */
export type Interceptor = (message: BrowserMessage, deliver: () => Promise<void>) => Promise<'delivered' | 'taken'>

interface Connection {
  readonly options: JoinOptions
  readonly port: MessagePort
  /** Null until the page has joined, and while the views are suspended. */
  member: { who: Identity; page: Page } | null
  /** The page whose messages are passed on. Earlier pages of this connection are ignored. */
  page: Page | null
}

const post = ({ port }: Connection, message: PortMessageToClient): void => port.postMessage(message)

/** Loads the mission that a message chooses, if any. A visitor who leaves the tour may play any of them. */
async function loadChosenMission(message: BrowserMessage): Promise<void> {
  if (message.type !== 'command') return
  const { command } = message.body
  if (command.kind === 'set-up') await loadMission(command.missionId)
  if (command.kind === 'session' && command.plan !== null) await loadMission(command.plan.mission.missionId)
}

export class Views {
  readonly #session: ClassSession
  readonly #intercept: Interceptor
  readonly #lobby = new Lobby()
  /** Keeps messages in order while one of them waits for its mission. */
  readonly #arrivals = new SerialQueue()
  /** The latest connection of each role. */
  readonly #connections = new Map<JoinOptions['role'], Connection>()
  /** Resolves once the views are not suspended. */
  resumed: Promise<void> = Promise.resolve()
  #endSuspension: (() => void) | null = null

  constructor(session: ClassSession, intercept: Interceptor) {
    this.#session = session
    this.#intercept = intercept
    session.events = { changed: () => this.#sendLobby(false), gone() {} }
  }

  /** Whether the instructor view and the student's screen have both connected. */
  get areConnected(): boolean {
    return this.#connections.has('instructor') && this.#connections.has('student')
  }

  connect(options: JoinOptions, port: MessagePort): void {
    const before = this.#connections.get(options.role)
    if (before !== undefined) this.#detach(before)
    const connection: Connection = { options, port, member: null, page: null }
    this.#connections.set(options.role, connection)
    port.onmessage = ({ data }: MessageEvent<PortMessageToServer>) => this.#guard(this.#receive(connection, data))
    if (this.#endSuspension === null) this.#guard(this.#join(connection))
  }

  /** Stops all updates, which would arrive faster during a jump than the pages could draw them. */
  suspend(): void {
    this.resumed = new Promise(resolve => {
      this.#endSuspension = resolve
    })
    for (const connection of this.#connections.values()) this.#detach(connection)
  }

  /** Lets suspended pages join again, which sends them the whole state. */
  resume(): void {
    if (this.#endSuspension === null) return
    this.#endSuspension()
    this.#endSuspension = null
    for (const connection of this.#connections.values()) this.#guard(this.#join(connection))
  }

  #guard(work: Promise<void>): void {
    work.catch((error: unknown) => this.#session.failures.reportBug('A view', error))
  }

  #detach(connection: Connection): void {
    const { member } = connection
    connection.member = connection.page = null
    // The student stays in the class, or a bot would get the seat.
    if (member?.who.role === 'instructor') this.#session.leave(member.who, member.page)
  }

  async #join(connection: Connection): Promise<void> {
    const postIfCurrent = (message: PortMessageToClient): void => {
      if (connection.page === page) post(connection, message)
    }
    const page: Page = {
      send: (type, body) => postIfCurrent({ kind: 'message', type, body }),
      close: code => postIfCurrent({ kind: 'closed', code }),
    }
    connection.page = page
    this.#sendLobby(true)
    try {
      const who = await this.#session.join(connection.options, page)
      if (connection.page === page) connection.member = { who, page }
    } catch (error) {
      if (!(error instanceof JoinRefused)) throw error
      page.close(error.code, error.reason)
    }
  }

  async #receive(connection: Connection, { type, body }: PortMessageToServer): Promise<void> {
    const send: Page['send'] = (replyType, reply) => post(connection, { kind: 'message', type: replyType, body: reply })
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
    if (connection.member === null) return
    const { who, page } = connection.member
    const refusal = checkPermission(who, type)
    if (refusal !== null) return send('nack', { seq, error: refusal })
    const outcome = await this.#intercept(message, () => this.#session.receive(who, page, message))
    if (outcome === 'taken') send('ack', { seq })
  }

  #sendLobby(forceTime: boolean): void {
    if (this.#endSuspension !== null) return
    writeLobby(this.#lobby, this.#session, forceTime)
    const state = this.#lobby.toJSON()
    for (const connection of this.#connections.values()) post(connection, { kind: 'lobby', state })
  }
}
