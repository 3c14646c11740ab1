import { describe, expect, test } from 'vitest'
import { SHORTCUT_GUARD_MS } from '#client/model/student/selection.ts'
import { needs } from '../../needs.ts'
import { done, joinAt, openAt, until } from '../../server/harness/classroom.ts'
import { fitsAt, low, site } from '../browser.ts'

describe.skipIf(needs('chromium'))('a start position in a class', () => {
  const at = site('position', () => ({ newSeed: () => 1 }))

  test('explains Figure 8 in both debriefs after A commits by counting replicas', async () => {
    const { code, secret } = await openAt(at.served.url)
    const instructor = await joinAt(at.served.url, code, { role: 'host', secret })
    await done(instructor.command({ kind: 'set-up', scenario: 'replicated-log', level: 'L2', clusterSize: 3 }))
    const [instructorView, ada] = await Promise.all([
      at.visit(`/host#${code}.${secret}`),
      at.visit(`/play?code=${code}#name=Ada`),
    ])
    await instructorView.getByLabel('Start from').selectOption('figure-8')
    await until('Ada, and five nodes', () => instructor.lobby.here === 1 && instructor.lobby.clusterSize === 5)
    await done(instructor.command({ kind: 'brief' }))
    await ada.getByRole('heading', { name: /Figure 8/ }).waitFor()
    // Run slowly, so that E is still down when the round ends, however slow the page is.
    await done(instructor.command({ kind: 'start', chaos: true }))
    await done(instructor.command({ kind: 'speed', speed: 0.25 }))

    const commit = ada.getByRole('button', { name: /Commit up to 2/ })
    await commit.waitFor()
    const isCommitted = async (): Promise<boolean> => {
      if ((await commit.count()) > 0) await ada.keyboard.press('6')
      return (await commit.count()) === 0
    }
    await expect.poll(isCommitted, { timeout: 30_000, interval: SHORTCUT_GUARD_MS }).toBe(true)
    await done(instructor.command({ kind: 'end' }))
    for (const page of [ada, instructorView]) {
      await page.getByRole('heading', { name: /Is it committed\?/ }).waitFor()
      await page.locator('.closing-round', { hasText: /committed too early.*A committed it at 0:/ }).waitFor()
    }
    await ada.locator('.reveal:not(.is-lifting)').waitFor()
    await fitsAt(ada, [low])
  })
})
