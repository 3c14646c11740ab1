import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, openClassAt, until } from '../../server/harness/classroom.ts'
import { expectLayoutFits, PHONE_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import {
  advanceToOption,
  chooseMenuItem,
  chooseOption,
  leaveBriefing,
  skipCoach,
  startSoloRound,
  waitForBoard,
  waitForDebrief,
} from '../student/steps.ts'
import { showAdvanced } from '../instructor/steps.ts'
import { missions } from '#shared/missions/index.ts'
import { STAGES } from '#shared/sim/model/types.ts'

describe.skipIf(isMissing('chromium'))('a start position in a class', () => {
  const app = setUpApp('position', () => ({ newSeed: () => 1 }))

  test('explains Figure 8 in both debriefs after A commits by counting replicas', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'replicated-log', level: 'L2', clusterSize: 3 }))
    const [instructorView, ada] = await Promise.all([
      app.visit(`/instructor#${code}.${secret}`),
      app.visit(`/play?code=${code}#name=Ada`),
    ])
    await showAdvanced(instructorView)
    await instructorView.getByLabel('Start from').selectOption('figure-8')
    await until('Ada, and five nodes', () => instructor.lobby.here === 1 && instructor.lobby.clusterSize === 5)
    await expectOk(instructor.command({ kind: 'brief' }))
    await skipCoach(ada)
    await ada.getByRole('heading', { name: /Figure 8/ }).waitFor()
    // Run slowly, so that E is still down when the round ends, however slow the page is.
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))

    await advanceToOption(ada, 'commit 2')
    await chooseOption(ada, 'commit 2')
    await waitForBoard(ada, 'commit index is 2')
    await expectOk(instructor.command({ kind: 'end' }))
    await waitForDebrief(ada)
    await ada.getByRole('button', { name: 'Continue' }).click()
    for (const page of [ada, instructorView]) {
      await page.getByRole('heading', { name: /Is it committed\?/ }).waitFor()
      await page.locator('.closing-round', { hasText: /committed too early.*A committed it at 0:/ }).waitFor()
    }
    await expectLayoutFits(ada, [SHORT_VIEWPORT])
  })
})

describe.skipIf(isMissing('chromium'))('start positions in solo practice', () => {
  const app = setUpApp('position-offer')

  test('the debrief offers those that no stage uses after the challenge, each with its briefing', async () => {
    const { setup, stages } = missions['byzantine']!
    const unused = Object.entries(setup.positions!).filter(([id]) =>
      STAGES.every(stage => stages[stage].position !== id),
    )
    const page = await app.visit('/solo?mission=byzantine&stage=challenge')
    await startSoloRound(page)
    for (const [id, { title }] of unused.slice(0, 2)) {
      await chooseMenuItem(page, 'End the round')
      const offer = page.getByRole('button', { name: `Now try: ${title}` })
      const next = page.getByRole('button', { name: 'Continue' })
      await waitForDebrief(page)
      while (!(await offer.isVisible())) await next.click()
      await expectLayoutFits(page, [PHONE_VIEWPORT, SHORT_VIEWPORT])
      await offer.click()
      await page.locator('.solo-briefing-mission', { hasText: title }).waitFor()
      expect(page.url()).toContain(`position=${id}`)
      await leaveBriefing(page)
    }
  })
})
