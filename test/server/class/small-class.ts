// A small class without sockets, whose clock stands still, for examples of one rule or one race each.
import { expect, vi } from 'vitest'
import { ClassSession } from '#server/class/class-session.ts'
import type { ClassSessionOptions } from '#server/class/class-session.ts'
import { recordOf } from '#server/class/record-store.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import type { Connection } from '#server/round/connection.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { RoundSetup } from '#shared/classroom/class-record.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import type { InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { TestClock } from '../harness/clock.ts'
import { CODE, createTestSession, FakeConnection } from '../harness/session.ts'
import { memoryStore } from '../store/memory.ts'

/** An action that a student of the class can always submit. */
export const ACTION = { kind: 'start-election' }

/** An error after which the store has stored nothing, and the class goes on. */
export const OVERLOADED = storeErrors.overloaded()

/** Returns a page that has joined nothing. `sent` returns the messages of one type. */
export function spyPage(fields: Pick<Connection, 'load' | 'isClosed' | 'network'> = {}) {
  const send = vi.fn<Connection['send']>()
  const sent = <K extends keyof MessagesToClient>(type: K) =>
    send.mock.calls.flatMap(([other, body]) => (other === type ? [body as MessagesToClient[K]] : []))
  return { ...fields, send, sent, close: vi.fn<Connection['close']>() }
}

/** Returns the code or text of each notice that a page has received. */
export const noticesOf = ({ received }: FakeConnection): string[] =>
  (received.notice ?? []).map(notice => ('text' in notice ? notice.text : notice.reason.code))

/** Gives a cluster `count` facts without advancing its time, by changing the help level of node C. */
export function addFacts({ sim, facts }: Cluster, count: number): void {
  for (let n = 0; facts.length < count; n++)
    sim.submit({ kind: 'level', atMs: sim.world.nowMs, seat: 2, level: n % 2 === 0 ? 'L0' : 'L1' })
}

interface Options extends Partial<Pick<ClassSessionOptions, 'memory' | 'diskBytesMax' | 'challengeRunner'>> {
  /** Default: 2, which leaves a bot in the one cluster of three. */
  studentCount?: number
  setup?: Partial<RoundSetup>
}

/** Opens a class with an instructor and students, the first of whom are `ada` and `ben`, and leads it to a phase. */
export async function openSmallClass(
  phase: 'lobby' | 'briefing' | 'round' | 'debrief',
  { studentCount = 2, setup, ...limits }: Options = {},
) {
  const [store, clock] = [memoryStore(), new TestClock()]
  let seed = 0
  const options = {
    store,
    clock,
    wallMs: () => clock.now(),
    newSeed: () => ++seed,
    gracePeriodMs: 1_000,
    memory: new MemoryBudget(),
    ...limits,
  }
  const session = await createTestSession(options)
  closeLater(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  const students = await Promise.all(
    Array.from({ length: studentCount }, (_, n) => FakeConnection.student(session, `Student ${n}`)),
  )
  let seq = 0

  /** Sends a message, and resolves to null or to the code of the refusal. */
  async function request(page: FakeConnection, message: BrowserMessage): Promise<string | null> {
    const replies = spyPage()
    await session.receive(
      page.id === '' ? { role: 'instructor', rank: 'primary', device: '' } : { role: 'student', id: page.id },
      replies,
      message,
    )
    const [nack] = replies.sent('nack')
    return nack === undefined ? null : ('error' in nack ? nack.error : nack.rejection).code
  }
  const command = (body: InstructorCommand, ownSeq = ++seq) =>
    request(instructor, { type: 'command', body: { seq: ownSeq, command: body } })

  /** Sends commands that must succeed. */
  async function run(...commands: InstructorCommand[]): Promise<void> {
    for (const body of commands) expect(await command(body), body.kind).toBeNull()
  }

  /** Advances the clock until the round is over, and waits until its results have been stored and sent. */
  async function finish(): Promise<void> {
    await clock.advanceUntil('the end of the round', () => session.record.phase !== 'round')
    await expect.poll(() => session.rounds.isClosing, { interval: 1 }).toBe(false)
  }
  const end = () => run({ kind: 'end' }).then(finish)

  /** Stops the class, and returns it as a restarted server finds it, without any page. */
  async function restart(): Promise<ClassSession> {
    await session.dispose()
    const row = (await store.readClass(CODE))!
    const restored = new ClassSession({ ...options, ...row, ...(await store.acquire(CODE)), record: recordOf(row)! })
    closeLater(() => restored.dispose())
    return restored
  }

  /** Returns the stored inputs of one kind. */
  async function logged(kind: string) {
    await clock.settle()
    return inputsOf({ entries: (await store.read(CODE)).map(({ body }) => body as RecordingEntry) }).filter(
      input => input.kind === kind,
    )
  }

  await run({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3, ...setup })
  if (phase !== 'lobby') await run({ kind: 'brief' })
  if (phase === 'round' || phase === 'debrief') await run({ kind: 'start', chaos: false })
  if (phase === 'debrief') await end()
  await clock.settle()
  return {
    session,
    store,
    clock,
    instructor,
    students,
    ada: students[0]!,
    ben: students[1]!,
    request,
    command,
    run,
    finish,
    end,
    restart,
    logged,
  }
}
