import { once } from 'node:events'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import * as api from '#client/api/homework.ts'
import { fetchOwnWork } from '#client/api/own-work.ts'
import { fetchClassWork, enrol, createPieceWriter, importSubmission } from '#client/api/work.ts'
import { tooManyRequestsError } from '#server/infra/refusal.ts'
import type { ClassAccess } from '#client/api/http.ts'
import { ReplayPool } from '#server/coursework/replay/pool.ts'
import type { ExerciseSpec } from '#shared/classroom/exercises.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { findCodeOwner } from '#shared/lesson/homework/owner.ts'
import { homeworkResultOf, storedResultOf } from '#shared/lesson/homework/result.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { check, solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { expectOk, joinAt, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'
import { createClassWithStudents, routeFetchTo, unwrap } from './work-fixtures.ts'
import { openHomeworkClass } from '../../attack/cases/loop/homework-codes.ts'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterAll(() => server.stop())
beforeEach(() => routeFetchTo(() => server.url))

const exerciseSpec: ExerciseSpec = {
  mission: 'election',
  level: 'L2',
  nodes: 5,
  sheets: [],
  dueAtMs: 1,
}

async function withHomework() {
  const { instructor, students } = await createClassWithStudents(server.url, 2)
  const exercise = await unwrap(api.createExercise(instructor, exerciseSpec))
  const task = taskOf('election', exercise)
  const submit = (who: ClassAccess, content: string) => createPieceWriter(who, roundItemOf(exercise), 0).submit(content)
  return { instructor, ada: students[0]!, ben: students[1]!, exercise, task, submit }
}

test(
  'replays a submission, refusing a forged result or a smaller cluster, and timestamps it itself',
  { tags: 'slow' },
  async () => {
    const { instructor, ada, exercise, task, submit } = await withHomework()
    const { solution } = solve(task)
    const easier = taskOf('election', { ...exercise, nodes: 3 })
    for (const [content, why] of [
      [encodeAttempt(task, { ...solution, fingerprint: 999 }), 'does-not-follow'],
      [encodeAttempt(easier, solve(easier).solution), 'other-exercise'],
      ['{"stars":3}', 'cut-off'],
    ] as const) {
      const refused = { ok: false, reason: expect.stringContaining(why) }
      expect(await submit(ada, content)).toMatchObject(refused)
      expect(
        await importSubmission(instructor, roundItemOf(exercise), { who: { name: 'Eve' }, content }),
      ).toMatchObject(refused)
    }
    await unwrap(submit(ada, encodeAttempt(task, solution)))
    const checked = check(encodeAttempt(task, solution), task)
    assert(checked.ok, 'the code is accepted')
    const { answers, ...counted } = checked.outcome.result
    const { pieces } = await unwrap(fetchClassWork(instructor))
    expect(pieces.map(({ submission }) => homeworkResultOf(exercise, submission))).toMatchObject([
      { result: counted, lateness: { is: 'late' } },
    ])
    // The answers are stored, but the list of the whole class leaves them out.
    const [own] = (await unwrap(fetchOwnWork(ada))).pieces
    expect(answers?.list).toHaveLength(counted.moves.right + counted.moves.wrong)
    expect(storedResultOf(own!.handed!).result?.answers).toEqual(answers)
    expect(pieces[0]?.submission.found).not.toHaveProperty('result.answers')
  },
)

test('dates a hand-in from its first attempt if the server was busy', { tags: 'slow' }, async () => {
  const { instructor, ada, task, submit } = await withHomework()
  let refusedAtMs = 0
  const verify = vi.spyOn(ReplayPool.prototype, 'verify').mockImplementationOnce(() => {
    refusedAtMs = Date.now()
    return Promise.reject(tooManyRequestsError())
  })
  onTestFinished(() => verify.mockRestore())
  await unwrap(submit(ada, encodeAttempt(task, solve(task).solution)))
  expect((await unwrap(fetchClassWork(instructor))).pieces[0]?.submission.atMs).toBeLessThanOrEqual(refusedAtMs)
})

test('cancels the replay of a sender who hangs up', async () => {
  const { eve, forge, handIn } = await openHomeworkClass(server.url, { mission: 'election' })
  const verify = vi.spyOn(ReplayPool.prototype, 'verify').mockImplementation(async ({ signal }) => {
    await once(signal, 'abort')
    throw signal.reason
  })
  onTestFinished(() => verify.mockRestore())
  const hangUp = new AbortController()
  void handIn(eve, forge([]), hangUp.signal)
  const [{ signal }] = await until('the replay', () => verify.mock.calls[0])
  expect(signal.aborted).toBe(false)
  hangUp.abort()
  await expect.poll(() => signal.aborted).toBe(true)
})

test(
  'only an instructor creates, changes or withdraws homework, and only with valid settings',
  { tags: 'slow' },
  async () => {
    const { instructor, ada, exercise, task, submit } = await withHomework()
    const { id } = exercise
    const refused = [
      api.createExercise(ada, exerciseSpec),
      api.updateExercise(ada, id, { dueAtMs: 2 }),
      api.withdrawExercise(ada, id),
      api.fetchPasses(ada, id),
      api.updateExercise(instructor, id, { dueAtMs: 2, seed: 8 } as { dueAtMs: number }),
      ...[{ mission: 'constructor' }, { nodes: 99 }, { minutes: 600 }, { role: 'king' }, { sheets: ['stamps'] }].map(
        invalid => api.createExercise(instructor, { ...exerciseSpec, ...invalid }),
      ),
    ]
    expect((await Promise.all(refused)).filter(({ ok }) => ok)).toEqual([])
    await unwrap(api.withdrawExercise(instructor, (await unwrap(api.createExercise(instructor, exerciseSpec))).id))
    await unwrap(api.updateExercise(instructor, id, { dueAtMs: 2 }))
    await unwrap(submit(ada, encodeAttempt(task, solve(task).solution)))
    expect(await api.withdrawExercise(instructor, id)).toMatchObject({
      ok: false,
      reason: textOf({ code: 'homework-has-submissions' }),
    })
    expect((await unwrap(fetchOwnWork(ada))).exercises).toEqual([{ ...exercise, dueAtMs: 2 }])
  },
)

test("a typed name gives no access to another student's work, even after the class has closed", async () => {
  const { instructor, ada, ben, exercise } = await withHomework()
  const instructorView = await joinAt(server.url, instructor.code, { role: 'instructor', secret: instructor.key })
  await expectOk(instructorView.command({ kind: 'close' }))
  const other = await unwrap(api.createExercise(instructor, { ...exerciseSpec, dueAtMs: Date.now() }))
  const { students } = await unwrap(fetchClassWork(instructor))
  const passes = await unwrap(api.fetchPasses(instructor, exercise.id))
  const passOf = async (who: ClassAccess, id = exercise.id) => (await unwrap(api.fetchOwnPass(who, id))).pass
  const ownerAs = (name: string, pass: number | null) => findCodeOwner({ name, pass }, students, passes)
  expect(ownerAs('Student 1', await passOf(ada))).toMatchObject({ is: 'seat', student: { id: ada.id } })
  expect(ownerAs('Student 1', await passOf(ben))).toMatchObject({ is: 'seat', student: { id: ben.id } })
  expect(ownerAs('Student 1', await passOf(ada, other.id)).is).toBe('namesake')
  expect(ownerAs('student 1', null).is).toBe('namesake')
  expect(ownerAs('Cleo', null)).toEqual({ is: 'new', freeName: 'Cleo' })
  expect((await unwrap(enrol(instructor.code, 'Student 1'))).student.id).not.toBe(ada.id)
})
