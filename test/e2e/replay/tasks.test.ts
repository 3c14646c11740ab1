// What people come to a replay for, each within its number of clicks. A key counts as a click. The debrief's task is in
// `lesson/incident.test.ts`, and that of Compare screens in `compare.test.ts`.

import type { Locator, Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { texts as homeText } from '#text/class-home'
import { texts as lanesText } from '#text/lanes'
import { texts } from '#text/replay'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, joinAt, openClassAt, startTestServer } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp } from '../browser.ts'
import { storeSeat } from '../lesson/partitioned-class.ts'

const PLAYED_MS = 100_000
const WEEK_MS = 7 * 86_400_000
const PARTITION = { afterMs: 70_000, durationMs: 25_000, side: ['A', 'B'] }

/** Presses controls for a user, and counts the presses. */
function createUser() {
  const user = {
    clickCount: 0,
    async click(control: Locator): Promise<void> {
      user.clickCount++
      await control.click()
    },
    async open(link: Locator): Promise<Page> {
      const [tab] = await Promise.all([link.page().context().waitForEvent('page'), user.click(link)])
      await tab.setViewportSize(LAPTOP_VIEWPORT)
      await tab.locator('.replay-panes').waitFor()
      return tab
    },
  }
  return user
}

/** Waits until a wrong answer's card, choice, right answer and reason are all within the window. */
async function expectMistakeInView(page: Page): Promise<void> {
  for (const part of ['.moment-card-facts', '[data-mark="wrong"]', '[data-mark="right"]', '.replay-account > p']) {
    await page.locator(part).first().waitFor()
    const { y, height } = (await page.locator(part).first().boundingBox())!
    expect(y + height, part).toBeLessThanOrEqual(LAPTOP_VIEWPORT.height)
  }
}

describe.skipIf(isMissing('chromium'))("the replay of last week's messy round", () => {
  const clock = new TestClock()
  const app = setUpApp('replay-tasks', () => ({ clock, newSeed: () => 3 }))
  let opened: CreatedClass
  let recordings: readonly { id: string }[]
  let clusterNames: string[]
  let tokens: Map<string, string>

  beforeAll(async () => {
    opened = await openClassAt(app.served.url)
    const { instructor, students, addFaults } = await joinMessyClass(app.served.url, opened, clock, 10)
    const command = (sent: Parameters<typeof instructor.command>[0]) => expectOk(instructor.command(sent))
    await command({ kind: 'set-up', missionId: 'quorum-store', stage: 'unguided', level: 'L2', clusterSize: 5 })
    await command({ kind: 'brief' })
    await command({ kind: 'start', chaos: true })
    addFaults()
    const { afterMs, durationMs, side } = PARTITION
    await clock.advance(afterMs)
    await command({ kind: 'fault', cluster: null, type: 'partition', params: { side }, durationMs })
    await clock.advance(PLAYED_MS - afterMs)
    await command({ kind: 'end' })
    ;({ recordings } = await clock.advanceUntil('the end', () => instructor.all('recordings')[0]))
    const clusters = [...instructor.lobby.clusters]
    clusterNames = clusters.map(({ name }) => name)
    tokens = new Map()
    for (const { node, name = '' } of clusters[0]!.seats)
      tokens.set(node, (await students.get(name)!.first('welcome')).token)
    await clock.advance(5_000)
    const { port } = app.served.running
    await app.served.stop()
    app.served = await startTestServer({ folder: app.folder, port, clock, wallMs: () => Date.now() + WEEK_MS })
  }, 120_000)

  test("answers an appeal from the term overview in two clicks, under the table's own score", async () => {
    const term = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await term.getByRole('link', { name: homeText.replayOf({ round: 1 }) }).waitFor()
    await term.goto(`${app.served.url}/grades?class=${opened.code}&tab=term`)
    const row = term.locator('.term tbody tr', { hasText: 'Student 2' })
    const cell = row.locator('a[href*="/replay/"]')
    const percent = Number.parseInt(await cell.innerText(), 10)
    const user = createUser()
    const replay = await user.open(cell)
    expect(await replay.locator('.replay-score > b').innerText()).toBe(`Student 2: ${texts.list.score({ percent })}`)
    const mistakes = await replay.locator('.replay-row:has(.replay-row-verdict):not(:has(small))').all()
    expect(await replay.locator('.replay-score').innerText()).toContain(`${mistakes.length} wrong`)
    expect(mistakes.length).toBeGreaterThan(0)
    expect(user.clickCount + 1).toBeLessThanOrEqual(2)
    for (const mistake of mistakes) {
      await mistake.click()
      await replay.locator(`.replay-panes[data-moment="${await mistake.getAttribute('data-row')}"]`).waitFor()
      await expectMistakeInView(replay)
    }
  })

  test('projects a mistake, reveals it and opens its story within five clicks of the class home, with no name', async () => {
    const home = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    const projector = await home.context().newPage()
    await projector.setViewportSize(LAPTOP_VIEWPORT)
    await projector.goto(`${app.served.url}/projector#${opened.code}.${opened.secret}`)
    await projector.locator('.projector h1').first().waitFor()
    const link = home.getByRole('link', { name: homeText.replayOf({ round: 1 }) })
    const identifying = new RegExp(['Student', 'score', ...clusterNames, ...recordings.map(({ id }) => id)].join('|'))
    const expectAnonymous = async () => expect(await projector.locator('#app').innerHTML()).not.toMatch(identifying)

    const user = createUser()
    const replay = await user.open(link)
    await user.click(replay.getByRole('button', { name: texts.projector.start }))
    await projector.locator('.replay-projected .lanes-mark.is-harm').first().waitFor()
    await expectAnonymous()
    await user.click(replay.locator('.replay-row[data-tone="harm"]').first())
    await projector.locator('.replay-projected h1', { hasText: /What should node \w do\?/ }).waitFor()
    expect(await projector.locator('[data-mark], [data-side="truth"] .board-picture, .lanes').count()).toBe(0)
    expect(await projector.locator('.replay-account').isVisible()).toBe(false)
    await expectAnonymous()
    await user.click(replay.getByRole('button', { name: texts.playback.reveal }))
    await expectMistakeInView(projector)
    await expectAnonymous()
    await expectLayoutFits(projector, [{ width: 1024, height: 768 }, { width: 1920, height: 1080 }, LAPTOP_VIEWPORT])
    expect(await findAxeViolations(projector)).toEqual([])
    await user.click(replay.getByRole('button', { name: texts.story.withWhatIf }))
    await projector.locator('.replay-projected .story-step .seq-drawing').waitFor()
    await expectAnonymous()
    expect(user.clickCount).toBeLessThanOrEqual(5)

    // B blanks the projector from either window.
    const blank = projector.locator('.replay-projected[data-blank]')
    await replay.keyboard.press('b')
    await blank.waitFor()
    await projector.keyboard.press('b')
    await blank.waitFor({ state: 'detached' })

    // A clicker works in the projector's window, and the projector follows to a student of another cluster.
    await projector.keyboard.press('PageDown')
    for (const page of [replay, projector]) await page.locator('.story-step .is-reached').nth(1).waitFor()
    await replay.locator('.replay-clusters > button').click()
    await replay.locator('.replay-cluster:has([aria-pressed="false"]) button').last().click()
    await replay.locator('.replay-score', { hasText: /student/i }).waitFor()
    await replay.getByLabel(texts.playback.goTo).fill('1:20')
    await replay.keyboard.press('Enter')
    await projector.locator('.replay-projected h1', { hasText: '1:20' }).waitFor()
    await expectAnonymous()

    // The lesson moves on.
    const instructor = await joinAt(app.served.url, opened.code, {
      role: 'instructor',
      secret: opened.secret,
      device: 'other',
    })
    await expectOk(instructor.command({ kind: 'show', slide: { kind: 'code' } }))
    await projector.locator('.replay-projected').waitFor({ state: 'detached' })
    await replay.getByRole('button', { name: texts.projector.start }).click()
    await projector.locator('.replay-projected').waitFor()
    await replay.goto('about:blank')
    await projector.locator('.replay-projected').waitFor({ state: 'detached' })
  })

  test("shows a student no classmate's score or answer, in the lists or in the lanes", async () => {
    const readMistakes = (page: Page) =>
      page.locator('.lanes li', { hasText: lanesText.mistakes }).locator('b').allTextContents()
    const instructor = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await instructor.locator('.instructor').waitFor()
    await instructor.goto(`${app.served.url}/replay/${recordings[0]!.id}`)
    await instructor.locator('.replay-overview').waitFor()
    expect((await readMistakes(instructor)).length).toBeGreaterThan(2)

    const page = await app.visit('/privacy')
    await storeSeat(page, { ...opened, token: tokens.get('A')! })
    await page.goto(`${app.served.url}/replay/${recordings[0]!.id}#show=cluster&t=0`)
    await page.locator('.replay-overview').waitFor()
    expect((await readMistakes(page)).filter(heading => heading !== 'Node A:')).toEqual([])
    for (const node of ['B', 'C', 'D', 'E']) {
      await page.getByRole('radio', { name: node, exact: true }).click()
      await page.getByText(texts.list.onlyOwn).waitFor()
      expect(await page.locator('.replay-score, .replay-row-verdict, [data-mark]').count()).toBe(0)
    }
  })

  test('shows a student their partition from both sides within four clicks, also after a reload', async () => {
    const page = await app.visit('/privacy')
    await storeSeat(page, { ...opened, token: tokens.get('A')! })
    await page.goto(`${app.served.url}/replay/${recordings[0]!.id}`)
    const user = createUser()
    const expectSide = async (node: string): Promise<void> => {
      await page.locator('.replay-headline', { hasText: 'A partition separates A and B' }).waitFor()
      await page.locator('[data-side="saw"] h3', { hasText: texts.panes.saw({ node, isOwn: node === 'A' }) }).waitFor()
      await page.locator('.fault-label', { hasText: 'A B | C D E' }).waitFor()
    }
    await page.locator('.replay-score').waitFor()
    await user.click(page.getByRole('radio', { name: texts.list.cluster }))
    await user.click(page.locator('.replay-row', { hasText: 'A B | C D E' }).first())
    await user.click(page.getByRole('radio', { name: 'A', exact: true }))
    await expectSide('A')
    expect(await page.locator('[data-side="saw"] .board-picture').textContent()).toContain('you')
    await user.click(page.getByRole('radio', { name: 'D', exact: true }))
    await expectSide('D')
    expect(await page.locator('[data-side="saw"] .board-picture').textContent()).not.toMatch(/you/i)
    expect(user.clickCount).toBeLessThanOrEqual(4)
    await page.waitForURL(/node=D/)
    await page.reload()
    await expectSide('D')
    expect(await page.locator('#app').innerText()).not.toContain('Student')
  })
})
