import { expect, test } from 'vitest'
import { createTestSession, FakeConnection, removeStudent } from '../../harness/session.ts'

test("drops a removed student's answers from both votes on a question", async () => {
  const session = await createTestSession()
  const instructor = await FakeConnection.instructor(session)
  const students = [await FakeConnection.student(session, 'Ana'), await FakeConnection.student(session, 'Ben')]
  const allVote = async (question: number): Promise<void> => {
    for (const [option, page] of students.entries()) {
      const body = { seq: question, question, option, confidence: 75 }
      await session.receive({ role: 'student', id: page.id }, page, { type: 'answer', body })
    }
  }
  await instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] })
  await allVote(1)
  await instructor.command({ kind: 'vote-again' })
  await allVote(2)
  await removeStudent(session, students[0]!.id)
  await allVote(2)
  const tally = [{ count: 0 }, { count: 1 }]
  expect(session.questions.viewFor({ role: 'instructor' })).toMatchObject({ tally, firstVote: { tally } })
  await session.dispose()
})
