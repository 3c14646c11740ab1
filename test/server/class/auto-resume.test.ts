import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { INTERRUPTION_MS_MAX } from '#server/class/auto-resume.ts'
import type { ClassSession } from '#server/class/class-session.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import { restoreClass } from '#server/ownership/restore.ts'
import { StoreError } from '#server/store/types.ts'
import type { StoreErrorCode } from '#server/store/types.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { memoryStore } from '../store/memory.ts'
import { systemClock } from '#server/infra/clock.ts'

const GRACE_PERIOD_MS = 10_000
/** Time for the log to notice that the store has recovered. */
const RECOVERY_MS = 500
const QUESTION: InstructorCommand = { kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }

// The store reads the same clock, so it ages the log.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] }))
afterEach(() => void vi.useRealTimers())

/** Starts a round for ten students in two clusters. */
async function startClass() {
  const store = memoryStore()
  const timing = { clock: { ...systemClock, now: () => Date.now() }, gracePeriodMs: GRACE_PERIOD_MS }
  let session: ClassSession = await createTestSession({ store, ...timing })
  onTestFinished(() => session.dispose())
  let instructor = await FakeConnection.instructor(session)
  const students: FakeConnection[] = []
  for (let n = 1; n <= 10; n++) students.push(await FakeConnection.student(session, `Student ${n}`))
  const command = async (sent: InstructorCommand) => expect(await instructor.command(sent)).toBeNull()
  await command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5, minutes: 10 })
  await command({ kind: 'brief' })
  await command({ kind: 'start', chaos: false })

  async function pass(ms: number): Promise<void> {
    await vi.advanceTimersByTimeAsync(ms)
    await session.log.settled()
  }

  return {
    store,
    students,
    command,
    pass,
    /** Returns `running`, the code of the server's reason for the pause, or `paused` if it has none. */
    state: () => (session.round?.running === true ? 'running' : (session.round?.pauseReason?.code ?? 'paused')),
    notices: () => (instructor.received.notice ?? []).flatMap(notice => ('reason' in notice ? notice.reason.code : [])),

    /** Stops the server for `downMs`. Then the instructor returns, which loads the round. */
    async restart(downMs = 1_000): Promise<void> {
      await session.dispose()
      await vi.advanceTimersByTimeAsync(downMs)
      const { ownerEpoch } = await store.claim(session.id, session.ownerEpoch, 'restarted')
      const options = { ...timing, memory: new MemoryBudget() }
      session = (await restoreClass(store, session.id, ownerEpoch, options))!.session
      instructor = await FakeConnection.instructor(session, `epoch-${ownerEpoch}`)
      await pass(0)
    },

    async rejoin(pages: readonly FakeConnection[]): Promise<void> {
      for (const page of pages) await page.rejoin(session)
      await pass(0)
    },

    /** Makes a write fail with `code`, and the log unreadable, until the returned function is called. */
    async failStore(code: StoreErrorCode): Promise<() => Promise<void>> {
      const error = new StoreError(code, 'The test wants it so.')
      vi.spyOn(store, 'append').mockRejectedValueOnce(error)
      const lastSeq = vi.spyOn(store, 'lastSeq').mockRejectedValue(error)
      const refused = instructor.command({ kind: 'speed', speed: 1 })
      await vi.advanceTimersByTimeAsync(0)
      expect(session.round?.pauseReason).toEqual({ code: 'disk-failed' })
      return async () => {
        lastSeq.mockRestore()
        await pass(RECOVERY_MS)
        await refused
      }
    },
  }
}

describe('a round that a restart interrupted', () => {
  test('resumes when 80% of its students are back, and not before', async () => {
    const { students, restart, rejoin, state, notices } = await startClass()
    await restart()
    await rejoin(students.slice(0, 7))
    expect(state()).toBe('waiting-for-students')
    await rejoin(students.slice(7, 8))
    expect([state(), notices()]).toEqual(['running', ['resumed-after-interruption']])
  })

  test('neither waits for nor counts the students whose nodes a bot was playing', async () => {
    const { students, command, pass, restart, rejoin, state } = await startClass()
    const [replaced, playing] = [students.slice(0, 5), students.slice(5)]
    for (const { id } of replaced) await command({ kind: 'bot', student: id, on: true })
    await pass(100)
    await restart()
    await rejoin([...replaced.slice(0, 2), ...playing.slice(0, 3)])
    expect(state()).toBe('waiting-for-students')
    await rejoin(playing.slice(3, 4))
    expect(state()).toBe('running')
  })

  test('still waits for its students after a second restart, although bots have taken their seats', async () => {
    const { students, pass, restart, rejoin, state } = await startClass()
    await restart()
    await pass(GRACE_PERIOD_MS + 1_000)
    await restart()
    expect(state()).toBe('waiting-for-students')
    await rejoin(students)
    expect(state()).toBe('running')
  })

  test('stays paused if the instructor had paused it', async () => {
    const { students, command, restart, rejoin, state } = await startClass()
    await command({ kind: 'pause' })
    await restart()
    await rejoin(students)
    expect(state()).toBe('paused-by-restart')
  })

  test.for<InstructorCommand>([{ kind: 'pause' }, { kind: 'step', cluster: null }, QUESTION])(
    'stays paused after the command $kind during the wait',
    async sent => {
      const { students, command, restart, rejoin, state } = await startClass()
      await restart()
      await command(sent)
      await rejoin(students)
      expect(state()).toBe('paused')
    },
  )

  test('resumes after an interruption of almost a minute', async () => {
    const { students, restart, rejoin, state } = await startClass()
    await restart(INTERRUPTION_MS_MAX - 1_000)
    await rejoin(students)
    expect(state()).toBe('running')
  })

  test('stays paused after an interruption of more than a minute', async () => {
    const { students, restart, rejoin, state, notices } = await startClass()
    await restart(INTERRUPTION_MS_MAX + 1_000)
    await rejoin(students)
    expect([state(), notices()]).toEqual(['paused-by-restart', ['paused-by-restart']])
  })

  test('is not resumed by a short restart that follows a long one', async () => {
    const { students, command, restart, rejoin, state } = await startClass()
    await restart(INTERRUPTION_MS_MAX + 1_000)
    // Any write makes the log recent again.
    await command({ kind: 'speed', speed: 1 })
    await restart()
    await rejoin(students)
    expect(state()).toBe('paused-by-restart')
  })

  test('stays paused if its students return more than a minute after the interruption began', async () => {
    const { students, pass, restart, rejoin, state } = await startClass()
    await restart(INTERRUPTION_MS_MAX / 2)
    await pass(INTERRUPTION_MS_MAX / 2 - 1_000)
    expect(state()).toBe('waiting-for-students')
    await pass(2_000)
    await rejoin(students)
    expect(state()).toBe('paused-by-restart')
  })

  test('stops announcing that it will resume if the store is too busy to log that', async () => {
    const { store, students, restart, rejoin, state } = await startClass()
    await restart()
    vi.spyOn(store, 'append').mockRejectedValueOnce(new StoreError('overloaded', 'The test wants it so.'))
    await rejoin(students.slice(0, 8))
    expect(state()).toBe('paused-by-restart')
  })
})

describe('a round that a storage failure interrupted', () => {
  test('resumes when the store has recovered', async () => {
    const { failStore, state, notices } = await startClass()
    const recover = await failStore('storage-failed')
    await recover()
    expect([state(), notices()]).toEqual(['running', ['disk-failed', 'resumed-after-interruption']])
  })

  test('stays paused if the disk was full', async () => {
    const { failStore, state } = await startClass()
    const recover = await failStore('storage-full')
    await recover()
    expect(state()).toBe('disk-full')
  })

  test('stays paused if the failure lasted more than a minute', async () => {
    const { failStore, state } = await startClass()
    const recover = await failStore('storage-failed')
    await vi.advanceTimersByTimeAsync(INTERRUPTION_MS_MAX)
    await recover()
    expect(state()).toBe('disk-recovered')
  })

  test('stays paused if the instructor had paused it', async () => {
    const { command, failStore, state } = await startClass()
    await command({ kind: 'pause' })
    const recover = await failStore('storage-failed')
    await recover()
    expect(state()).toBe('disk-recovered')
  })

  test('stays paused if the instructor had paused it after an earlier failure', async () => {
    const { command, failStore, state } = await startClass()
    const recoverFirst = await failStore('storage-failed')
    await recoverFirst()
    await command({ kind: 'pause' })
    const recover = await failStore('storage-failed')
    await recover()
    expect(state()).toBe('disk-recovered')
  })

  test('stays paused under a question that was asked before the log had recovered', async () => {
    const { command, failStore, state } = await startClass()
    const recover = await failStore('storage-failed')
    await command(QUESTION)
    await recover()
    expect(state()).toBe('disk-recovered')
  })
})
