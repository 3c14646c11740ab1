import { describe, expect, test } from 'vitest'
import { conceptsLecture } from '#shared/lesson/plans/presets.ts'
import { missionTopics } from '#shared/lesson/topics.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'

describe('the built-in lessons', () => {
  const app = setUpApp('lesson-notes')

  test.each(['en', 'es'])('the notes of every lesson print on one page of A4 and of Letter: %s', async language => {
    const { code, secret } = await openClassAt(app.served.url)
    const control = await joinAt(app.served.url, code, { role: 'instructor', secret, device: 'control' })
    const page = await app.visit(`/instructor?lang=${language}#${code}.${secret}`)
    // The PDF takes the place of the print dialog.
    await page.evaluate(() => void (window.print = () => undefined))
    const titles = new Set<string | null>()
    async function expectOnePage(): Promise<void> {
      for (const format of ['A4', 'Letter']) {
        await page.locator('.lesson-links > button:last-of-type').click()
        const title = await page.locator('.lesson-notes h1').textContent()
        titles.add(title)
        const expected = titles.size === 1 && language === 'en' ? findPuzzle('stale-read')!.text.title : title
        expect(await page.locator('.lesson-notes').textContent()).toContain(expected)
        const pdf = (await page.pdf({ format })).toString('latin1')
        expect(pdf.match(/\/Type \/Page\b/g), `${title} on ${format}`).toHaveLength(1)
        await page.locator('.lesson-notes').waitFor({ state: 'detached' })
      }
    }

    await expectOnePage()
    await page.getByRole('radio').nth(1).check()
    for (const { id } of missionTopics) {
      await expectOk(control.command({ kind: 'set-up', missionId: id, level: 'L2', clusterSize: 5 }))
      await expect.poll(() => page.locator('.activity-panel select').inputValue()).toBe(id)
      await expectOnePage()
    }
    await expectOk(control.command({ kind: 'session', plan: conceptsLecture }))
    await page.locator('.activity-panel > h2').waitFor()
    await expectOnePage()
    expect(titles.size).toBe(missionTopics.length + 2)
  })
})
