import type { Page } from 'playwright-core'
import { describe, test } from 'vitest'
import { SHORTCUT_GUARD_MS } from '#client/model/student/selection.ts'
import { needs } from '../../../needs.ts'
import { done, joinAt, openAt, until } from '../../../server/harness/classroom.ts'
import { site } from '../../browser.ts'

describe.skipIf(needs('chromium'))('replicated-log in a class', () => {
  const at = site('replicated-log', () => ({ newSeed: () => 1 }))

  test("commits the elected student's entry only after the other has replicated it", async () => {
    const { code, secret } = await openAt(at.served.url)
    const instructor = await joinAt(at.served.url, code, { role: 'host', secret })
    const command = (given: Parameters<typeof instructor.command>[0]) => done(instructor.command(given))
    const leader = await at.visit(`/play?code=${code}#name=Ada`)
    await until('Ada', () => instructor.lobby.here === 1)
    const follower = await at.visit(`/play?code=${code}#name=Bo`)
    await until('Bo', () => instructor.lobby.here === 2)
    await command({ kind: 'set-up', scenario: 'replicated-log', level: 'L2', clusterSize: 3, minutes: 20 })
    await command({ kind: 'stand-in', afterS: 0 })
    await command({ kind: 'brief' })
    await command({ kind: 'start', chaos: false })
    await command({ kind: 'pause' })
    // Isolate the bot, so that only the two students act.
    await command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['C'] }, durationMs: null })
    for (const page of [leader, follower]) await page.locator('.dock').waitFor()

    /** Runs fast until the page shows `pattern`, then slows down and presses `key`. */
    async function pressAt(page: Page, shown: RegExp, key: string): Promise<void> {
      await command({ kind: 'speed', speed: 4 })
      await page.getByText(shown).first().waitFor()
      await command({ kind: 'speed', speed: 0.25 })
      await page.waitForTimeout(SHORTCUT_GUARD_MS)
      await page.keyboard.press(key)
    }
    await command({ kind: 'resume' })
    await leader.getByRole('button', { name: /Start an election/ }).click()
    await pressAt(follower, /Log of A: empty\. Yours: empty\./, '1')
    await pressAt(follower, /From the start of the log\./, '1')
    await command({ kind: 'speed', speed: 4 })
    await leader.getByRole('button', { name: /Commit up to 1.*on 2 of 3/ }).click()
    await leader.getByText(/^committed up to \d/).waitFor()
    await command({ kind: 'end' })
    await leader.getByText(/You committed entry 1 of term 1\./).waitFor()
    await follower.getByText('You voted for A (empty).').waitFor()
  })
})
