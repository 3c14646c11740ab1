import { describe, expect, test, vi } from 'vitest'
import { applyChange } from '#server/class/commands/apply-change.ts'
import { CommandDeduplicator, faultIdSuffix } from '#server/class/commands/command-deduplicator.ts'
import { isAddedFault } from '#shared/chaos/manual-faults.ts'
import { initialPlanOf } from '#server/class/commands/plan-commands.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { ABANDONED_AFTER_MS } from '#shared/lesson/plans/clock.ts'
import { FAULTS_MAX } from '#shared/sim/model/limits.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { partial } from '../../helpers/partial.ts'
import { holdNext } from '../store/hold.ts'
import { openSmallClass, OVERLOADED } from './small-class.ts'

const FAULT = { kind: 'fault', cluster: null, type: 'partition', params: { side: ['A'] }, durationMs: 9_000 } as const
const planFor = (node: string): FaultPlan => ({
  format: PLAN_FORMAT,
  title: 'Crash',
  missionId: null,
  seed: null,
  steps: [{ do: 'fault', atMs: 9_000, type: 'crash', params: { nodes: [node] }, durationMs: 5_000 }],
})

describe('a resent command', () => {
  const ORIGIN = { author: 'host', seq: 50 }

  test('shares the outcome of the original while that runs, and runs again after a refusal', async () => {
    const { commandDeduplicator } = (await openSmallClass('lobby')).session
    const run = vi.fn(async () => ({ code: 'no-round' }) as const)
    const replies = await Promise.all([1, 2].map(() => commandDeduplicator.runOnce(ORIGIN, run)))
    expect([replies[1], run.mock.calls.length]).toEqual([{ code: 'no-round' }, 1])
    await commandDeduplicator.runOnce(ORIGIN, run)
    expect(run).toHaveBeenCalledTimes(2)
  })

  test('is not confused with the same number from another device', async () => {
    const { commandDeduplicator } = (await openSmallClass('lobby')).session
    const run = vi.fn(async () => null)
    await Promise.all(['host', 'host:phone'].map(author => commandDeduplicator.runOnce({ author, seq: 50 }, run)))
    expect(run).toHaveBeenCalledTimes(2)
  })

  test('changes the record once, even if both copies were queued', async () => {
    const { session } = await openSmallClass('lobby')
    const update = vi.fn(acceptChange)
    await Promise.all([1, 2].map(() => applyChange(session, ORIGIN, update)))
    expect(update).toHaveBeenCalledOnce()
  })

  test('does not start a stand-in again that the student has ended', async () => {
    const { session, ada, command } = await openSmallClass('round')
    await command({ kind: 'bot', student: ada.id, on: true }, 50)
    await ada.play()
    await command({ kind: 'bot', student: ada.id, on: true }, 50)
    expect(session.seats.standIns.size).toBe(0)
  })

  test.each<InstructorCommand>([
    FAULT,
    { kind: 'resume' },
    { kind: 'step', cluster: null },
    { kind: 'speed', speed: 2 },
    { kind: 'extend' },
    { kind: 'halt', cluster: null },
    { kind: 'heal-all', cluster: null },
    { kind: 'set-clocks', cluster: null },
    { kind: 'cancel-fault', cluster: null, id: 'own.plan0' },
    { kind: 'end' },
  ])('is acknowledged and not logged again: $kind', async body => {
    const { session, clock, command, run } = await openSmallClass('briefing')
    await run({ kind: 'plan', plan: planFor('A') }, { kind: 'start', chaos: true })
    const send = async () => [
      await command({ kind: 'pause' }, 49),
      await command(body, 50),
      await clock.settle().then(() => session.log.lastSeq),
    ]
    const [, , lastSeq] = await send()
    expect(session.log.priorAppend('host', 50)).toBeDefined()
    expect(await send()).toEqual([null, null, lastSeq])
  })
})

describe("a device's commands", () => {
  test('continue after the highest number that is logged, recorded or received', async () => {
    const commands = new CommandDeduplicator(
      partial({
        record: { applied: [8, 'host:a 4', 'host:ab 20'] },
        log: { nextSeq: author => (author === 'host:b' ? 3 : 1), priorAppend: () => undefined },
      }),
    )
    for (const seq of [6, 2]) await commands.runOnce({ author: 'host:c', seq }, async () => null)
    expect(['host', 'host:a', 'host:b', 'host:c'].map(author => commands.nextSeq(author))).toEqual([9, 5, 3, 7])
  })

  test('give faults ids of their own', () => {
    expect(['host', 'host:a'].map(author => faultIdSuffix({ author, seq: 4 }))).toEqual(['4', '4-a'])
  })

  test("add faults that differ from those of the round's plan", () => {
    expect(['h4', 'p4-a.plan0', 'plan0', 'own.h1', 'hold'].filter(isAddedFault)).toEqual(['h4', 'p4-a.plan0'])
  })
})

describe('a command in a running round', () => {
  test.each<[InstructorCommand, string]>([
    [{ kind: 'close' }, 'round-in-progress'],
    [{ kind: 'resume' }, 'already-running'],
    [{ kind: 'step', cluster: null }, 'pause-required'],
    [{ kind: 'halt', cluster: 1 }, 'cluster-not-found'],
    [{ kind: 'heal', cluster: 0, id: 'none' }, 'fault-ended'],
    [{ kind: 'drop-message', cluster: 0, message: 'none', copy: 0 }, 'message-not-in-flight'],
    [{ ...FAULT, type: 'constructor' }, 'fault-not-found'],
    [{ kind: 'cancel-fault', cluster: 0, id: 'none' }, 'fault-not-coming'],
    [{ kind: 'bot', student: 'none', on: true }, 'student-not-playing'],
    [{ kind: 'message', student: 'none', text: 'Hello' }, 'student-not-connected'],
  ])('is refused if it is an impossible $kind', async (body, code) => {
    expect(await (await openSmallClass('round')).command(body)).toBe(code)
  })

  test('is refused beyond the limit of active faults', async () => {
    const { command, run } = await openSmallClass('round')
    await run(
      { kind: 'pause' },
      ...Array.from({ length: FAULTS_MAX }, (_, n) => ({
        ...FAULT,
        type: 'loss',
        params: { from: ['A'], to: ['B'], share: n + 1 },
      })),
    )
    expect(await command(FAULT)).toBe('too-many-active-faults')
  })

  test('extends the round by one minute of wall time for two simultaneous requests', async () => {
    const { session, clock, run } = await openSmallClass('round')
    await run({ kind: 'speed', speed: 2 })
    const beforeMs = session.round!.durationMs
    await Promise.all([run({ kind: 'extend' }), run({ kind: 'extend' })])
    await clock.advance(50)
    expect(session.round?.durationMs).toBe(beforeMs + 120_000)
  })
})

describe('the start of a round', () => {
  test.each([
    ['election', 3, 1],
    ['byzantine', 4, 2],
  ])('of %s in two clusters of %i draws %i seeds', async (missionId, clusterSize, count) => {
    const { session } = await openSmallClass('round', {
      studentCount: 5,
      setup: { missionId, clusterSize },
    })
    expect(new Set(session.round?.clusters.map(({ header }) => header.seed)).size).toBe(count)
  })

  test.each([
    ['A', true, null, ['own']],
    ['E', true, 'unfit-plan', undefined],
    ['E', false, null, []],
  ])('with a plan that crashes %s, and faults on (%s), answers %s', async (node, chaos, reply, plans) => {
    const { session, ada, command, run } = await openSmallClass('briefing')
    await run({ kind: 'plan', plan: planFor(node) })
    expect(await command({ kind: 'start', chaos })).toBe(reply)
    expect([session.round?.clusters[0]?.plans.map(({ name }) => name), ada.received.plan]).toEqual([plans, undefined])
  })

  test('does not load the round from the store for a page that joins meanwhile', async () => {
    const { store, ada, run } = await openSmallClass('briefing')
    const write = holdNext(store, 'createRecording')
    const start = run({ kind: 'start', chaos: false })
    await write.reached
    const read = vi.spyOn(store, 'read')
    await ada.rejoin()
    write.release()
    await start
    expect([read.mock.calls, ada.received.self?.length]).toEqual([[], 1])
  })

  test('does not need its recordings, of which the missing ones are created at the end', async () => {
    const { store, run, end } = await openSmallClass('briefing', { studentCount: 4 })
    holdNext(store, 'createRecording').release(OVERLOADED)
    await run({ kind: 'start', chaos: false })
    const create = vi.spyOn(store, 'createRecording')
    await end()
    expect(create.mock.calls).toMatchObject([[{ cluster: 0 }, 1]])
  })
})

describe('a lesson without commands', () => {
  test('ends after four hours, counted from a command that did not change the record', async () => {
    const { session, clock, run } = await openSmallClass('briefing')
    await clock.tick(1_000)
    await run({ kind: 'message', student: null, text: 'Hello' })
    await clock.tick(ABANDONED_AFTER_MS - 1)
    expect(session.lessonTimeout.check()).toBeNull()
    await clock.tick(1)
    await session.lessonTimeout.check()
    expect([session.record.phase, session.lessonTimeout.check()]).toEqual(['lobby', null])
  })

  test('goes on if a command arrives while its end is queued', async () => {
    const { session, clock } = await openSmallClass('briefing')
    await clock.tick(ABANDONED_AFTER_MS)
    void session.recordStore.touch()
    const ending = session.lessonTimeout.check()
    session.lessonTimeout.recordCommand()
    await ending
    expect(session.record.phase).toBe('briefing')
  })

  test('is ended by the next check after a failed write, and its round is dated to the timeout', async () => {
    const { session, store, clock, run } = await openSmallClass('round')
    await run({ kind: 'pause' })
    const endedAtMs = clock.now() + ABANDONED_AFTER_MS
    await clock.tick(3 * ABANDONED_AFTER_MS)
    holdNext(store, 'append').release(OVERLOADED)
    await session.lessonTimeout.check()
    expect(session.record.phase).toBe('round')
    await session.lessonTimeout.check()
    expect(session.record).toMatchObject({ phase: 'lobby', summaries: [{ endedAtMs }] })
  })

  test('keeps its round if a command arrives just before that is ended', async () => {
    const { session, clock, run } = await openSmallClass('round')
    await run({ kind: 'pause' })
    await clock.tick(ABANDONED_AFTER_MS)
    const ending = session.lessonTimeout.check()
    session.lessonTimeout.recordCommand()
    await ending
    expect(session.round?.over).toBe(false)
  })

  test('is ended by a ping, which also takes its question off the screens', async () => {
    const { clock, ada, run, request } = await openSmallClass('lobby')
    await run({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] })
    await clock.tick(ABANDONED_AFTER_MS)
    await request(ada, { type: 'ping', body: { n: 1 } })
    await clock.settle()
    expect(ada.received.question?.at(-1)).toEqual({ question: null })
  })
})

describe("a class's own fault plan", () => {
  test('is sent only to instructors, without an update of the lobby', async () => {
    const { session, instructor, ada, run } = await openSmallClass('briefing')
    // A briefing tells students that the mission's plan is replaced, and no more.
    await run({ kind: 'plan', plan: planFor('B') })
    const changed = vi.spyOn(session.events, 'changed')
    await run({ kind: 'plan', plan: planFor('A') })
    expect([instructor.received.plan?.at(-1), ada.received.plan, changed.mock.calls]).toEqual([
      { plan: planFor('A') },
      undefined,
      [],
    ])
  })

  test.each([
    [true, { name: 'own', seed: 7, steps: [{ type: 'crash' }] }],
    [false, { steps: [] }],
  ])("replaces the mission's, with its seed, only if faults are on (%s)", async (chaos, expected) => {
    const { session, run } = await openSmallClass('briefing')
    await run({ kind: 'plan', plan: { ...planFor('A'), seed: 7 } }, { kind: 'start', chaos })
    expect(initialPlanOf(session.record.playing!)).toMatchObject(expected)
  })
})
