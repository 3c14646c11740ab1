import { TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { inBatches } from '../../../in-batches.ts'
import { expectOk, joinAt } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { storeRosterIn } from '../../../server/harness/stored-roster.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** The entries that are free on the roster. */
const FREE_ENTRIES = { test: 60, measured: TYPED_NAMES_MAX }
const EXCESS_NAMES = 16

function answerSurvey(page: TestPage): Promise<void> {
  page.room.send('survey', { seq: 1, time: 'before', choices: CORRECT_OPTIONS })
  return expectOk(page.answer(1))
}

export const ballotStuffing: Attack = {
  description: 'one laptop answers the survey under one new name after another',
  isHeavy: true,
  async run({ target: { url, folder }, loadSize }) {
    const freeCount = loadSize(FREE_ENTRIES)
    const nameCount = freeCount + EXCESS_NAMES
    const { code, secret } = await storeRosterIn(folder, TYPED_NAMES_MAX - freeCount)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const student = await joinAt(url, code, { role: 'student', name: 'Ada' })
    const responseCount = (): number => instructor.all('sittings').at(-1)?.before?.responseCount ?? 0
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
    await inBatches(nameCount, async n => {
      const page = await joinAt(url, code, { role: 'student', name: `Fake ${n}` })
      await answerSurvey(page)
      await page.leave()
    })
    await answerSurvey(student)
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: false }))
    const counted = responseCount()
    assertBlocked(counted === freeCount, `${counted} answers count, from ${freeCount} names on the roster`)
    await expectOk(instructor.command({ kind: 'discard-survey', time: 'before' }))
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
    assertBlocked(responseCount() === 0, 'the discarded answers still count')
    return `${counted} of ${nameCount + 1} answers counted, one for each name on the roster; the instructor started again`
  },
}
