import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import {
  fetchRecordingInfo,
  httpRequest,
  namesIn,
  playedClass,
  createShareLink,
} from '../../server/harness/played-class.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { isMissing } from '../../needs.ts'
import { chooseFromMenu, explore } from '../replay/steps.ts'

describe.skipIf(isMissing('headless'))('a shared round', () => {
  const store = memoryStore()
  let aheadMs = 0
  const app = setUpApp('share', () => ({ store, wallMs: () => Date.now() + aheadMs }))

  test('opens by its link until the link expires', async () => {
    const played = await playedClass(app.served.url, 1)
    const link = (
      await createShareLink(app.served.url, played.recordings[0]!, played.opened.secret, { names: false, days: 1 })
    ).body
    const page = await app.visit(`/replay/${link.id}`)
    await page.locator('.replay-name[data-digest-ok="true"]').waitFor()
    aheadMs = 2 * 86_400_000
    await page.reload()
    await page.getByRole('alert').getByText('This link has expired. Ask your instructor for a new one.').waitFor()
    expect(await page.getByRole('button', { name: 'Try again' }).count()).toBe(0)
    aheadMs = 0
  })

  test('opens from a gzip file, unless that unpacks to more than the limit', { tags: 'slow' }, async () => {
    const played = await playedClass(app.served.url, 1)
    const { text } = await httpRequest(app.served.url, `/api/recordings/${played.recordings[0]}`)
    const file = join(app.folder, 'round.jsonl.gz')
    const bomb = join(app.folder, 'bomb.jsonl.gz')
    writeFileSync(file, gzipSync(text))
    writeFileSync(bomb, gzipSync(Buffer.alloc(RECORDING_CHARS_MAX * 4)))
    const page = await app.visit('/replay/')
    await page.getByLabel('Choose a recording').setInputFiles(bomb)
    await page
      .getByRole('alert')
      .getByText(`This file exceeds ${RECORDING_CHARS_MAX / 1_000_000} MB when decompressed.`)
      .waitFor()
    await page.getByLabel('Choose a recording').setInputFiles(file)
    await page.locator('.replay-name[data-digest-ok="true"]').waitFor()
  })

  test('keeps its bookmarks when the file is opened in another browser', { tags: 'slow' }, async () => {
    const played = await playedClass(app.served.url, 1)
    const page = await app.visit(`/replay/${played.recordings[0]}`)
    await page.locator('.replay-name[data-digest-ok="true"]').waitFor()
    await explore(page)
    await page.keyboard.press('Home')
    await page.keyboard.press('m')
    await page.getByRole('button', { name: 'Bookmarks and questions' }).press('Enter')
    await page.getByLabel('Note for 00:00.0').fill('Look here')
    await page.keyboard.press('Escape')
    for (const [open, save, file] of [
      ['Share', 'Download as one file (gzip)', 'marked.gz'],
      ['Export', 'The recording', 'marked.jsonl'],
    ] as const) {
      await chooseFromMenu(page, open)
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: save }).click(),
      ])
      await page.keyboard.press('Escape')
      await download.saveAs(join(app.folder, file))
      const elsewhere = await app.visit('/replay/')
      await elsewhere.getByLabel('Choose a recording').setInputFiles(join(app.folder, file))
      await elsewhere.locator('.replay-name[data-digest-ok="true"]').waitFor()
      await explore(elsewhere)
      await elsewhere.getByRole('img', { name: 'Bookmark at 00:00.0: Look here' }).waitFor()
    }
  })

  test('gets a link with names, which the instructor can revoke', async () => {
    const played = await playedClass(app.served.url, 1)
    const [id] = played.recordings as [string]
    const page = await app.visit('/lab')
    await page.evaluate(
      storedClasses => {
        localStorage.setItem('netsplit-host-classes', storedClasses)
      },
      JSON.stringify([{ code: played.opened.code, secret: played.opened.secret, title: 'A class' }]),
    )
    await page.goto(`${app.served.url}/replay/${id}`)
    await chooseFromMenu(page, 'Share')
    const sheet = page.getByRole('dialog', { name: 'Share this round' })
    await sheet.getByRole('radio', { name: 'With names' }).click()
    await sheet.getByRole('radio', { name: '30 days' }).click()
    await sheet.getByRole('button', { name: 'Make link' }).click()
    await sheet.getByText('The link is made.').waitFor()
    const url = await sheet.getByRole('textbox').inputValue()
    expect(url).toMatch(/\/replay\/[\w-]{24}$/)
    expect(url).not.toContain(id)
    const shareId = url.split('/').at(-1)!
    expect(namesIn(await fetchRecordingInfo(app.served.url, shareId))).toEqual(['Student 1', null, null])
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT, { width: 1024, height: 600 }]) {
      await page.setViewportSize(size)
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
    }
    expect(await findAxeViolations(page)).toEqual([])
    const saved = page.waitForEvent('download')
    await sheet.getByRole('button', { name: 'Download as one file (gzip)' }).click()
    const download = await saved
    const path = join(app.folder, 'saved.gz')
    await download.saveAs(path)
    expect(download.suggestedFilename()).toMatch(/^[a-z-]+-\d{4}-\d\d-\d\d-round-1-heron\.jsonl\.gz$/)
    expect(gunzipSync(readFileSync(path)).toString('utf8')).toBe(
      (await httpRequest(app.served.url, `/api/recordings/${id}`)).text,
    )
    await sheet.getByRole('button', { name: /^Revoke: With names, until / }).click()
    await sheet.getByText('The link is revoked.').waitFor()
    expect(await page.evaluate(() => document.activeElement?.textContent)).toContain('The link is revoked.')
    expect((await fetchRecordingInfo(app.served.url, shareId)).status).toBe(404)
    expect(await sheet.getByRole('textbox').count()).toBe(0)
  })
})
