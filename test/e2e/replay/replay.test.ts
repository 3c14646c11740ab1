// What the replay page needs a browser for: layout, canvas, focus and real files. Its logic is in test/pages/replay.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'
import { texts as sequenceText } from '#text/sequence'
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
import { playAnnotatedRound, QUESTION } from './annotated-round.ts'
import { chooseFromMenu, openRecording, openStory, showDiagram, showMistake } from './steps.ts'

/** Apart from the rows of the list. */
const CONTROLS_MAX = 19
const EXTREME_VIEWPORTS = [
  { width: 1920, height: 1080 },
  { width: 1024, height: 600 },
]

const click = (page: Page, name: string) => page.getByRole('button', { name }).click()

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
    for (const name of [links.withNames, links.days({ days: 30 })])
      await page.getByRole('radio', { name, exact: true }).click()
    await click(page, links.make)
    await page.getByText(links.created).waitFor()
    const shareId = /\/replay\/([\w-]{24})#t=\d+&node=\w/.exec(
      await page.getByRole('dialog').getByRole('textbox').inputValue(),
    )![1]!
    expect(shareId).not.toBe(id)
    expect(namesIn(await fetchRecordingInfo(url, shareId))).toEqual(['Student 1', 'Student 2', null])
    await expectLayoutFits(page, EXTREME_VIEWPORTS, false)
    expect(await findAxeViolations(page)).toEqual([])
    await click(page, links.revokeThis({ link: links.withNames }))
    await page.locator(':focus', { hasText: links.revoked }).waitFor()
    expect([
      (await fetchRecordingInfo(url, shareId)).status,
      await page.getByRole('dialog').getByRole('textbox').count(),
    ]).toEqual([404, 0])
  })

  test('has a story that Space continues after a click, and that saves as PNG', async () => {
    const page = await openStory(await open(careless))
    const sentence = () => page.locator('.story-step-sentence').textContent()
    const first = await sentence()
    await page.keyboard.press('ArrowRight')
    await page.getByRole('button', { name: texts.playback.back, exact: true }).click()
    await expect.poll(sentence).toBe(first)
    await page.keyboard.press(' ')
    await expect.poll(sentence).not.toBe(first)
    const saving = page.waitForEvent('download')
    await chooseFromMenu(page, texts.tools.saveDiagram({ format: 'PNG' }))
    expect((await saving).suggestedFilename()).toBe('round-2.png')
  })

  test("fits a mistake, its diagram and its story's last step in Spanish, with few controls", async () => {
    const page = await showMistake(await open(careless, '?lang=es'))
    const controls = await visibleControls(page)
    expect(controls.filter(name => !/^\d+:\d\d/.test(name)).length, controls.join(' | ')).toBeLessThanOrEqual(
      CONTROLS_MAX,
    )
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await expectLayoutFits(page, EXTREME_VIEWPORTS)
    await showDiagram(page)
    await expectLayoutFits(page, EXTREME_VIEWPORTS)
    await page.evaluate(() => (location.hash += '&step=9'))
    await page.locator('.story-step[data-kind="what-if"]').waitFor()
    await expectLayoutFits(page, [...EXTREME_VIEWPORTS, SHORT_VIEWPORT])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
  })

  test('shows one pane at a time on a phone', async () => {
    const page = await showMistake(await open(careless))
    await page.setViewportSize(PHONE_VIEWPORT)
    const visiblePanes = () =>
      Promise.all(['.replay-list', '[data-side="saw"]', '[data-side="truth"]'].map(it => page.locator(it).isVisible()))
    await page.getByRole('radio', { name: texts.list.label }).click()
    expect(await visiblePanes()).toEqual([true, false, false])
    await page.locator('.replay-row[data-tone="harm"]').first().click()
    expect(await visiblePanes()).toEqual([false, true, false])
    await page.getByRole('radio', { name: texts.panes.truth }).click()
    expect(await visiblePanes()).toEqual([false, false, true])
  })

  test('has its list as one tab stop, in which the arrows choose', async () => {
    const page = await open(careless, '#t=0')
    await page.getByRole('radio', { name: texts.list.cluster }).focus()
    for (const key of ['Tab', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key)
    await page.locator('.replay-rows li:nth-child(2) [aria-current]:focus').waitFor()
    await page.keyboard.press('Tab')
    expect(await page.locator('.replay-rows :focus').count()).toBe(0)
  })

  test('draws a partition without Heal, and reads the stage as text', async () => {
    const page = await open(careless, '#t=155000')
    await page.locator('.fault-label', { hasText: 'Partition' }).waitFor()
    expect(await page.locator('.fault-label button, [data-link]').count()).toBe(0)
    await chooseFromMenu(page, sequenceText.showText)
    await page.locator('.stage-twin:not(.sr-only)', { hasText: 'Partition' }).waitFor()
    expect(await page.locator('.stage canvas').isVisible()).toBe(false)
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
    await click(page, QUESTION)
    await page.getByRole('list', { name: QUESTION }).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
  })
})
