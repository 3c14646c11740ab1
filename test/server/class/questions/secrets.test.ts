import { afterAll, beforeAll, expect, test } from 'vitest'
import { recordedQuestions } from '#client/model/replay/notes.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, joinAt, startRound, startTestServer, until } from '../../harness/classroom.ts'
import type { TestServer, TestPage } from '../../harness/classroom.ts'
import { stopRecordingFrames, framesOf, startRecordingFrames, framesToText } from '../../harness/frames.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { parseRecording } from '../../../helpers/recordings.ts'
import { memoryStore } from '../../store/memory.ts'

const store = { ...memoryStore(), async close() {} }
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
function vote(page: TestPage, question: number, option: number) {
  page.room.send('answer', { seq: ++seq, question, option, confidence: 75 })
  return expectOk(page.answer(seq))
}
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
