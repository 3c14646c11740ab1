import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { createTestClass, expectOk, joinAt } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const NAMES = TYPED_NAMES_MAX + 16

function answerSurvey(page: TestPage): Promise<void> {
  page.room.send('survey', { seq: 1, time: 'before', choices: CORRECT_OPTIONS })
  return expectOk(page.answer(1))
}

export const ballotStuffing: Attack = {
  description: 'one laptop answers the survey under one new name after another',
  isHeavy: true,
  async run({ startServer }) {
    const { url } = await startServer()
    const { opened, instructor, students } = await createTestClass(url, 1)
    const responseCount = (): number => instructor.all('sittings').at(-1)?.before?.responseCount ?? 0
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
    let nextName = 0
    const stuff = async (): Promise<void> => {
      while (nextName < NAMES) {
        const page = await joinAt(url, opened.code, { role: 'student', name: `Fake ${nextName++}` })
        await answerSurvey(page)
        await page.leave()
      }
    }
    // Concurrent joins share their writes of the roster.
    await Promise.all(Array.from({ length: 16 }, stuff))
    await Promise.all(students.map(answerSurvey))
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: false }))
    const counted = responseCount()
    assertBlocked(counted === TYPED_NAMES_MAX, `${counted} answers count, from a roster of ${TYPED_NAMES_MAX}`)
    await expectOk(instructor.command({ kind: 'discard-survey', time: 'before' }))
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
    assertBlocked(responseCount() === 0, 'the discarded answers still count')
    return `${counted} of ${NAMES + 1} answers counted, one for each name on the roster; the instructor started again`
  },
}
