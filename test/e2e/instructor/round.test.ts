import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, joinAt, startRound, until } from '../../server/harness/classroom.ts'
import { leadWithoutMajority } from '../../server/harness/large-class.ts'
import { endedFaultIds, startedFaults } from '../../server/harness/chaos.ts'
import { startFirstLessonRound } from '../journeys/steps.ts'
import { setUpApp } from '../browser.ts'
import { locateOnStage } from '../stage-steps.ts'
import { healButton, showSection, waitForStage } from './round-steps.ts'
import { nextButton } from './steps.ts'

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

  test('starts each of the four faults in all clusters with one click, and heals it in all with one', async () => {
    const { page, instructor } = await openRound(6)
    await expectOk(instructor.command({ kind: 'pause' }))
    const names = ['Partition', 'Drop', 'Delay', 'Crash']
    for (const name of names) await page.locator('.quick-fault', { hasText: name }).click()
    for (const name of names) {
      await healButton(page, name).click()
      await healButton(page, name).waitFor({ state: 'detached' })
    }
    await page.getByText('Healed in 2 clusters.').waitFor()
    for (const cluster of [0, 1]) {
      await expect.poll(() => endedFaultIds(instructor, cluster)).toHaveLength(4)
      expect(startedFaults(instructor, cluster).map(({ type }) => type)).toEqual([
        'partition',
        'loss',
        'latency',
        'crash',
      ])
    }
  })

  test("still calls for the lesson's vote after faults were healed", { timeout: 180_000 }, async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 1)
    await startFirstLessonRound(instructor)
    const page = await visitRound(opened)
    await page.getByRole('button', { name: /^Drop/ }).click()
    await healButton(page, 'Drop').click()
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await until('the planned partition', () => startedFaults(instructor).some(({ type }) => type === 'partition'))
    await expectOk(instructor.command({ kind: 'pause' }))
    await healButton(page, 'Partition').click()
    await healButton(page, 'Partition').waitFor({ state: 'detached' })
    await page.getByText('Next planned fault').waitFor()
    await expectOk(instructor.command({ kind: 'resume' }))
    await nextButton(page).getByText('Pause and ask').waitFor()
  })

  test('lists liveness properties apart from the invariants', async () => {
    const { page } = await openRound(1, 'heartbeat')
    const rowsOf = (name: string) => page.getByRole('group', { name }).locator('[data-invariant]').allInnerTexts()
    expect(await rowsOf('Liveness')).toEqual([
      expect.stringContaining('Strong completeness'),
      expect.stringContaining('Eventual accuracy'),
    ])
    expect(await rowsOf('Invariants')).toHaveLength(2)
  })

  test('keeps the size of the stage when Advanced is on', async () => {
    const { page } = await openRound(0)
    const before = await page.locator('.stage').boundingBox()
    await showSection(page, 'metrics')
    expect(await page.locator('.stage').boundingBox()).toEqual(before)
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
    await page.locator('.cluster-row', { hasText: 'Heron' }).click()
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
    const { x, y } = await locateOnStage(page, { node: 'B' })
    await page.mouse.move(x - 40, y - 30)
    await page.mouse.down()
    await page.mouse.move(x - 40, y + 40)
    await page.mouse.move(x + 40, y + 40)
    await page.mouse.move(x + 40, y - 30)
    await page.mouse.up()
    await page
      .locator('.stage-twin li', { hasText: /Partition: (?:B from A C D E|A C D E from B)/ })
      .waitFor({ state: 'attached' })
  })

  test('says so when a drawn line separates no nodes', async () => {
    const { page } = await openRound(0)
    await waitForStage(page)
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
