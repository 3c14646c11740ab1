import { setTimeout as sleep } from 'node:timers/promises'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import '../../helpers/fresh-connections.ts'
import './frames.ts'
import { Client } from '@colyseus/sdk'
import type { Room } from '@colyseus/sdk'
import type { RunningServer, StartOptions } from '#server/start.ts'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import type { Lobby } from '#shared/wire/lobby.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Level } from '#shared/sim/model/types.ts'
import type { InstructorCommand, JoinOptions, CreatedClass, MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerReason } from '#shared/wire/errors.ts'
import { decodeReason } from '#shared/wire/errors.ts'
import { formatServerReason } from '#shared/wire/error-text.ts'
import { deleteFolder, temporaryFolder } from '../../helpers/cleanup.ts'
import { heldPorts } from '../../helpers/held-pages.ts'
import { WAIT_MS } from '../../helpers/wait-limit.ts'
import { TestClock } from './clock.ts'

/** A server and pages for room tests, with real sockets on a free loopback port and a temporary data directory. */

export type ReceivedMessage = {
  [K in keyof MessagesToClient]: { type: K; body: MessagesToClient[K] }
}[keyof MessagesToClient]
export type Reply = { ok: true } | { ok: false; reason: string }

/**
 * Polls `probe` until it returns something other than undefined, null or false. Throws after `waitMs`, naming `what`.
 */
export async function until<T>(what: string, probe: () => T | undefined | null | false, waitMs = WAIT_MS): Promise<T> {
  const end = performance.now() + waitMs
  for (;;) {
    const value = probe()
    if (value !== undefined && value !== null && value !== false) return value
    if (performance.now() > end) throw new Error(`waited in vain for ${what}`)
    await new Promise(resolve => {
      setTimeout(resolve, 5)
    })
  }
}

/** How long a page waits for the response to a join. */
const ATTEMPT_MS_MAX = 8_000

/**
 * Retries `enter` until it succeeds, as a page does. An attempt that gets no response is abandoned, because a proxy may
 * have routed it to a frozen server. Throws after `waitMs`.
 */
export async function retryUntilAdmitted<T>(what: string, enter: () => Promise<T>, waitMs = WAIT_MS): Promise<T> {
  const end = performance.now() + waitMs
  for (;;) {
    try {
      const timeout = sleep(ATTEMPT_MS_MAX, undefined, { ref: false })
      return await Promise.race([enter(), timeout.then(() => Promise.reject(new Error('no response')))])
    } catch (error) {
      if (performance.now() > end)
        throw new Error(`${what}: ${error instanceof Error ? error.message : String(error)}`, { cause: error })
      await sleep(100)
    }
  }
}

/** A student's or instructor's connection that records every message it receives. */
export class TestPage {
  readonly room: Room<unknown, Lobby>
  readonly received: ReceivedMessage[] = []
  /** The close code and reason, once the connection has closed. */
  closed: { code: number; reason: string } | null = null
  #seq = 0

  constructor(room: Room<unknown, Lobby>) {
    this.room = room
    room.reconnection.enabled = false
    room.onMessage('*', (type, body) => {
      this.received.push({ type, body } as ReceivedMessage)
    })
    room.onLeave((code, reason) => {
      this.closed = { code, reason: textOf(reason ?? '') }
    })
    room.onError(() => {})
  }

  get lobby(): Lobby {
    return this.room.state
  }

  all<K extends keyof MessagesToClient>(type: K): MessagesToClient[K][] {
    return this.received.flatMap(item => (item.type === type ? [item.body as MessagesToClient[K]] : []))
  }

  async first<K extends keyof MessagesToClient>(
    type: K,
    matches: (body: MessagesToClient[K]) => boolean = () => true,
  ): Promise<MessagesToClient[K]> {
    return until(`a message ${type}`, () => this.all(type).find(matches))
  }

  clearReceived(): void {
    this.received.length = 0
  }

  async answer(seq: number): Promise<Reply> {
    return until(`an answer to ${seq}`, () => {
      if (this.all('ack').some(item => item.seq === seq)) return { ok: true }
      const nack = this.all('nack').find(item => item.seq === seq)
      return nack === undefined ? undefined : { ok: false, reason: textOf(nack) }
    })
  }

  async command(command: InstructorCommand, seq = ++this.#seq): Promise<Reply> {
    this.#seq = Math.max(this.#seq, seq)
    this.room.send('command', { seq, command })
    return this.answer(seq)
  }

  async act(action: { kind: string; [field: string]: unknown }, seq = ++this.#seq): Promise<Reply> {
    this.#seq = Math.max(this.#seq, seq)
    this.room.send('act', { seq, action })
    return this.answer(seq)
  }

  async chooseTable(table: number | null): Promise<Reply> {
    this.room.send('table', { seq: ++this.#seq, table })
    return this.answer(this.#seq)
  }

  async propose(missionId: string, run: number, setting: unknown): Promise<Reply> {
    this.room.send('propose', { seq: ++this.#seq, missionId, run, setting })
    return this.answer(this.#seq)
  }

  /** Continues the sequence numbers at `nextSeq`, as a returning page does. */
  countFrom(nextSeq: number): void {
    this.#seq = nextSeq - 1
  }

  async leave(): Promise<void> {
    await this.room.leave(true)
  }
}

export async function joinAt(url: string, code: string, options: JoinOptions): Promise<TestPage> {
  const page = new TestPage(await new Client(url).joinById<Lobby>(code, options))
  if (options.role === 'instructor') page.countFrom((await page.first('instructorWelcome')).nextSeq)
  else page.countFrom((await page.first('welcome')).nextSeq)
  return page
}

export async function openClassAt(url: string, title = 'Distributed systems', headers = {}): Promise<CreatedClass> {
  const response = await fetch(`${url}/api/classes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ title }),
  })
  if (!response.ok) throw new Error(`the server opened no class: ${response.status} ${await response.text()}`)
  return (await response.json()) as CreatedClass
}

/** Removes a student from the roster. Throws if the server refuses. */
export async function removeStudentAt(url: string, { code, secret }: CreatedClass, student: string): Promise<void> {
  const response = await fetch(`${url}/api/classes/${code}/work/students`, {
    method: 'DELETE',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${secret}` },
    body: JSON.stringify({ students: [student] }),
  })
  if (!response.ok) throw new Error(`the server removed nobody: ${response.status} ${await response.text()}`)
}

/** Returns all facts of one cluster that the instructor's page has received. */
export const factsOf = (instructor: TestPage, cluster: number): Fact[] =>
  unpackFacts([
    ...(instructor
      .all('instructorView')
      .at(-1)
      ?.clusters.find(item => item.cluster === cluster)?.facts ?? []),
    ...instructor
      .all('facts')
      .filter(item => item.cluster === cluster)
      .flatMap(item => item.facts),
  ])

/** Formats a nack, a notice or a reason, which may be encoded, as an English page would display it. */
export function textOf(value: MessagesToClient['nack' | 'notice'] | ServerReason | string | null | undefined): string {
  if (value === null || value === undefined) return ''
  if (typeof value === 'string') return textOf(decodeReason(value)) || value
  if ('code' in value) return formatServerReason(value)
  if ('text' in value) return value.text
  if ('rejection' in value) return formatRejection(value.rejection)
  return formatServerReason('error' in value ? value.error : value.reason)
}

/** Formats the rejection of an action, a fault or a plan as it appears in a `Reply`. */
export function formatRejection(refusal: Rejection): string {
  return refusal.code === 'unfit-plan'
    ? `The fault plan does not fit this round: ${formatPlanError(refusal.error)}`
    : describeFaultRefusal(refusal)
}

/** Awaits a reply and throws if it is a refusal. */
export async function expectOk(answer: Promise<Reply>): Promise<void> {
  const reply = await answer
  if (!reply.ok) throw new Error(`refused: ${reply.reason}`)
}

export interface TestServer {
  url: string
  running: RunningServer
  folder: string
  stop(): Promise<void>
}

/** Starts a server. Its rounds get the seeds 1, 2, 3 and so on, so that tests are reproducible. */
export async function startTestServer(options: Partial<StartOptions> = {}): Promise<TestServer> {
  // Loading the server takes seconds, and child processes that only play students need none.
  const { startServer } = await import('#server/start.ts')
  const { openSqliteStore } = await import('#server/store/sqlite.ts')
  let seed = 0
  const folder = options.folder ?? temporaryFolder('room')
  const { clock, store, databaseUrl } = options
  const hasDefaultStore = store === undefined && databaseUrl === undefined
  const running = await startServer({
    port: 0,
    host: '127.0.0.1',
    folder,
    newSeed: () => ++seed,
    ...(clock instanceof TestClock &&
      hasDefaultStore && { store: clock.waitForWrites(await openSqliteStore({ folder })) }),
    ...options,
  })
  if (clock instanceof TestClock) heldPorts.add(running.port)
  else heldPorts.delete(running.port)
  return {
    url: `http://127.0.0.1:${running.port}`,
    running,
    folder,
    stop: async () => {
      await running.close()
      heldPorts.delete(running.port)
      if (options.folder === undefined) deleteFolder(folder)
    },
  }
}

/** Creates a class in the lobby, with an instructor and the given number of students. */
export async function createTestClass(
  url: string,
  students: number,
): Promise<{ opened: CreatedClass; instructor: TestPage; students: TestPage[] }> {
  const opened = await openClassAt(url)
  const instructor = await joinAt(url, opened.code, { role: 'instructor', secret: opened.secret })
  const pages: TestPage[] = []
  for (let n = 0; n < students; n++)
    pages.push(await joinAt(url, opened.code, { role: 'student', name: `Student ${n + 1}` }))
  return { opened, instructor, students: pages }
}

/** Takes a class from the lobby into a round, at speed 4. */
export async function startRound(
  instructor: TestPage,
  clusterSize = 5,
  chaos = false,
  { mission = 'election', level = 'L0' }: { mission?: string; level?: Level } = {},
): Promise<void> {
  await expectOk(instructor.command({ kind: 'set-up', missionId: mission, level, clusterSize }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos }))
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
}
