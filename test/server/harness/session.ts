import type { Store } from '#server/store/types.ts'
import { ClassSession } from '#server/class/class-session.ts'
import type { ClassSessionOptions } from '#server/class/class-session.ts'
import type { Identity } from '#server/class/attendance/admission.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import { hashSecret } from '#server/infra/secrets.ts'
import type { ClassRegistry } from '#server/ownership/class-registry.ts'
import type { Connection } from '#server/round/connection.ts'
import { Roster } from '#server/coursework/roster.ts'
import type { WorkContext } from '#server/coursework/roster.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import { firstMission } from '#shared/missions/index.ts'
import type { SentAction } from '#shared/seat/action.ts'
import { memoryStore } from '../store/memory.ts'
import { textOf } from './classroom.ts'
import { systemClock } from '#server/infra/clock.ts'

/** A class session without sockets or a disk, for tests of its logic. */

export const CODE = 'K7QX2M'
export const SECRET = 'secret'

/** Creates a class in this process. Its rounds get the seeds 1, 2, 3 and so on. */
export async function createTestSession(
  overrides: Partial<ClassSessionOptions & { store: Store }> = {},
): Promise<ClassSession> {
  let seed = 0
  const store = overrides.store ?? memoryStore()
  const record = createClassRecord(firstMission, 'Thursday group')
  const { ownerEpoch } = await store.createClass({
    classId: CODE,
    createdAtMs: 1,
    instructorSecretHash: hashSecret(SECRET),
    body: record,
  })
  return new ClassSession({
    classId: CODE,
    ownerEpoch,
    instructorSecretHash: hashSecret(SECRET),
    record,
    memory: new MemoryBudget(),
    clock: systemClock,
    gracePeriodMs: 10_000,
    newSeed: () => ++seed,
    ...overrides,
    store,
  })
}

/** Removes a student as the HTTP route does once it has checked the key. Rejects as that route's handler does. */
export function removeStudent(session: ClassSession, id: string): Promise<void> {
  const classes: Partial<ClassRegistry> = { wake: async () => null, find: () => session }
  const context: Partial<WorkContext> = { code: session.id, open: true, record: session.record, requireAuthorized() {} }
  return new Roster(classes as ClassRegistry, session.store as Store).remove(context as WorkContext, { students: [id] })
}

/** A page without a socket that records the messages it receives. */
export class FakeConnection implements Connection {
  readonly network: string
  closed: number | null = null
  readonly received: { [K in keyof MessagesToClient]?: MessagesToClient[K][] } = {}
  #session: ClassSession
  #who: Identity | null = null
  #seq = 0

  private constructor(session: ClassSession, network: string) {
    this.#session = session
    this.network = network
  }

  static async student(session: ClassSession, name: string, network = ''): Promise<FakeConnection> {
    const page = new FakeConnection(session, network)
    page.#who = await session.join({ role: 'student', name }, page)
    return page
  }
  static async instructor(session: ClassSession, device?: string): Promise<FakeConnection> {
    const page = new FakeConnection(session, '')
    page.#who = await session.join({ role: 'instructor', secret: SECRET, ...(device && { device }) }, page)
    return page
  }

  get id(): string {
    return this.#who?.role === 'student' ? this.#who.id : ''
  }
  send<K extends keyof MessagesToClient>(type: K, body: MessagesToClient[K]): void {
    const all = (this.received[type] ??= []) as MessagesToClient[K][]
    all.push(body)
  }
  close(code: number): void {
    this.closed = code
  }
  leave(): void {
    if (this.#who !== null) this.#session.leave(this.#who, this)
  }
  /** Rejoins with the original seat token. After a restart, pass the restored session. */
  async rejoin(session = this.#session): Promise<void> {
    this.#session = session
    const token = this.received.welcome?.[0]?.token ?? ''
    this.#who = await this.#session.join({ role: 'student', name: '', token }, this)
  }

  /** Resolves to null on success, or to the reason for refusal. */
  async command(command: InstructorCommand): Promise<unknown> {
    return this.#request(seq => ({ type: 'command', body: { seq, command } }))
  }
  async act(action: SentAction): Promise<unknown> {
    return this.#request(seq => ({ type: 'act', body: { seq, action } }))
  }
  async chooseTable(table: number | null): Promise<unknown> {
    return this.#request(seq => ({ type: 'table', body: { seq, table } }))
  }
  async vote(question: number, option: number): Promise<unknown> {
    return this.#request(seq => ({ type: 'answer', body: { seq, question, option, confidence: null } }))
  }
  async play(): Promise<unknown> {
    return this.#request(seq => ({ type: 'play', body: { seq } }))
  }

  async #request(message: (seq: number) => Parameters<ClassSession['receive']>[2]): Promise<unknown> {
    const seq = ++this.#seq
    if (this.#who === null) throw new Error('nobody is there')
    await this.#session.receive(this.#who, this, message(seq))
    const nack = this.received.nack?.find(item => item.seq === seq)
    return nack === undefined ? null : 'error' in nack ? textOf(nack) : nack.rejection
  }
}
