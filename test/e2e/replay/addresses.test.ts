// The address of a round that no server has: in another tab, after a restart, in another browser and in the history.

import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording, recordingChecksum } from '#shared/recording/format.ts'
import { texts as replayTexts } from '#text/replay'
import { texts } from '#text/replay-address'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { recordTestRound } from '../../shared/missions/test-rounds.ts'
import { expectLayoutFits, launchWithProfile, PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { newIsolatedPage } from '../resilience/isolated-page.ts'
import { openWebKit } from '../resilience/webkit.ts'
import { chooseMenuItem, leaveBriefing, openReplay } from '../student/steps.ts'
import { chooseFromMenu } from './steps.ts'

const MOMENT = '#t=7000&node=B'

const digestOn = (page: Page): Promise<string | null> => page.locator('.replay-name').getAttribute('data-digest')

/** Returns the round, the moment and the reader that a page shows. */
async function viewOn(page: Page) {
  const [digest, headline] = [await digestOn(page), await page.locator('.replay-headline h2').textContent()]
  const isOwn = await page.getByText(replayTexts.panes.saw({ node: '', isOwn: true })).count()
  return { digest, headline, isOwn: isOwn > 0, url: page.url() }
}

/** Drops a file on the page. It is a script's text, so that WebKit's driver can run it too. */
const dropScript = (text: string): string => `{
  const dataTransfer = new DataTransfer()
  dataTransfer.items.add(new File([${JSON.stringify(text)}], 'round.jsonl'))
  dispatchEvent(new DragEvent('drop', { dataTransfer }))
}`

describe.skipIf(isMissing('chromium'))('the address of a local recording', () => {
  const app = setUpApp('replay-addresses')
  let first: string
  let second: string
  beforeAll(() => {
    const record = (seed: number): string =>
      encodeRecording(
        recordTestRound(missions['election']!, { seed, nodes: 3, durationMs: 30_000, rules: 'good', chaos: 'none' }),
      )
    first = record(1)
    second = record(2)
  })

  /** Plays a solo round, and returns its replay, on the screen of the student's node. */
  async function playAndReplay(page: Page): Promise<Page> {
    await page.goto(`${app.served.url}/solo?mission=heartbeat&seed=7`)
    await leaveBriefing(page)
    await chooseMenuItem(page, 'End the round')
    const replay = await openReplay(page)
    await replay.evaluate(() => (location.hash = `t=0&node=${new URLSearchParams(location.search).get('own')}`))
    await expect.poll(() => viewOn(replay)).toMatchObject({ isOwn: true })
    return replay
  }

  /** Drops a recording on the page, and returns its digest once it is shown. */
  async function drop(page: Page, text: string): Promise<string | null> {
    await page.locator('input[type="file"], .replay-name').first().waitFor({ state: 'attached' })
    await page.evaluate(dropScript(text))
    await page.waitForURL(url => url.searchParams.get('recording') === recordingChecksum(text))
    return digestOn(page)
  }

  test('opens a solo round as its player in a new tab, and after a restart of the browser', async () => {
    const profile = temporaryFolder('profile')
    const before = await launchWithProfile(profile)
    const view = await viewOn(await playAndReplay(await before.newPage()))
    const tab = await before.newPage()
    await tab.goto(view.url)
    expect(await viewOn(tab)).toEqual(view)
    await before.close()
    const restarted = await (await launchWithProfile(profile)).newPage()
    await restarted.goto(view.url)
    expect(await viewOn(restarted)).toEqual(view)
  })

  test('asks another browser for the file that Share saves, and then shows the same', async () => {
    const replay = await playAndReplay(await app.laptop())
    const view = await viewOn(replay)
    await chooseFromMenu(replay, replayTexts.tools.share)
    await replay.getByText(texts.share.stored).waitFor()
    const saving = replay.waitForEvent('download')
    await replay.getByRole('button', { name: replayTexts.links.download }).click()
    const elsewhere = await app.laptop()
    await elsewhere.goto(await replay.getByLabel(texts.share.label).inputValue())
    await elsewhere.getByRole('alert').getByText(texts.missing).waitFor()
    await elsewhere.locator('input[type="file"]').setInputFiles(await (await saving).path())
    expect(await viewOn(elsewhere)).toEqual(view)
  })

  test('refuses the file of another round, in words that fit a phone in Spanish', async () => {
    const page = await app.visit(`/replay?recording=${recordingChecksum(first)}&lang=es${MOMENT}`)
    await page.getByRole('alert').first().waitFor()
    await page.evaluate(dropScript(second))
    await page.locator('.replay-failure button').waitFor()
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
  })

  test('follows another file through a reload, Back and Forward', async () => {
    const page = await app.visit(`/replay${MOMENT}`)
    const firstDigest = await drop(page, first)
    const firstView = await viewOn(page)
    const secondDigest = await drop(page, second)
    expect(secondDigest).not.toBe(firstDigest)
    await page.goBack()
    await expect.poll(() => viewOn(page)).toEqual(firstView)
    await page.goForward()
    await expect.poll(() => digestOn(page)).toBe(secondDigest)
    await page.reload()
    expect(await digestOn(page)).toBe(secondDigest)
    await page.goBack()
    await expect.poll(() => viewOn(page)).toEqual(firstView)
  })

  test('survives a reload if local storage is full, and Share says that it needs the file', async () => {
    const page = await newIsolatedPage(app.browser, () => {
      const { setItem } = Storage.prototype
      Storage.prototype.setItem = function (key, value) {
        if (this === localStorage) throw new DOMException('full', 'QuotaExceededError')
        setItem.call(this, key, value)
      }
    })
    await page.goto(`${app.served.url}/replay`)
    const digest = await drop(page, first)
    await page.reload()
    expect(await digestOn(page)).toBe(digest)
    await chooseFromMenu(page, replayTexts.tools.share)
    await page.getByText(texts.share.refused).waitFor()
  })

  test.skipIf(isMissing('webkit'))('opens again, and follows Back, in WebKit', async () => {
    const browser = await openWebKit()
    closeLater(() => browser.close())
    const shownDigest = () => browser.evaluate(`return document.querySelector('.replay-name')?.dataset.digest ?? ''`)
    const address = `${app.served.url}/replay?recording=${recordingChecksum(first)}${MOMENT}`
    await browser.goto(address)
    await expect.poll(() => browser.read('.replay-failure')).toContain(texts.missing)
    await browser.evaluate(dropScript(first))
    await expect.poll(shownDigest).not.toBe('')
    const digest = await shownDigest()
    await browser.goto(`${app.served.url}/replay`)
    // `goto` does not wait for its page, and the old one has the same digest.
    await expect.poll(() => browser.read('.replay-card')).toContain(replayTexts.open.title)
    await browser.goto(address)
    await expect.poll(shownDigest).toBe(digest)
    await browser.evaluate(dropScript(second))
    await expect.poll(shownDigest).not.toBeOneOf(['', digest])
    await browser.evaluate('history.back()')
    await expect.poll(shownDigest).toBe(digest)
    expect(await browser.read('.replay-headline time')).toBe('0:07')
  })
})
