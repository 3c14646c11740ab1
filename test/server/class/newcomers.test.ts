import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { runCommand } from '#server/class/commands/run-command.ts'
import type { Identity } from '#server/class/attendance/admission.ts'
import { lobbyClusters } from '#server/class/lobby.ts'
import type { Connection } from '#server/round/connection.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { nameFields } from '#shared/classroom/distinct-name.ts'
import { STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { isProvisional } from '#shared/classroom/typed-names.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { systemClock } from '#server/infra/clock.ts'

/**
 * Tests eviction from a full roster. `test/attack/cases/class/fake-names.ts` tests the same over real connections.
 */

const SCHOOL = '10.0.0.1'
const EVE = '10.0.0.66'

test('a join whose connection has closed does not replace the reloaded page', async () => {
  const session = await createTestSession()
  onTestFinished(() => session.dispose())
  const reloaded = await FakeConnection.student(session, 'Ann')
  const token = reloaded.received.welcome?.[0]?.token ?? ''
  const abandoned: Connection = { load: 'old', isClosed: () => true, send() {}, close() {} }
  await expect(session.join({ role: 'student', name: '', token }, abandoned)).rejects.toThrow('unavailable')
  expect(reloaded.closed).toBeNull()
})

describe('a class with a full roster', () => {
  let session: ClassSession
  let nowMs: number
  const connected = new Map<string, { who: Identity; page: Connection }>()
  const closed = new Map<string, number>()
  beforeEach(async () => {
    nowMs = 0
    connected.clear()
    closed.clear()
    session = await createTestSession({ clock: { ...systemClock, now: () => nowMs } })
  })

  afterEach(() => session.dispose())

  async function join(name: string, network: string): Promise<void> {
    const page: Connection = {
      network,
      send() {},
      close: code => {
        connected.delete(name)
        closed.set(name, code)
      },
    }
    connected.set(name, { who: await session.join({ role: 'student', name }, page), page })
  }
  function leave(name: string): void {
    const entry = connected.get(name)
    if (entry !== undefined) session.leave(entry.who, entry.page)
  }
  const names = (): string[] => session.record.students.map(({ name }) => name)
  const fill = async (network: string, max = STUDENTS_MAX): Promise<void> => {
    while (names().length < max) await join(`Name ${names().length}`, network)
  }

  /** Connects seven students, and fills the rest of the roster with names from earlier lessons. */
  async function fillRoster(): Promise<void> {
    await fill(SCHOOL, 7)
    const earlier = Array.from({ length: TYPED_NAMES_MAX - 7 }, (_, n) => ({
      id: `s${n}`,
      tokenHash: '',
      ...nameFields(`Earlier ${n}`),
    }))
    await session.recordStore.change(record => acceptChange({ ...record, students: [...record.students, ...earlier] }))
  }

  test('admits exactly a full class of those who join at once, and warns the instructor once', async () => {
    const instructor = await FakeConnection.instructor(session)
    await Promise.allSettled(Array.from({ length: STUDENTS_MAX + 5 }, (_, n) => join(`Name ${n}`, SCHOOL)))
    await expect(join('Late', SCHOOL)).rejects.toThrow('no-free-seat')
    expect([names().length, connected.size]).toEqual([STUDENTS_MAX, STUDENTS_MAX])
    expect(instructor.received.notice).toMatchObject([{ reason: { code: 'roster-full' } }])
  })

  test('lets a student of a full class return under a new name, and keeps the old one', async () => {
    await fill(SCHOOL)
    leave('Name 3')
    await join('Name 3 on a phone', SCHOOL)
    expect(names()).toHaveLength(STUDENTS_MAX + 1)
  })

  const play = async (): Promise<void> => {
    for (const [index, command] of (
      [
        { kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: 7 },
        { kind: 'brief' },
        { kind: 'start', chaos: false },
      ] as const
    ).entries())
      expect(await runCommand(session, { author: 'host', seq: index + 1 }, command)).toBeNull()
  }
  const act = async (name: string, action: { kind: string }): Promise<void> => {
    const { who, page } = connected.get(name)!
    await session.receive(who, page, { type: 'act', body: { seq: 1, action } })
  }

  test('gives the seat of the latest name to an earlier typed name that returns', async () => {
    const early = await session.newcomers.add({ name: 'Early', joinedBy: 'work', isClaim: false })
    assert(early.ok, 'the name was refused')
    await Promise.all(Array.from({ length: STUDENTS_MAX }, (_, n) => join(`Name ${n}`, EVE)))
    await runCommand(
      session,
      { author: 'host', seq: 1 },
      { kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: 3 },
    )
    await runCommand(session, { author: 'host', seq: 2 }, { kind: 'brief' })
    await session.join({ role: 'student', name: '', token: early.token }, { send() {}, close() {} })
    expect(seatOf(session.record, early.id)).not.toBeNull()
    expect([...closed.keys()]).toEqual([names().at(-1)])
    expect(session.newcomers.findDisplaceable(session.record, session.record.students.at(-1)!.id)).toBeNull()
  })

  test('evicts a student who was connected only briefly first', async () => {
    await fillRoster()
    nowMs = 5_000
    leave('Name 4')
    nowMs = 30_000
    leave('Name 3')
    nowMs = 600_000
    await join('Late', SCHOOL)
    expect([names().includes('Name 3'), names().includes('Name 4')]).toEqual([true, false])
  })

  test('protects a long-connected student from eviction for a minute after disconnecting', async () => {
    await fillRoster()
    nowMs = 600_000
    leave('Name 3')
    nowMs += 59_000
    await expect(join('Eve', SCHOOL)).rejects.toThrow('no-free-seat')
    nowMs += 1_000
    await join('Late', SCHOOL)
    expect(names()).not.toContain('Name 3')
  })

  test('evicts nobody for a seat in a round while the roster has room', async () => {
    await fill(SCHOOL, 7)
    await play()
    leave('Name 3')
    await join('Late', EVE)
    expect(names()).toContain('Name 3')
  })

  test('never evicts a student who has acted', async () => {
    await fill(SCHOOL, 7)
    await play()
    await act('Name 5', { kind: 'start-election' })
    await fillRoster()
    leave('Name 5')
    await expect(join('Late', SCHOOL)).rejects.toThrow('no-free-seat')
    leave('Name 6')
    await join('Later', SCHOOL)
    expect([names().includes('Name 5'), names().includes('Name 6')]).toEqual([true, false])
  })

  test('never evicts a connected student, however many names their network has', async () => {
    await fillRoster()
    await expect(join('Eve', EVE)).rejects.toThrow('no-free-seat')
    expect([...closed]).toEqual([])
  })

  test('shows every student of a large class in the lobby', async () => {
    for (const max of [61, STUDENTS_MAX]) {
      await fill(SCHOOL, max)
      expect(lobbyClusters(session).flatMap(({ seats }) => seats.filter(who => who !== null))).toHaveLength(max)
    }
  })

  test('does not count an invalid action as playing', async () => {
    await fill(EVE, 3)
    await play()
    await act('Name 1', { kind: 'nonsense' })
    await act('Name 2', { kind: 'start-election' })
    await session.recordStore.settled()
    expect(session.record.students.map(isProvisional)).toEqual([true, true, false])
  })

  test('gives a newcomer the seat of a latecomer who left at once, but not that of a student who was there first', async () => {
    await fill(SCHOOL, 6)
    await play()
    await join('Ghost', SCHOOL)
    for (const name of ['Name 0', 'Ghost']) leave(name)
    for (const name of ['Late', 'Later']) await join(name, SCHOOL)
    const seated = session.record.students.filter(({ id }) => seatOf(session.record, id) !== null)
    expect(seated.map(({ name }) => name)).toEqual([...names().slice(0, 6), 'Late'])
  })
})
