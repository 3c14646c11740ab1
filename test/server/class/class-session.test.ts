import { describe, expect, test, vi } from 'vitest'
import { deriveKeys } from '#server/infra/secrets.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { mergeStudents } from '#shared/classroom/students.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { CODE, FakeConnection, SECRET } from '../harness/session.ts'
import { holdNext } from '../store/hold.ts'
import { ACTION, openSmallClass, OVERLOADED, spyPage } from './small-class.ts'

const CY = { role: 'student', name: 'Cy' } as const

describe('a join', () => {
  test('that a page repeats before its response adds one student, and that of another page adds another', async () => {
    const { session } = await openSmallClass('lobby')
    const [first, repeat] = await Promise.all(
      [1, 2].map(() => session.join({ ...CY, pageLoadId: 'tab' }, spyPage({ load: 'tab' }))),
    )
    expect(repeat).toEqual(first)
    expect(await session.join({ ...CY, pageLoadId: 'other' }, spyPage({ load: 'other' }))).not.toEqual(first)
  })

  test('adds nobody if its page has given up', async () => {
    const { session } = await openSmallClass('lobby')
    await expect(session.join(CY, spyPage({ isClosed: () => true }))).rejects.toThrow('unavailable')
    expect(session.record.students).toHaveLength(2)
  })

  test('must be retried if its student was merged into another meanwhile', async () => {
    const { session, ada, ben, run } = await openSmallClass('lobby')
    ada.leave()
    await run({ kind: 'brief' })
    void session.recordStore.change(record => mergeStudents(record, ada.id, ben.id))
    await expect(ada.rejoin()).rejects.toThrow('unavailable')
  })

  test("with a wrong key reads nothing of the class's log", async () => {
    const { store, restart } = await openSmallClass('round')
    const restored = await restart()
    const read = vi.spyOn(store, 'read')
    await expect(restored.join({ role: 'instructor', secret: 'wrong' }, spyPage())).rejects.toThrow(
      'wrong-instructor-key',
    )
    expect(read).not.toHaveBeenCalled()
  })

  test.each([
    ['unavailable', OVERLOADED],
    ['storageRefused', storeErrors.storageRefused('')],
  ] as const)(
    'is refused as %s while the log cannot be read, and then continues after the logged inputs',
    async (why, error) => {
      const { store, ada, restart } = await openSmallClass('round')
      await ada.act(ACTION)
      const restored = await restart()
      holdNext(store, 'read').release(error)
      await expect(ada.rejoin(restored)).rejects.toMatchObject({ code: JOIN_ERROR_CODES[why] })
      await ada.rejoin(restored)
      expect(ada.received.welcome).toMatchObject([{ nextSeq: 1 }, { nextSeq: 2 }])
    },
  )

  test('charges the class to its network only if it is the first', async () => {
    const { session } = await openSmallClass('lobby')
    for (const network of ['first', 'second']) await session.join(CY, spyPage({ network }))
    expect(session.network).toBe('first')
  })

  test('of a co-instructor brings no keys, and no right to close the class', async () => {
    const { session } = await openSmallClass('lobby')
    const page = spyPage()
    const who = await session.join({ role: 'instructor', secret: deriveKeys(SECRET).coInstructor }, page)
    await session.receive(who, page, { type: 'command', body: { seq: 1, command: { kind: 'close' } } })
    expect([page.sent('instructorWelcome'), page.sent('nack')]).toMatchObject([
      [{ links: null }],
      [{ error: { code: 'only-owner-ends-class' } }],
    ])
  })

  test.each([
    ['round', []],
    ['debrief', ['recordings']],
  ] as const)('of an instructor in the %s brings the whole state and the missed notices', async (phase, more) => {
    const { session, instructor } = await openSmallClass(phase)
    instructor.leave()
    session.connections.notifyInstructors({ text: 'Missed', kind: 'info' })
    const { received } = await FakeConnection.instructor(session)
    expect(Object.keys(received)).toEqual(
      expect.arrayContaining([
        'instructors',
        'plan',
        'session',
        'notice',
        'instructorView',
        'question',
        'idle',
        ...more,
      ]),
    )
  })

  test('of a student in the debrief brings their recording and the open question', async () => {
    const { session, run } = await openSmallClass('debrief')
    await run({ kind: 'ask', text: 'Who led?', options: ['A', 'B'] })
    expect((await FakeConnection.student(session, 'Cy')).received).toMatchObject({
      recordings: [{}],
      question: [{ question: { open: true } }],
    })
  })

  test('of an instructor is refused beyond the limit on openings', async () => {
    const { session } = await openSmallClass('lobby')
    vi.spyOn(session.rateLimits, 'takeOpening').mockResolvedValue(false)
    await expect(FakeConnection.instructor(session)).rejects.toThrow('too-many-joins')
  })

  test.each([true, false])(
    "under an absent student's name claims to be them only if it says so (%s)",
    async isClaim => {
      const { session, ada } = await openSmallClass('lobby')
      ada.leave()
      await session.join(
        { ...CY, name: session.record.students[0]!.name, ...(isClaim && { namesake: 'claim' }) },
        spyPage(),
      )
      expect(session.record.students.at(-1)?.claims).toBe(isClaim ? ada.id : undefined)
    },
  )
})

describe('a page that is gone', () => {
  test.each(['left', 'been replaced'])("gets no more of the round once the instructor's has %s", async how => {
    const { session, clock, instructor } = await openSmallClass('round')
    if (how === 'left') instructor.leave()
    else await FakeConnection.instructor(session)
    const before = structuredClone(instructor.received)
    await clock.advance(600)
    expect(instructor.received).toEqual(before)
  })

  test("does not end the updates of the student's page that replaced it", async () => {
    const { session, clock, ada } = await openSmallClass('round')
    session.leave({ role: 'student', id: ada.id }, spyPage())
    ada.received.step = []
    await ada.act(ACTION)
    await clock.advance(50)
    expect(ada.received.step).not.toEqual([])
  })
})

describe('a full roster', () => {
  const fill = (record: ClassRecord, first: Partial<Student> = {}): ClassRecord => ({
    ...record,
    students: [
      ...record.students.with(0, { ...record.students[0]!, ...first }),
      ...Array<Student>(TYPED_NAMES_MAX).fill({ id: 'earlier', name: '', tokenHash: '' }),
    ],
  })

  test.each([
    [[9_999, 10_000], 0, true],
    [[10_000, 10_000], 59_999, false],
    [[20_000], 60_000, true],
  ])('has room after visits of %j ms and an absence of %i ms: %s', async (visitsMs, absentMs, hasRoom) => {
    const { session, clock, ada } = await openSmallClass('lobby')
    for (const ms of visitsMs) {
      await ada.rejoin()
      await clock.tick(ms)
      ada.leave()
      await clock.tick(absentMs)
    }
    expect(session.newcomers.hasRoom(fill(session.record))).toBe(hasRoom)
  })

  test.each([{ listKey: 'ada' }, { otherTokens: [] }])(
    'does not evict a student whom an instructor has confirmed: %j',
    async fields => {
      const { session, ada } = await openSmallClass('lobby')
      ada.leave()
      expect(session.newcomers.hasRoom(fill(session.record, fields))).toBe(false)
    },
  )

  test('is the only reason to give a listed student the seat of the latest typed name during a round', async () => {
    const {
      session: { newcomers, record },
      students,
    } = await openSmallClass('round', { studentCount: 3 })
    expect([record, fill(record)].map(one => newcomers.findDisplaceable(one, 'listed'))).toEqual([
      null,
      students[2]?.id,
    ])
  })

  test('adds up only the time for which a student was connected', async () => {
    const { session, clock, ada } = await openSmallClass('lobby')
    ada.leave()
    await clock.tick(30_000)
    await ada.rejoin()
    ada.leave()
    expect(session.newcomers.hasRoom(fill(session.record))).toBe(true)
  })

  test('displaces nobody while a seat is free, and never a listed student', async () => {
    const { session, ada } = await openSmallClass('round')
    const records = [
      fill(session.record),
      { ...fill(session.record, { listKey: 'ada' }), clusters: [{ name: '', seats: [ada.id] }] },
    ]
    expect(records.map(record => session.newcomers.findDisplaceable(record, 'listed'))).toEqual([null, null])
  })
})

describe('an action', () => {
  const ACT = { type: 'act', body: { seq: 1, action: ACTION } } as const

  test.each([
    [undefined, null, 1],
    [OVERLOADED, 'storage-overloaded', 0],
  ])('and its duplicate both wait for the one write (error: %s)', async (error, reply, count) => {
    const { store, clock, ada, request, logged } = await openSmallClass('round')
    const write = holdNext(store, 'append')
    const replies = [request(ada, ACT), request(ada, ACT)]
    await clock.settle()
    write.release(error)
    expect(await Promise.all(replies)).toEqual([reply, reply])
    expect(await logged('act')).toHaveLength(count)
  })

  test('has no effect if it was not stored', async () => {
    const { session, store, clock, ada } = await openSmallClass('round')
    holdNext(store, 'append').release(OVERLOADED)
    await ada.act(ACTION)
    await clock.advance(200)
    expect(session.round?.clusters[0]?.results.quality.decisions()).toEqual([])
  })

  test('is refused during a pause, unless it is a duplicate', async () => {
    const { ada, ben, request, run } = await openSmallClass('round')
    await request(ada, ACT)
    await run({ kind: 'pause' })
    expect([await request(ada, ACT), await request(ben, ACT)]).toEqual([null, 'round-paused'])
  })

  test('is refused once its seat has used its share of the recording', async () => {
    const { session, ada, request } = await openSmallClass('round')
    vi.spyOn(session.round!.clusters[0]!, 'isOverBudget').mockReturnValue(true)
    expect(await request(ada, ACT)).toBe('too-many-actions')
  })

  test('is refused after the round', async () => {
    const { ada, request } = await openSmallClass('debrief')
    expect(await request(ada, ACT)).toBe('no-round')
  })

  test('is refused with the reason while the round is not in memory', async () => {
    const { session, ada, request } = await openSmallClass('round')
    session.roundLoader.evict()
    expect(await request(ada, ACT)).toBe('out-of-memory')
  })
})

test("a student who asks for more gets only their own node's snapshot", async () => {
  const { session, ada } = await openSmallClass('round')
  const send = vi.spyOn(ada, 'send')
  for (const message of [
    { type: 'resync', body: {} },
    { type: 'look', body: { cluster: 0, seat: 1 } },
  ] as const)
    await session.receive({ role: 'student', id: ada.id }, ada, message)
  expect(send.mock.calls.map(([type]) => type)).toEqual(['self'])
})

describe('a class that stops', () => {
  test('because another server has it no longer runs its round', async () => {
    const { session, store, command } = await openSmallClass('round')
    const gone = vi.spyOn(session.events, 'gone')
    await store.acquire(CODE)
    expect(await command({ kind: 'scores', live: true })).toBe('write-failed')
    expect([gone.mock.calls.length, session.round?.running]).toEqual([1, false])
  })

  test.each([
    ['updateBody', { kind: 'scores', live: true }],
    ['append', { kind: 'set-clocks', cluster: null }],
    ['saveFacts', { kind: 'end' }],
  ] as const)('waits for a pending %s', async (call, body) => {
    const { session, store, clock, command, run } = await openSmallClass('round')
    await run({ kind: 'pause' })
    const write = holdNext(store, call)
    void command(body)
    await write.reached
    const first = await Promise.race([session.dispose(), clock.settle().then(() => 'still waiting')])
    write.release()
    expect(first).toBe('still waiting')
  })

  test('lets no grace period run on, and starts none', async () => {
    const { session, clock, ada, ben } = await openSmallClass('round')
    const setPlayer = vi.spyOn(session.round!, 'setPlayer')
    ada.leave()
    await session.dispose()
    ben.leave()
    await clock.tick(1_000)
    expect(setPlayer).not.toHaveBeenCalled()
  })

  test('for good acknowledges the command before it closes the pages', async () => {
    const { store, clock, instructor, ada, run } = await openSmallClass('lobby')
    await run({ kind: 'close' })
    expect([instructor.closed, await store.findOwner(CODE)]).toEqual([null, null])
    await clock.settle()
    expect([instructor.closed, ada.closed]).toEqual([CLOSE_CODES.ended, CLOSE_CODES.ended])
  })
})

test('refuses an action that was meant for the previous round', async () => {
  const { ada, request, run } = await openSmallClass('debrief')
  await run({ kind: 'brief' }, { kind: 'start', chaos: false })
  const actIn = (round: number) => request(ada, { type: 'act', body: { seq: round, round, action: ACTION } })
  expect([await actIn(1), await actIn(2)]).toEqual(['round-over', null])
})
