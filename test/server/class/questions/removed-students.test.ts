import { expect, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { hashSecret, newSecret } from '#server/infra/secrets.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { createTestSession, FakePage } from '../../harness/session.ts'

async function createClass(studentCount: number) {
  const session = await createTestSession()
  const instructor = await FakePage.instructor(session)
  const students: FakePage[] = []
  for (let n = 0; n < studentCount; n++) students.push(await FakePage.student(session, `Student ${n}`))
  return { session, instructor, students }
}

function answerSurvey(session: ClassSession, page: FakePage, option: number): Promise<void> {
  const body = { seq: 1, time: 'before', choices: CORRECT_OPTIONS.map(() => option) } as const
  return session.receive({ role: 'student', id: page.id }, page, { type: 'survey', body })
}

test("subtracts a removed student's survey answers, until the totals are shown", async () => {
  const { session, instructor, students } = await createClass(7)
  const summary = () => instructor.received.sittings?.at(-1)?.before
  await instructor.command({ kind: 'survey', time: 'before', open: true })
  for (const [index, page] of students.entries()) await answerSurvey(session, page, index === 0 ? 1 : 0)
  await instructor.command({ kind: 'remove', student: students[0]!.id })
  expect(summary()?.responseCount).toBe(6)
  await answerSurvey(session, students[0]!, 1)
  await instructor.command({ kind: 'survey', time: 'before', open: false })
  expect(summary()?.counts?.[0]).toEqual([6, 0, 0, 0, 0])
  await instructor.command({ kind: 'remove', student: students[1]!.id })
  expect(session.record.survey?.before?.sums[0]).toEqual([6, 0, 0, 0, 0])
})

test('gives a student with a new token no second survey answer, except after a discard', async () => {
  const { session, instructor, students } = await createClass(1)
  const page = students[0]!
  await instructor.command({ kind: 'survey', time: 'before', open: true })
  await answerSurvey(session, page, 0)
  const token = `${page.id}.${newSecret()}`
  await session.recordStore.change(record =>
    acceptChange({ ...record, students: record.students.map(entry => ({ ...entry, tokenHash: hashSecret(token) })) }),
  )
  await session.join({ role: 'student', name: '', token }, page)
  await answerSurvey(session, page, 1)
  expect(session.record.survey?.before?.sums[0]).toEqual([1, 0, 0, 0, 0])
  expect(page.received.survey?.at(-1)?.survey).toMatchObject({ hasAnswered: true })
  await instructor.command({ kind: 'discard-survey', time: 'before' })
  await instructor.command({ kind: 'survey', time: 'before', open: true })
  await answerSurvey(session, page, 1)
  expect(session.record.survey?.before?.sums[0]).toEqual([0, 1, 0, 0, 0])
})

test("drops a removed student's answers from both votes on a question", async () => {
  const { session, instructor, students } = await createClass(2)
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
  await instructor.command({ kind: 'remove', student: students[0]!.id })
  await allVote(2)
  const tally = [{ count: 0 }, { count: 1 }]
  expect(session.questions.viewFor({ role: 'instructor' })).toMatchObject({ tally, firstVote: { tally } })
  await session.dispose()
})
