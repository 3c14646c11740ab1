import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { createTestClass, expectOk, joinAt, openClassAt, startRound, textOf, until } from '../../harness/classroom.ts'
import type { TestPage } from '../../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames } from '../../harness/frames.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { startHeldServer } from '../../harness/held-server.ts'
import type { HeldServer } from '../../harness/held-server.ts'

beforeAll(startRecordingFrames)
afterAll(stopRecordingFrames)

const answer = async (
  page: TestPage,
  seq: number,
  question: number,
  option: number,
  confidence: number | null = 75,
) => {
  page.room.send('answer', { seq, question, option, confidence })
  return page.answer(seq)
}
const lastQuestion = (page: TestPage) => page.all('question').at(-1)?.question

describe('class questions', () => {
  let server: HeldServer
  beforeEach(async () => {
    server = await startHeldServer()
  })

  test('counts an answer without a confidence, and leaves it out of the mean', async () => {
    const { instructor, students } = await createTestClass(server.url, 3)
    const [ann, bob, cyd] = students as [TestPage, TestPage, TestPage]
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }))
    await expectOk(answer(ann, 1, 1, 0, 95))
    await expectOk(answer(bob, 1, 1, 0, null))
    await expectOk(answer(cyd, 1, 1, 1, null))
    await until('all answers in the tally', () => lastQuestion(instructor)?.answerCount === 3)
    expect(lastQuestion(instructor)?.tally).toEqual([
      { count: 2, confidence: 95 },
      { count: 1, confidence: null },
    ])
  })

  test('pauses the round, counts each answer once and hides the tally until the vote closes', async () => {
    const { instructor, students } = await createTestClass(server.url, 3)
    const [ann, bob, cyd] = students as [TestPage, TestPage, TestPage]
    await startRound(instructor, 3)
    expect(await instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'A'] })).toMatchObject({
      ok: false,
    })
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'nobody'] }))
    expect(instructor.lobby.paused).toBe(true)
    await until('the question everywhere', () => students.every(page => lastQuestion(page)?.open === true))
    expect(await instructor.command({ kind: 'ask', text: 'Another?', options: ['x', 'y'] })).toMatchObject({
      ok: false,
      reason: textOf({ code: 'question-already-open' }),
    })
    const before = framesOf(cyd.room.sessionId).length
    expect(await answer(ann, 1, 1, 0, 95)).toEqual({ ok: true })
    expect(await answer(ann, 2, 1, 1, 50)).toEqual({ ok: true })
    expect(await answer(ann, 2, 1, 2, 50)).toEqual({ ok: true })
    expect(await answer(bob, 1, 1, 1, 70)).toEqual({ ok: true })
    expect(await answer(bob, 2, 1, 7)).toMatchObject({ ok: false })
    expect(await answer(bob, 3, 9, 1)).toEqual({ ok: false, reason: textOf({ code: 'question-closed' }) })
    await until("the tally on the host's page", () => lastQuestion(instructor)?.answerCount === 2)
    expect(lastQuestion(instructor)).toMatchObject({
      participantCount: 3,
      tally: [
        { count: 0, confidence: null },
        { count: 2, confidence: 60 },
        { count: 0, confidence: null },
      ],
    })
    expect(lastQuestion(ann)).toMatchObject({ ownAnswer: { option: 1, confidence: 50 }, tally: null, answerCount: 1 })
    // An uninvolved student receives no frames.
    expect(framesOf(cyd.room.sessionId)).toHaveLength(before)
    await expectOk(instructor.command({ kind: 'close-question' }))
    await until('the tally everywhere', () => students.every(page => lastQuestion(page)?.tally?.[1]?.count === 2))
    expect(await answer(cyd, 1, 1, 0)).toEqual({ ok: false, reason: textOf({ code: 'question-closed' }) })
    await expectOk(instructor.command({ kind: 'resume' }))
    await server.clock.advanceUntil(
      'the question to be gone',
      () => students.every(page => lastQuestion(page) === null) && lastQuestion(instructor) === null,
    )
    expect(instructor.lobby.paused).toBe(false)
  })

  test('stores each answer in the recording', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'ask', text: 'What will B answer?', options: ['blue', 'nothing'] }))
    await until('the question', () => lastQuestion(students[0]!)?.open === true)
    const { n } = lastQuestion(students[0]!)!
    await expectOk(answer(students[0]!, 1, n, 1, 95))
    await server.apply(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    const { text } = await httpRequest(server.url, `/api/recordings/${recordings[0]!.id}`, { keys: [opened.secret] })
    const inputs = text.split('\n').filter(line => line.includes('"prediction"'))
    expect(inputs).toHaveLength(1)
    expect(JSON.parse(inputs[0]!)).toMatchObject([
      expect.any(String),
      { input: { kind: 'prediction', seat: 0, question: 'What will B answer?', answer: 'nothing', confidence: 95 } },
    ])
    expect(lastQuestion(students[0]!)).toBeNull()
  })

  test('accepts answers after a round, with or without a seat, until the next briefing', async () => {
    const { instructor, students, opened } = await createTestClass(server.url, 2)
    const [ann, bob] = students as [TestPage, TestPage]
    await startRound(instructor, 3)
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] }))
    await until('the question everywhere', () => students.every(page => lastQuestion(page)?.open === true))
    const { n } = lastQuestion(ann)!
    await expectOk(answer(ann, 1, n, 0, 95))
    await expectOk(answer(ann, 2, n, 1, 50))
    expect(lastQuestion(ann)).toMatchObject({ ownAnswer: { option: 1, confidence: 50 }, tally: null })
    expect(lastQuestion(bob)).toMatchObject({ ownAnswer: null, tally: null })
    await until("the tally on the host's page", () => lastQuestion(instructor)?.answerCount === 1)
    expect(lastQuestion(instructor)).toMatchObject({
      participantCount: 2,
      tally: [{ count: 0 }, { count: 1, confidence: 50 }],
    })
    await joinAt(server.url, opened.code, { role: 'student', name: 'Cyd' })
    await until('one more to be waited for', () => lastQuestion(instructor)?.participantCount === 3)
    await expectOk(instructor.command({ kind: 'close-question' }))
    await until('the tally everywhere', () => students.every(page => lastQuestion(page)?.tally?.[1]?.count === 1))
    await expectOk(instructor.command({ kind: 'brief' }))
    await until('the question to be gone', () => [instructor, ...students].every(page => lastQuestion(page) === null))
  })
})

describe('class questions after a crash', () => {
  test('restores the question and its answers, which can still be changed', async () => {
    const server = await startHeldServer()
    const opened = await openClassAt(server.url)
    const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    const student = await joinAt(server.url, opened.code, { role: 'student', name: 'Ann' })
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }))
    await until('the question', () => lastQuestion(student)?.open === true)
    await expectOk(answer(student, 1, 1, 0, 50))
    await server.crashAndRestart()

    const host2 = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    const { token } = await student.first('welcome')
    const rejoined = await joinAt(server.url, opened.code, { role: 'student', name: '', token })
    expect((await rejoined.first('question')).question).toMatchObject({
      open: true,
      ownAnswer: { option: 0, confidence: 50 },
    })
    expect((await host2.first('question')).question).toMatchObject({
      answerCount: 1,
      tally: [{ count: 1 }, { count: 0 }],
    })
    await expectOk(answer(rejoined, 2, 1, 1, 95))
    await until('the changed tally', () => lastQuestion(host2)?.tally?.[1]?.count === 1)
    expect(lastQuestion(host2)?.answerCount).toBe(1)
  })

  test('restores a question and its answers from the debrief', async () => {
    const server = await startHeldServer()
    const opened = await openClassAt(server.url)
    const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    const student = await joinAt(server.url, opened.code, { role: 'student', name: 'Ann' })
    await startRound(instructor, 3)
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'ask', text: 'Who led?', options: ['A', 'B'] }))
    await until('the question', () => lastQuestion(student)?.open === true)
    await expectOk(answer(student, 1, lastQuestion(student)!.n, 1, 75))
    await server.crashAndRestart()

    const host2 = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    expect((await host2.first('question')).question).toMatchObject({
      open: true,
      answerCount: 1,
      tally: [{ count: 0 }, { count: 1, confidence: 75 }],
    })
  })
})
