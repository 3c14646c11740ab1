import { describe, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, startRound } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { becomeCandidate, joinFromStartPage, openClass } from './steps.ts'
import { openReplay, waitForCanvas } from '../student/steps.ts'

describe.skipIf(isMissing('headless'))('a student', () => {
  const clock = new TestClock()
  const app = setUpApp('student', () => ({ clock }))

  test('joins, starts an election on the board, and opens the replay from the debrief', async () => {
    const { code, instructor } = await openClass(app)
    const page = await joinFromStartPage(await app.laptop(), app.served.url, code, 'Ana')
    await startRound(instructor, 3, false, { level: 'L2' })
    await waitForCanvas(page)
    await becomeCandidate(page, clock)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advanceUntil('the end', () => instructor.all('recordings')[0])
    const replay = await openReplay(page)
    await replay.locator('.replay-name[data-digest-ok="true"]').waitFor()
  })
})
