import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { recordedQuestions } from '#client/model/replay/bookmarks.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import {
  createTestClass,
  expectOk,
  joinAt,
  startRound,
  startTestServer,
  textOf,
  until,
} from '../../harness/classroom.ts'
import type { TestServer, TestPage } from '../../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames, framesToText } from '../../harness/frames.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { parseRecording } from '../../../recordings.ts'
import { memoryStore } from '../../store/memory.ts'

const store = { ...memoryStore(), async close() {} }
const writes = vi.spyOn(store, 'updateBody')
let server: TestServer
beforeAll(async () => {
  startRecordingFrames()
  server = await startTestServer({ store })
})
afterAll(async () => {
  stopRecordingFrames()
  await server.stop()
})

/** Restarts the server on the same store, and rejoins with the instructor and one student. */
async function restart({ code, secret }: CreatedClass, student: TestPage): Promise<[TestPage, TestPage]> {
  const { token } = await student.first('welcome')
  await server.stop()
  server = await startTestServer({ store })
  return [
    await joinAt(server.url, code, { role: 'instructor', secret }),
    await joinAt(server.url, code, { role: 'student', name: '', token }),
  ]
}

let seq = 0
function send(page: TestPage, type: 'answer' | 'survey', body: object) {
  page.room.send(type, { seq: ++seq, ...body })
  return page.answer(seq)
}
const vote = (page: TestPage, question: number, option: number) =>
  expectOk(send(page, 'answer', { question, option, confidence: 75 }))
const lastQuestion = (page: TestPage) => page.all('question').at(-1)?.question
const counts = (tally: readonly { count: number }[] | null | undefined) => tally?.map(({ count }) => count)

test.each(['lobby', 'round'])(
  'in the %s, hides votes and the right answer until disclosed, across a second vote and a restart',
  async phase => {
    const { opened, instructor, students } = await createTestClass(server.url, 2)
    const [ann, bob] = students as [TestPage, TestPage]
    if (phase === 'round') await startRound(instructor, 3)
    const projectorText = async () =>
      (await httpRequest(server.url, `/api/projector/${opened.code}`, { keys: [opened.secret] })).text
    // The first frame only describes the lobby's schema, in which a slide has a field named `count`.
    const visibleText = async (page: TestPage) =>
      framesToText(framesOf(page.room.sessionId).slice(1)) + (await projectorText())
    await expectOk(
      instructor.command({
        kind: 'ask',
        text: 'Who leads?',
        options: ['A', 'B'],
        right: { option: 0, why: 'Secret one' },
      }),
    )
    await Promise.all([vote(ann, 1, 0), vote(bob, 1, 0)])
    await expectOk(instructor.command({ kind: 'close-question', disclosure: 'nothing' }))
    await expectOk(instructor.command({ kind: 'mark-answer', right: { option: 1, why: 'Secret two' } }))
    expect(lastQuestion(instructor)).toMatchObject({
      disclosure: 'nothing',
      tally: [{ count: 2 }, {}],
      correctAnswer: { option: 1 },
    })
    await expectOk(instructor.command({ kind: 'vote-again' }))
    await vote(ann, 2, 1)
    expect(await visibleText(ann)).toMatch(/Who leads/)
    expect(await visibleText(ann)).not.toMatch(/Secret|why(?!Paused)|count/)

    const [instructorAgain, annAgain] = await restart(opened, ann)
    await until('both votes', () => counts(lastQuestion(instructorAgain)?.tally)?.[1] === 1)
    expect(await visibleText(annAgain)).not.toMatch(/Secret|why(?!Paused)|count/)
    await expectOk(instructorAgain.command({ kind: 'close-question' }))
    const question = await until(
      'the votes',
      () => lastQuestion(annAgain)?.disclosure === 'votes' && lastQuestion(annAgain),
    )
    expect([counts(question.firstVote?.tally), counts(question.tally)]).toEqual([
      [2, 0],
      [0, 1],
    ])
    expect([question.firstVote?.ownAnswer?.option, question.ownAnswer?.option]).toEqual([0, 1])
    expect(await visibleText(annAgain)).not.toMatch(/Secret|why(?!Paused)/)
    await expectOk(instructorAgain.command({ kind: 'close-question', disclosure: 'answer' }))
    await until('the answer', () => framesToText(framesOf(annAgain.room.sessionId)).includes('Secret two'))
    expect(await projectorText()).toContain('"correctAnswer":{"option":1,"why":"Secret two"}')
    if (phase !== 'round') return

    await expectOk(instructorAgain.command({ kind: 'end' }))
    const { recordings } = await instructorAgain.first('recordings')
    const { text } = await httpRequest(server.url, `/api/recordings/${recordings[0]!.id}`, { keys: [opened.secret] })
    const read = parseRecording(text)
    expect(read.ok && recordedQuestions(read.recording).map(({ answers }) => answers)).toMatchObject([
      [{ answer: 'A', count: 2 }],
      [{ answer: 'B', count: 1 }],
    ])
  },
)

test('counts each survey response once across a restart, discloses nothing early and stores no token', async () => {
  const { opened, instructor, students } = await createTestClass(server.url, 5)
  const [ann] = students as [TestPage]
  const { token } = await ann.first('welcome')
  const fetchSurvey = (key: string) => httpRequest(server.url, `/api/classes/${opened.code}/survey`, { keys: [key] })
  const before = (choices: readonly number[]) => ({ time: 'before', choices })
  await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
  await Promise.all([...students, ann].map(page => expectOk(send(page, 'survey', before(CORRECT_OPTIONS)))))
  expect(await send(instructor, 'survey', before(CORRECT_OPTIONS))).toEqual({
    ok: false,
    reason: textOf({ code: 'only-students-answer' }),
  })
  expect(instructor.all('sittings').map(item => item.before?.counts)).toEqual(Array(6).fill(null))
  expect(JSON.parse((await fetchSurvey(opened.secret)).text)).toEqual({
    before: { open: true, responseCount: 5, counts: null },
    after: null,
  })

  const [instructorAgain, annAgain] = await restart(opened, ann)
  expect((await annAgain.first('survey')).survey).toEqual({ stage: 'open', time: 'before', hasAnswered: true })
  await expectOk(send(annAgain, 'survey', before(CORRECT_OPTIONS.map(() => 0))))
  await expectOk(instructorAgain.command({ kind: 'survey', time: 'before', open: false }))
  expect(instructorAgain.all('sittings').at(-1)?.before?.counts?.[0]).toEqual([0, 0, 5, 0, 0])
  expect((await fetchSurvey(token)).status).toBe(403)

  await expectOk(instructorAgain.command({ kind: 'survey', time: 'after', open: true }))
  await expectOk(send(annAgain, 'survey', { time: 'after', choices: CORRECT_OPTIONS }))
  expect(framesToText([ann, annAgain].flatMap(page => framesOf(page.room.sessionId)))).not.toMatch(/right|sums|counts/)
  await expectOk(instructorAgain.command({ kind: 'survey', time: 'after', open: false }))
  await annAgain.first('survey', ({ survey }) => survey?.stage === 'solved')

  // Search every version of the record: receipts are stored, but not the token that derives them.
  const disk = JSON.stringify(writes.mock.calls)
  const receipts = [...disk.matchAll(/"receipts":\[([^\]]+)\]/g)].map(([, list]) => list).join()
  expect(receipts).not.toBe('')
  expect(receipts).not.toContain((await ann.first('welcome')).student)
  expect(disk).not.toContain(token.slice(token.indexOf('.') + 1))
})
