import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { joinAt, startTestServer, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { WAIT_MS, drawPartition, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { chooseSingleRound, showAdvanced } from './steps.ts'
import {
  endRound,
  healButton,
  invariantRow,
  openFault,
  pauseRound,
  setSpeed,
  showSection,
  timeControl,
} from './round-steps.ts'

/** Tests the instructor view in a real browser against a real server. Students connect through the SDK. */

describe.skipIf(isMissing('chromium'))('the instructor view', () => {
  const app = setUpApp('instructor')

  /** Opens a class from the page and returns the page and the class code. */
  async function openClassInBrowser(): Promise<{ page: Page; code: string }> {
    const page = await app.visit('/instructor')
    await page.getByLabel('Name of the class').fill('Thursday group')
    await page.getByRole('button', { name: 'Open the class' }).click()
    await page.getByText('Thursday group').waitFor()
    return { page, code: new URL(page.url()).hash.slice(1) }
  }

  async function joinStudents(code: string, count: number): Promise<TestPage[]> {
    const joined: TestPage[] = []
    for (let n = 1; n <= count; n++)
      joined.push(await joinAt(app.served.url, code, { role: 'student', name: `Student ${n}` }))
    return joined
  }

  async function startRoundInBrowser(count: number): Promise<{ page: Page; code: string; joined: TestPage[] }> {
    const { page, code } = await openClassInBrowser()
    const joined = await joinStudents(code, count)
    await chooseSingleRound(page, 'election')
    await page.getByRole('button', { name: 'Start the briefing' }).click()
    await page.getByRole('button', { name: 'Start the round' }).click()
    await page.locator('.stage canvas').waitFor()
    await page.locator('.stage-label').nth(4).waitFor()
    await showSection(page, 'faults')
    return { page, code, joined }
  }

  const clock = async (page: Page): Promise<string> => (await page.locator('.stage-clock').textContent()) ?? ''

  /** Returns the elements that need scrolling. */
  const overflowing = (page: Page): Promise<string[]> =>
    page.evaluate(() =>
      [...document.querySelectorAll('*')]
        .filter(element => {
          const style = getComputedStyle(element)
          const scrolls = element === document.documentElement || /auto|scroll/.test(style.overflowY + style.overflowX)
          return (
            scrolls &&
            (element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1)
          )
        })
        .map(element => element.className || element.tagName),
    )

  test('shows an error for a wrong key, a missing key and an unknown class code', async () => {
    const { code } = await openClassInBrowser()
    const wrong = await app.visit(`/instructor#${code}.not-the-key`)
    await wrong.getByText('This browser does not hold the key of the class').waitFor()
    expect(await findAxeViolations(wrong)).toEqual([])
    const none = await app.visit(`/instructor#${code}`)
    await none.getByText('This browser does not hold the key of the class').waitFor()
    const nobody = await app.visit('/instructor#222222.some-key')
    await nobody.getByRole('button', { name: 'Open another class' }).waitFor({ timeout: 30_000 })
  })

  test('lists students in the roster, and renames and removes them', async () => {
    const { page, code } = await openClassInBrowser()
    const joined = await joinStudents(code, 4)
    await page.getByText('4 students have joined').waitFor()
    await page.getByRole('button', { name: 'Manage students' }).click()
    await page.getByRole('button', { name: /^Student 1 / }).click()
    await page.getByLabel('New name for Student 1').fill('Swift Lark')
    await page.getByRole('button', { name: 'Rename', exact: true }).click()
    await page.locator('.seating').getByText('Swift Lark').waitFor()
    await page.getByRole('button', { name: 'All students' }).click()
    await page.getByRole('button', { name: /^Student 2 / }).click()
    await page.getByRole('button', { name: 'Remove', exact: true }).click()
    await page.getByRole('button', { name: 'Yes, remove Student 2' }).click()
    await page.getByText('3 students have joined').waitFor()
    await until('the line of the removed student to close', () => joined[1]?.closed)
    expect(joined[0]?.closed).toBeNull()
    await page.getByRole('button', { name: /^Student 3 / }).click()
    await page.getByRole('button', { name: 'Remove', exact: true }).click()
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT]) {
      await page.setViewportSize(size)
      expect(await overflowing(page)).toEqual([])
    }
    // One IP address may cover the whole class, so the count is confirmed first. Students who joined earlier stay.
    await page.getByRole('button', { name: 'And all like it' }).click()
    await page.getByRole('button', { name: 'Remove 2 names, 2 of them here?' }).click()
    await page.getByText('1 student has joined').waitFor()
    expect(joined[0]?.closed).toBeNull()
  })

  test('draws a partition with the mouse, renames a student at their node, and heals faults', async () => {
    const { page } = await startRoundInBrowser(5)
    await drawPartition(page)
    await page.locator('.fault-chip', { hasText: 'Partition' }).waitFor()
    const partitionText = await page.locator('.stage-twin li', { hasText: 'Partition:' }).textContent()
    // Two nodes are left of the line and three are right of it.
    expect(partitionText).toMatch(/^Partition: (A E from B C D|B C D from A E)$/)
    await page.locator('.cluster-row .mini-partition').waitFor()
    await healButton(page, 'Partition').click()
    await page.getByText('No fault is active').waitFor()

    await page.locator('.stage-twin button').nth(2).focus()
    await page.keyboard.press('Enter')
    await page
      .getByRole('menu', { name: 'Node C in Heron' })
      .getByRole('menuitem', { name: /^Crash/ })
      .click()
    await page.locator('.fault-chip', { hasText: 'Crash' }).waitFor()
    await page.locator('.stage-twin button').nth(1).focus()
    await page.keyboard.press('Enter')
    await page.getByRole('menuitem', { name: 'Rename or remove Student 2' }).click()
    await page.getByLabel('New name for Student 2').fill('Calm Badger')
    await page.keyboard.press('Enter')
    await page.locator('.stage-label', { hasText: 'Calm Badger' }).waitFor()
    await page.locator('.stage-twin li', { hasText: /^C, (?:bot, )?crashed/ }).waitFor({ state: 'attached' })
    await openFault(page, 'loss')
    await page.getByLabel('Lasts').selectOption('until healed')
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await page.locator('.fault-chip', { hasText: 'until healed' }).waitFor()
    await page.getByText('2 faults active').waitFor()
    await healButton(page, 'Drop').click()
    await page.getByText('1 fault active').waitFor()
    await healButton(page, 'Crash').click()
    await page.getByText('No fault is active').waitFor()
  })

  test('pauses, steps and changes speed, by button and by keyboard', async () => {
    const { page } = await startRoundInBrowser(1)
    await setSpeed(page, 4)
    await pauseRound(page)
    const pausedClock = await clock(page)
    await page.getByRole('button', { name: 'Step' }).click()
    await expect.poll(() => clock(page)).not.toBe(pausedClock)
    const stepped = await clock(page)
    await page.keyboard.press('ArrowRight')
    await expect.poll(() => clock(page)).not.toBe(stepped)
    await page.keyboard.press(' ')
    await timeControl(page, 'Pause').waitFor()
    const before = await clock(page)
    await page.getByRole('switch', { name: 'Advanced' }).click()
    await expect.poll(() => clock(page)).not.toBe(before)
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT]) {
      await page.setViewportSize(size)
      expect(await overflowing(page)).toEqual([])
    }
  })

  test('describes a violation in the safety panel, naming nodes and votes', async () => {
    const { page, joined } = await startRoundInBrowser(5)
    const first = joined[0]
    if (first === undefined) throw new Error('nobody joined')
    await showSection(page, 'invariants')
    await page.locator('.safety-verdict', { hasText: 'Not exercised' }).waitFor()
    await expect.poll(async () => (await clock(page)) > '0:02', { timeout: WAIT_MS }).toBe(true)
    await first.act({ kind: 'start-election' })
    await first.act({ kind: 'become-leader' })
    await page.locator('.first-cause').waitFor()
    expect(await page.locator('.first-cause').first().textContent()).toMatch(
      /[A-E] led term 1 with 1 of 5 votes \(only its own\), but a majority is 3\./,
    )
    await invariantRow(page, 'quorum-to-lead', 'broken').waitFor()
    await page.getByRole('button', { name: /^Heron.*\d violation/ }).waitFor()
    // After the round, the debrief links to that moment in the replay.
    await endRound(page)
    await showAdvanced(page)
    const [replay] = await Promise.all([
      page.context().waitForEvent('page'),
      page.getByRole('link', { name: 'Watch it happen' }).first().click(),
    ])
    await replay.locator('.seq-drawing').waitFor()
    for (const key of ['End', 'ArrowLeft']) await replay.keyboard.press(key)
    await replay.locator('.story-step-sentence', { hasText: 'led term 1 with 1 of 5 votes' }).waitFor()
  })

  test('reports a server outage, reconnects automatically and can resume without the students', async () => {
    const { page } = await startRoundInBrowser(1)
    await openFault(page, 'loss')
    await page.getByLabel('Lasts').selectOption('until healed')
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await page.locator('.fault-chip', { hasText: 'until healed' }).waitFor()
    const { port } = app.served.running
    await app.served.stop()
    await page.getByRole('alert').getByText('The server does not answer.').waitFor()
    await page.getByText('into the round').waitFor()
    app.served = await startTestServer({ folder: app.folder, port })
    // The student does not reconnect, so the round keeps waiting.
    await page.locator('.stage-head').getByText('Resumes when most students are back.').waitFor()
    await page.getByRole('alert').waitFor({ state: 'detached' })
    await page.locator('.fault-chip', { hasText: 'until healed' }).waitFor()
    await timeControl(page, 'Resume').click()
    await timeControl(page, 'Pause').waitFor()
    // A restart also works after the round, when the debrief is read from the recording.
    await endRound(page)
    await page.getByRole('rowheader', { name: 'Heron' }).waitFor()
    await app.served.stop()
    app.served = await startTestServer({ folder: app.folder, port })
    await page.reload()
    await page.getByRole('rowheader', { name: 'Heron' }).waitFor()
  })
})
