import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { missionLesson } from '#shared/lesson/sessions/presets.ts'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { openDetails } from '../student/steps.ts'
import { showDrawerSection } from './steps.ts'
import { openFault, showSection } from './round-steps.ts'

/**
 * Tests the instructor view by keyboard (partitions, the node menu, viewing as a node, witnesses), its layout and its
 * session controls.
 */

const small = { width: 1024, height: 600 }

describe.skipIf(isMissing('chromium'))("the instructor view's inspection tools", () => {
  const app = setUpApp('instructorView')

  async function startRoundInBrowser({
    missionId: mission = 'election',
    chaos = false,
    students: count = 2,
  } = {}): Promise<{
    page: Page
    students: TestPage[]
  }> {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret, device: 'eyes' })
    const students: TestPage[] = []
    for (const name of ['Swift Lark', 'Quiet Fox', 'Calm Badger', 'Wry Heron', 'Brisk Otter', 'Daring Stoat'].slice(
      0,
      count,
    ))
      students.push(await joinAt(app.served.url, code, { role: 'student', name }))
    await expectOk(instructor.command({ kind: 'set-up', missionId: mission, level: 'L2', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos }))
    const page = await app.visit(`/instructor?renderer=canvas#${code}.${secret}`)
    await page.locator('.stage-label').nth(4).waitFor()
    return { page, students }
  }
  const focused = (page: Page): Promise<string> => page.evaluate(() => document.activeElement?.textContent ?? '')
  const node = (page: Page, nodeId: string) => page.locator(`.stage-twin [data-node="${nodeId}"]`)

  test("partitions, opens a node's menu and views as a node without a mouse", async () => {
    const { page } = await startRoundInBrowser()
    await page.keyboard.press('c')
    await page.getByText('Choose one side').waitFor()
    await expect.poll(() => focused(page)).toBe('A')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    for (let n = 0; n < 4; n++) await page.keyboard.press('Tab')
    expect(await focused(page)).toBe('Partition A B')
    await page.keyboard.press('Enter')
    await page
      .locator('.stage-twin li', { hasText: /Partition: (?:A B from C D E|C D E from A B)/ })
      .waitFor({ state: 'attached' })

    await node(page, 'C').focus()
    await page.keyboard.press('Enter')
    const menu = page.getByRole('menu', { name: /^Node C/ })
    await menu.waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'detached' })
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.getAttribute('data-node')), {
        message: 'the keyboard is back at the node',
      })
      .toBe('C')
    await expect
      .poll(() => page.locator('.stage-focus').count(), { message: 'the node with the keyboard is ringed' })
      .toBe(1)

    await page.keyboard.press('Enter')
    await menu.getByRole('menuitem', { name: 'See as C' }).press('Enter')
    await page.getByRole('heading', { name: 'What node C of Heron sees' }).waitFor()
    await page.locator('.eyes-screen[inert] .decision-card').waitFor()
    await page
      .locator('.eyes-screen')
      .getByText(/^You are (node )?C/)
      .first()
      .waitFor({ state: 'attached' })
    // The stage and its partition disappear, because C cannot know about it.
    expect(await page.locator('.stage-twin li', { hasText: 'Partition:' }).count()).toBe(0)
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await page.locator('.stage-twin li', { hasText: 'Partition:' }).waitFor({ state: 'attached' })
    await page.keyboard.press('e')
    await page.getByRole('heading', { name: 'What node A of Heron sees' }).waitFor()
    await page.keyboard.press('e')
    await page.getByText('into the round').waitFor()
  })

  test("opens a violation's witness, steps through it with arrow keys and restores focus", async () => {
    const { page, students } = await startRoundInBrowser()
    // Both start an election before hearing from the other, so both lead the same term.
    await Promise.all(students.map(student => expectOk(student.act({ kind: 'start-election' }))))
    await Promise.all(students.map(student => expectOk(student.act({ kind: 'become-leader' }))))
    await showSection(page, 'invariants')
    const violation = page.locator('.consequences > div', { hasText: /both acted as the leader of term \d/ })
    await page.locator('.cause', { has: violation }).locator('summary').press('Enter')
    const open = violation.getByRole('button', { name: /^Show the witness/ })
    await open.focus()
    await page.keyboard.press('Enter')
    const panel = page.getByRole('region', { name: /^Why .* was violated/ })
    await panel
      .getByText(/both acted as the leader of term \d/)
      .first()
      .waitFor()
    await panel.getByText('What would have prevented it').waitFor()
    const count = await panel.locator('li').count()
    expect(count).toBeGreaterThan(1)
    for (let n = 1; n < count; n++) await page.keyboard.press('ArrowDown')
    expect(await panel.getByRole('status').textContent()).toBe(`Event ${count} of ${count}`)
    expect(await page.evaluate(() => document.activeElement?.closest('li')?.getAttribute('aria-current'))).toBe('step')
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await panel.waitFor({ state: 'detached' })
    await expect.poll(() => focused(page)).toContain('Show the witness')
    await page.getByText('Every node votes for at most one candidate').waitFor()
  })

  test('fits metrics and charts at every size, in both languages', async () => {
    const { page } = await startRoundInBrowser()
    for (const language of ['en', 'es']) {
      const url = new URL(page.url())
      url.searchParams.set('lang', language)
      await page.goto(url.href)
      await page.locator('.stage-label').nth(4).waitFor()
      for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small]) {
        await page.setViewportSize(size)
        await showSection(page, 'metrics')
        await expect
          .poll(() => findLayoutProblems(page, true), { message: `${language} at ${size.width}x${size.height}` })
          .toEqual([])
      }
    }
  })

  test('keeps every button visible with a 44 px hit area despite a long title, a plan and a session', async () => {
    const { page } = await startRoundInBrowser({ missionId: 'quorum-store', chaos: true })
    await showSection(page, 'lesson')
    await page.getByRole('button', { name: 'Lessons', exact: true }).click()
    await page.getByRole('button', { name: /^Start: First lesson/ }).click()
    await page.locator('.session-strip [aria-current="step"]').waitFor()
    for (const language of ['en', 'es']) {
      const url = new URL(page.url())
      url.searchParams.set('lang', language)
      await page.goto(url.href)
      await page.locator('.stage-label').nth(4).waitFor()
      for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small]) {
        await page.setViewportSize(size)
        await showSection(page, 'faults')
        await expect
          .poll(() => findLayoutProblems(page, true), { message: `${language} at ${size.width}x${size.height}` })
          .toEqual([])
      }
    }
    // The per-node buttons, at the size where they are smallest.
    await openFault(page, 'loss')
    await page.locator('.nodes-field select').first().selectOption('these')
    await page.locator('.node-chips').waitFor()
    await expect.poll(() => findLayoutProblems(page, true)).toEqual([])
    await page.evaluate(() => {
      const sheet = new CSSStyleSheet()
      sheet.replaceSync('.node-chips button::after { content: none; }')
      document.adoptedStyleSheets.push(sheet)
    })
    const problems = await findLayoutProblems(page, true)
    expect(
      problems.filter(problem => problem.startsWith('reaches less than 44 px')),
      'without their reach they are found',
    ).toHaveLength(5)
  })

  test('cycles through the clusters with N and P', async () => {
    const { page } = await startRoundInBrowser({ students: 6 })
    const selectedCluster = (): Promise<string | null> =>
      page.locator('.cluster-row[aria-pressed="true"] b').first().textContent()
    expect(await selectedCluster()).toBe('Heron')
    for (const [key, name] of [
      ['n', 'Plover'],
      ['n', 'Heron'],
      ['p', 'Plover'],
      ['1', 'Heron'],
    ] as const) {
      await page.keyboard.press(key)
      await expect.poll(selectedCluster, { message: key }).toBe(name)
    }
  })

  test('opens the projector view from the lobby, times the session and follows the runbook', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret, device: 'lesson' })
    const student = await app.visit(`/?code=${code}`)
    await student.getByRole('button', { name: 'Join the class' }).click()
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'heartbeat', level: 'L3', clusterSize: 3 }))
    const page = await app.visit(`/instructor?renderer=canvas#${code}.${secret}`)
    const [projector] = await Promise.all([
      page.context().waitForEvent('page'),
      page.getByRole('link', { name: 'Open the projector' }).click(),
    ])
    await projector.getByText('of 3 here').waitFor()
    const waitForStep = (step: string): Promise<void> =>
      page.locator('.frame-step', { hasText: 'on time' }).locator('b', { hasText: step }).waitFor()
    await expectOk(instructor.command({ kind: 'brief' }))
    const runbook = page.getByRole('region', { name: 'Runbook' })
    await runbook.getByText('Crash one node for half a minute. The fault plan does this.').waitFor()
    expect(await runbook.getByRole('listitem').count()).toBe(5)
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    await expectOk(instructor.command({ kind: 'session', plan: missionLesson('heartbeat') }))
    await showSection(page, 'lesson')
    await waitForStep('Round 1')
    await page.getByText('Next: Crash one node for half a minute.').waitFor()
    await expectOk(instructor.command({ kind: 'speed', speed: 10 }))
    await page
      .locator('.runbook')
      .getByText('Crash one node for half a minute. The fault plan does this now.')
      .waitFor()
    await expectOk(instructor.command({ kind: 'end' }))

    await waitForStep('Debrief')
    await showDrawerSection(page, 'Questions')
    await page.getByRole('button', { name: /^Ask on all screens: Did the nodes detect each crash/ }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Ask the class' }).click()
    await student.getByRole('heading', { name: /^Did the nodes detect each crash/ }).waitFor()
    await student.keyboard.press('3')
    await student.getByText('Answered.').waitFor()
    await page.getByRole('dialog').getByText('1 of 1 have answered').waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    expect(await findAxeViolations(student)).toEqual([])
    await page.getByRole('button', { name: 'Show the class' }).click()
    await projector.getByText('Some never detected it').waitFor()
    await student.getByText('your answer').waitFor()
    await page.getByRole('button', { name: 'Close the question' }).click()
    await openDetails(student)
    await student.getByRole('heading', { name: 'Talk about it' }).waitFor()
  })
})
