// What the replay page needs a browser for: layout, canvas, focus and real files. Its logic is in test/pages/replay.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'
import { isMissing } from '../../helpers/needs.ts'
import { replay } from '../../helpers/recordings.ts'
import { netsplit } from '../../server/cli/run.ts'
import { expectOk, factsOf } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { fetchRecordingInfo, httpRequest, namesIn, playedClass } from '../../server/harness/played-class.ts'
import { sampleRound } from '../../shared/review/story/samples.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, PHONE_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { visibleControls } from '../instructor/steps.ts'
import { clickOnStage } from '../stage-steps.ts'
import { playAnnotatedRound, QUESTION } from './annotated-round.ts'
import { chooseFromMenu, showAllMessages, openRecording } from './steps.ts'

const CONTROLS_MAX = { story: 12, allMessages: 25 }
const EXTREME_VIEWPORTS = [
  { width: 1920, height: 1080 },
  { width: 1024, height: 600 },
]

const click = (page: Page, name: string) => page.getByRole('button', { name }).click()

async function expectFewControls(page: Page, max: number): Promise<void> {
  const controls = await visibleControls(page)
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(max)
}

describe.skipIf(isMissing('chromium'))('the replay page in a browser', () => {
  const clock = new TestClock()
  const app = setUpApp('replay', () => ({ clock }))
  const open = async (recording: Recording, suffix = '') =>
    openRecording(await app.visit(`/replay${suffix}`), recording)
  let careless: Recording
  beforeAll(() => {
    careless = sampleRound(missions['quorum-store']!, 2, 'violation')
  })

  /** Plays a round with an action, a partition, a pause and a departure, and opens its replay as the instructor. */
  async function openClassRound() {
    const played = await playedClass(app.served.url, 2, async (instructor, students) => {
      await expectOk(students[0]!.act({ kind: 'start-election' }))
      await expectOk(
        instructor.command({
          kind: 'fault',
          cluster: 0,
          type: 'partition',
          params: { side: ['A'] },
          durationMs: 8_000,
        }),
      )
      for (const kind of ['pause', 'resume'] as const) await expectOk(instructor.command({ kind }))
      await students[1]!.leave()
      await clock.advanceUntil('the healing', () => factsOf(instructor, 0).some(({ kind }) => kind === 'fault-ended'))
      await expectOk(instructor.command({ kind: 'pause' }))
    })
    const page = await app.visit('/privacy')
    const saved = JSON.stringify([{ ...played.opened, title: 'A class' }])
    await page.evaluate(classes => localStorage.setItem('netsplit-host-classes', classes), saved)
    await page.goto(`${app.served.url}/replay/${played.recordings[0]}`)
    await chooseFromMenu(page, texts.tools.share)
    return { ...played, page, id: played.recordings[0]! }
  }

  test("reaches the server's digest, as `netsplit replay` does with the downloaded file", async () => {
    const { page, url, id, instructor } = await openClassRound()
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, texts.links.download)])
    const file = await download.path()
    expect(download.suggestedFilename()).toMatch(/^[a-z-]+-\d{4}-\d\d-\d\d-round-1-heron\.jsonl\.gz$/)
    expect(gunzipSync(readFileSync(file)).toString()).toBe((await httpRequest(url, `/api/recordings/${id}`)).text)
    const report = JSON.parse((await netsplit(['replay', file, '--json'])).out) as { digest: string; facts: number }
    expect(report).toMatchObject({ digestOk: true, facts: factsOf(instructor, 0).length })
    expect(await page.locator('.replay-name').getAttribute('title')).toContain(texts.same(report))
  })

  test('makes a link with names, and moves the focus to the confirmation when it is revoked', async () => {
    const { page, url, id } = await openClassRound()
    const { links } = texts
    for (const name of [links.withNames, links.days({ days: 30 })]) await page.getByRole('radio', { name }).click()
    await click(page, links.make)
    await page.getByText(links.created).waitFor()
    const shareId = /\/replay\/([\w-]{24})#incident=[\w-]+$/.exec(await page.getByRole('textbox').inputValue())![1]!
    expect(shareId).not.toBe(id)
    expect(namesIn(await fetchRecordingInfo(url, shareId))).toEqual(['Student 1', 'Student 2', null])
    await expectLayoutFits(page, EXTREME_VIEWPORTS, false)
    expect(await findAxeViolations(page)).toEqual([])
    await click(page, links.revokeThis({ link: links.withNames }))
    await page.locator(':focus', { hasText: links.revoked }).waitFor()
    expect([(await fetchRecordingInfo(url, shareId)).status, await page.getByRole('textbox').count()]).toEqual([404, 0])
  })

  test('has a story with few controls, which Space continues after a click, and which saves as PNG', async () => {
    const page = await open(careless)
    await expectFewControls(page, CONTROLS_MAX.story)
    for (const mark of ['.band', '.is-mistake', '.violation-mark'])
      expect(await page.locator(`.timeline ${mark}`).count(), mark).toBeGreaterThan(0)
    const sentence = () => page.locator('.story-step-sentence').textContent()
    const first = await sentence()
    await page.keyboard.press('ArrowRight')
    await click(page, texts.story.back)
    await expect.poll(sentence).toBe(first)
    await page.keyboard.press(' ')
    await expect.poll(sentence).not.toBe(first)
    const saving = page.waitForEvent('download')
    await chooseFromMenu(page, texts.figure.save({ format: 'PNG' }), texts.figure.menu)
    expect((await saving).suggestedFilename()).toBe('round-2.png')
  })

  test("fits the story's last step and All messages in Spanish, with few controls", async () => {
    const page = await open(careless, '?lang=es#t=90000')
    await showAllMessages(page)
    await expectFewControls(page, CONTROLS_MAX.allMessages)
    const overflowPx = () =>
      page
        .locator('.seq-scroller, .all-messages-side')
        .evaluateAll(boxes => boxes.map(box => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth))
    await expect.poll(overflowPx).toEqual([0, 0])
    await page.locator('.replay > .topbar').getByRole('radio').first().click()
    await page.locator('.story-step').waitFor()
    await page.keyboard.press('End')
    await page.locator('.story-step[data-kind="what-if"]').waitFor()
    await expectLayoutFits(page, [...EXTREME_VIEWPORTS, SHORT_VIEWPORT])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
  })

  test('draws faults without Heal, and greys them out for a node that is clicked', async () => {
    const page = await open(careless, '#t=155000')
    await showAllMessages(page, 'cluster')
    await page.locator('.fault-label:not(.is-quiet)', { hasText: 'Partition' }).waitFor()
    expect(await page.locator('.fault-label button, [data-link]').count()).toBe(0)
    await clickOnStage(page, { node: 'B' })
    await page.locator('.replay-grey', { hasText: /\bB\b/ }).waitFor()
    await expect.poll(() => page.locator('.fault-label:not(.is-quiet)').count()).toBe(0)
  })

  test('takes a click on a node as soon as the stage has loaded', async () => {
    const page = await open(careless)
    // A real mouse could not be relied on to come before the next animation frame.
    await page.evaluate(() => {
      new MutationObserver((_, observer) => {
        const label = document.querySelector('.stage[aria-busy="false"] .stage-label.is-below')
        if (label === null) return
        observer.disconnect()
        const { x, y, width } = label.getBoundingClientRect()
        const onNode = { clientX: x + width / 2, clientY: y - 30 }
        for (const type of ['pointerover', 'mousedown', 'mouseup'])
          document.querySelector('.stage canvas')?.dispatchEvent(new MouseEvent(type, onNode))
      }).observe(document.body, { subtree: true, attributeFilter: ['aria-busy'] })
    })
    await showAllMessages(page, 'cluster')
    await expect.poll(() => page.locator('.replay-grey').count()).toBe(1)
  })

  test("scales a node's screen to its place, and gives it no focus", async () => {
    const page = await open(playAnnotatedRound(), '#t=41500')
    await showAllMessages(page, 'screen')
    await page.locator('.eyes-screen button').first().focus()
    expect(await page.locator('.eyes-screen :focus').count()).toBe(0)
    for (const size of EXTREME_VIEWPORTS) {
      await expectLayoutFits(page, [size])
      const [screen, place] = await Promise.all(
        ['.eyes-screen', '.eyes-place'].map(it => page.locator(it).boundingBox()),
      )
      expect(Math.max(screen!.height - place!.height, screen!.width - place!.width)).toBeLessThanOrEqual(2)
    }
  })

  test('replaces its round with a dropped file, and lists its questions accessibly', async () => {
    const recording = playAnnotatedRound()
    const page = await open({ ...recording, entries: [] })
    const dataTransfer = await page.evaluateHandle(text => {
      const files = new DataTransfer()
      files.items.add(new File([text], 'dropped.jsonl'))
      return files
    }, encodeRecording(recording))
    await page.dispatchEvent('body', 'drop', { dataTransfer })
    await page.locator(`.replay-name[data-digest="${replay(recording).digest}"]`).waitFor()
    await showAllMessages(page)
    await page.keyboard.press('m')
    await page.getByRole('button', { name: texts.scrub.moments }).press('Enter')
    await page.getByRole('list', { name: QUESTION }).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
  })
})
