import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, joinAt, startRound } from '../../server/harness/classroom.ts'
import { leadWithoutMajority, startLargeClass } from '../../server/harness/large-class.ts'
import { setUpApp } from '../browser.ts'
import { showSection, startDrawing } from './round-steps.ts'
import { nextButton, visibleControls } from './steps.ts'

const CONTROLS_MAX = 20
const SMALL_VIEWPORT = { width: 1024, height: 600 }

describe.skipIf(isMissing('chromium'))('the instructor view during a round', () => {
  const app = setUpApp('round')

  async function visitRound({ code, secret }: { code: string; secret: string }): Promise<Page> {
    const page = await app.visit(`/instructor?renderer=canvas#${code}.${secret}`)
    await page.locator('.stage-label').nth(4).waitFor()
    return page
  }

  /** Starts a round without preset faults, at speed 4, and opens its instructor view. */
  async function openRound(studentCount: number, mission = 'election') {
    const { opened, instructor, students } = await createTestClass(app.served.url, studentCount)
    await startRound(instructor, 5, false, { mission, level: 'L2' })
    return { page: await visitRound(opened), opened, instructor, students }
  }

  test('names who is away and who waits for a seat', async () => {
    const { page, opened, students } = await openRound(5)
    await students[0]?.leave()
    await joinAt(app.served.url, opened.code, { role: 'student', name: 'Late' })
    await expect
      .poll(() => page.locator('.missing-students p').allTextContents())
      .toEqual(['Away: Student 1.', 'Waiting for a node: Late.'])
  })

  test('shows at most 20 controls in a class of 40, with a fault and a violation', async () => {
    const largeClass = await startLargeClass(app.served.url, [[1]])
    await expectOk(largeClass.instructor.command({ kind: 'speed', speed: 1 }))
    const page = await visitRound(largeClass)
    await page.getByRole('button', { name: /^Partition/ }).click()
    await leadWithoutMajority(largeClass.students[0]![1]!)
    await page.getByRole('button', { name: /^Replay from \d:\d\d$/ }).waitFor()
    await page.getByRole('button', { name: 'Stop all faults' }).waitFor()
    expect(await page.locator('.cluster-row').count()).toBe(5)
    const controls = await visibleControls(page)
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(CONTROLS_MAX)
    await expectOk(largeClass.instructor.command({ kind: 'end' }))
  })

  test('starts Partition, Crash and Delay in all clusters with one click each, and stops them with one', async () => {
    const { page, instructor } = await openRound(6)
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    const stop = page.getByRole('button', { name: 'Stop all faults' })
    expect(await stop.count()).toBe(0)
    for (const name of [/^Partition/, /^Crash/, /^Delay/]) await page.getByRole('button', { name }).click()
    await expect.poll(() => page.locator('.cluster-row .mini-partition').count()).toBe(2)
    for (const key of ['1', '2']) {
      await page.keyboard.press(key)
      await expect.poll(() => page.locator('.stage-fault b').allTextContents()).toEqual(['Delay', 'Crash'])
    }
    await stop.click()
    await stop.waitFor({ state: 'detached' })
  })

  test('asks a question that is due, closes the vote and resumes with Space alone', async () => {
    const { page, instructor, students } = await openRound(5, 'quorum-store')
    const pressSpaceAt = async (label: string): Promise<void> => {
      await nextButton(page).getByText(label, { exact: true }).waitFor()
      await page.keyboard.press('Space')
    }
    await pressSpaceAt('Pause and ask')
    await students[0]!.first('question', ({ question }) => question?.open === true)
    await expect.poll(() => instructor.lobby.paused).toBe(true)
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    for (const label of ['Show the votes', 'Show the answer', 'Resume']) await pressSpaceAt(label)
    await page.locator('.round-vote').waitFor({ state: 'detached' })
    await pressSpaceAt('Pause')
    await page.getByText('All clusters are paused.').waitFor()
  })

  test('offers Ask in place of a second Pause, and leaves the vote to the bottom bar', async () => {
    const { page, instructor } = await openRound(1)
    await expectOk(instructor.command({ kind: 'pause' }))
    await page.getByText('All clusters are paused.').waitFor()
    expect(await page.getByRole('button', { name: 'Resume' }).count()).toBe(1)
    await page.getByRole('button', { name: 'Ask', exact: true }).click()
    await page.getByRole('button', { name: 'Pause and ask the class' }).click()
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await nextButton(page).getByText('Show the votes').waitFor()
  })

  test('shows the cluster whose violation is the headline, until the instructor selects one', async () => {
    const { page, instructor, students } = await openRound(6)
    await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
    await leadWithoutMajority(students[5]!)
    await page.getByRole('heading', { name: /^Plover violated/ }).waitFor()
    await page.getByRole('heading', { name: 'Safety in Plover' }).waitFor()
    await page.keyboard.press('1')
    await page.getByText('Select Plover to see it.').waitFor()
  })

  test('names a student whose laptop is closed', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 2)
    await startRound(instructor, 5, false, { mission: 'quorum-store', level: 'L2' })
    await expectOk(instructor.command({ kind: 'pause' }))
    const page = await visitRound(opened)
    await students[0]!.leave()
    await page.locator('.cluster-row', { hasText: '1 away' }).waitFor()
    await page.getByText(`Away: ${instructor.lobby.clusters[0]?.seats[0]?.name}.`).waitFor()
  })

  test('partitions a node from the rest when a loop is drawn around it', async () => {
    const { page } = await openRound(0)
    await startDrawing(page)
    await page.locator('.stage-twin [data-node="A"]').focus()
    await page.keyboard.press('Tab')
    const ring = (await page.locator('.stage-focus').boundingBox())!
    await page.mouse.move(ring.x, ring.y + 10)
    await page.mouse.down()
    await page.mouse.move(ring.x, ring.y + ring.height)
    await page.mouse.move(ring.x + ring.width, ring.y + ring.height)
    await page.mouse.move(ring.x + ring.width, ring.y + 10)
    await page.mouse.up()
    await page
      .locator('.stage-twin li', { hasText: /Partition: (?:B from A C D E|A C D E from B)/ })
      .waitFor({ state: 'attached' })
  })

  test('says so when a drawn line separates no nodes', async () => {
    const { page } = await openRound(0)
    await startDrawing(page)
    const stage = (await page.locator('.stage-container').boundingBox())!
    await page.mouse.move(stage.x + 4, stage.y + 20)
    await page.mouse.down()
    await page.mouse.move(stage.x + 4, stage.y + 120)
    await page.mouse.up()
    await page.getByText('That line separates no nodes.').waitFor()
  })

  test('keeps the first violation, its replay and availability in view on a small screen', async () => {
    const { page, students } = await openRound(5)
    await page.setViewportSize(SMALL_VIEWPORT)
    await leadWithoutMajority(students[0]!)
    await page.getByRole('button', { name: /^Replay from/ }).waitFor()
    const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!
    const link = await boxOf('.first-cause .link')
    const footer = await boxOf('.safety-footer')
    expect(link.y + link.height).toBeLessThanOrEqual(footer.y)
    expect(footer.y + footer.height).toBeLessThanOrEqual((await boxOf('.frame-bottom')).y)
  })

  test("keeps every node's log in view on a small screen with Advanced on", async () => {
    const { page } = await openRound(0, 'replicated-log')
    await page.setViewportSize(SMALL_VIEWPORT)
    await showSection(page, 'faults')
    await page.locator('.held .is-held').first().waitFor()
    await expect.poll(() => page.locator('.held').evaluate(held => held.scrollHeight - held.clientHeight)).toBe(0)
  })

  test('shows the time at which the recording ends, if opened during a pause at speed 4', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 1)
    await startRound(instructor, 5, false, { level: 'L2' })
    await expect.poll(() => instructor.lobby.elapsedMs).toBeGreaterThan(8_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    const page = await visitRound(opened)
    await page.getByText('All clusters are paused.').waitFor()
    const displayed = await page.locator('.stage-clock').textContent()
    await expectOk(instructor.command({ kind: 'end' }))
    const { facts } = await instructor.first('facts', update => update.facts.some(({ kind }) => kind === 'ended'))
    expect(displayed).toBe(formatClock(facts.at(-1)!.atMs, 'm:ss'))
  })
})
