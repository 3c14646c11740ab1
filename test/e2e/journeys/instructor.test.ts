import { describe, expect, test } from 'vitest'
import { expectOk } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { openClass, setUpIdleRound, startIdleRound } from './steps.ts'
import { chooseSingleRound, showAdvanced, showClassActions, showDrawerSection } from '../instructor/steps.ts'
import { endRound, healButton, invariantRow, openFault, showSection } from '../instructor/round-steps.ts'
import { isMissing } from '../../needs.ts'

describe.skipIf(isMissing('headless'))('an instructor', () => {
  const app = setUpApp('instructor')

  /** Starts an idle round from the instructor view. */
  async function startRound() {
    const opened = await openClass(app)
    const students = await setUpIdleRound(app, opened, 0)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.getByText('3 students have joined').waitFor()
    await chooseSingleRound(page, 'election')
    await page.getByRole('button', { name: 'Start the briefing' }).click()
    await page.getByRole('button', { name: 'Start the round' }).click()
    await page.locator('.stage canvas').waitFor()
    await page.locator('.stage-label').nth(2).waitFor()
    return { page, students }
  }

  test('opens a class, and the key in a link is removed from the address bar', async () => {
    const page = await app.visit('/instructor')
    await page.getByLabel('Name of the class').fill('Thursday group')
    await page.getByRole('button', { name: 'Open the class' }).click()
    await page.getByText('Thursday group').waitFor()
    const code = new URL(page.url()).hash.slice(1)
    expect(code).toMatch(/^[2-9A-HJ-NP-Z]{6}$/)
    await page.getByLabel(`Code ${[...code].join(' ')}`).waitFor()
    const storedJson = await page.evaluate(() => localStorage.getItem('netsplit-host-classes') ?? '')
    const storedClasses: unknown = JSON.parse(storedJson)
    expect(storedClasses).toMatchObject([{ code, title: 'Thursday group' }])
    const key = (storedClasses as { secret: string }[])[0]?.secret ?? ''
    const other = await app.visit(`/instructor#${code}.${key}`)
    await other.getByText('Thursday group').waitFor()
    expect(other.url()).not.toContain(key)
    await other.reload()
    await other.getByText('Thursday group').waitFor()
  })

  test('partitions the cluster, and heals it', async () => {
    const { page } = await startRound()
    await showSection(page, 'faults')
    await openFault(page, 'partition')
    await page.getByLabel('Lasts').selectOption('until healed')
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await page.locator('.fault-chip', { hasText: 'until healed' }).waitFor()
    await page.locator('.stage-twin li', { hasText: 'Partition:' }).waitFor({ state: 'attached' })
    await healButton(page, 'Partition').click()
    await page.getByText('No fault is active').waitFor()
    await page.locator('.stage-twin li', { hasText: 'Partition:' }).waitFor({ state: 'detached' })
  })

  test('sees the violation when a student leads without a majority, and opens it in the replay', async () => {
    const { page, students } = await startRound()
    const sentence = 'A led term 1 with 1 of 3 votes (only its own), but a majority is 2.'
    await page.locator('.safety-verdict', { hasText: 'Not exercised' }).waitFor()
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    await expectOk(students[0]!.act({ kind: 'become-leader' }))
    await page.locator('.first-cause', { hasText: sentence }).waitFor()
    await page.getByRole('heading', { name: /^Heron violated “.+”$/ }).waitFor()
    await invariantRow(page, 'quorum-to-lead', 'broken').waitFor()
    await endRound(page)
    await showAdvanced(page)
    const path = await page.getByRole('link', { name: 'Watch it happen' }).first().getAttribute('href')
    await page.goto(`${app.served.url}${path}`)
    await page.locator('.seq-drawing').waitFor()
    for (const key of ['End', 'ArrowLeft']) await page.keyboard.press(key)
    await page.locator('.story-step-sentence', { hasText: sentence }).waitFor()
  })

  test(
    'ends the round, finds its replay after a reload, and briefs the same students again',
    { tags: 'slow' },
    async () => {
      const { page, students } = await startRound()
      await endRound(page)
      await page.getByRole('heading', { name: 'After round 1' }).waitFor()
      await showAdvanced(page)
      const link = page.getByRole('link', { name: /^Watch / }).first()
      await link.waitFor()
      const id = (await link.getAttribute('href'))?.replace('/replay/', '') ?? ''
      expect((await fetch(`${app.served.url}/api/recordings/${id}`)).status).toBe(200)
      await page.reload()
      await page.getByRole('heading', { name: 'After round 1' }).waitFor()
      await page
        .getByRole('link', { name: /^Watch / })
        .first()
        .waitFor()
      await showDrawerSection(page, 'Next round')
      await page.getByRole('button', { name: 'Start the briefing' }).click()
      await page.getByRole('button', { name: 'Start the round' }).waitFor()
      expect(students.every(student => student.closed === null)).toBe(true)
      await showClassActions(page)
      await page.getByRole('button', { name: 'Close the class' }).click()
      await page.getByRole('button', { name: 'Yes, close for everybody' }).click()
      await page.getByText('The class is over').waitFor()
    },
  )

  test('asks a question on the projector, which counts the answers and names nobody', async () => {
    const opened = await openClass(app)
    const [student] = await startIdleRound(app, opened)
    const { links } = await opened.instructor.first('instructorWelcome')
    const projector = await app.visit(`/projector#${opened.code}.${links?.projector}`)
    await expectOk(opened.instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'nobody'] }))
    await projector.getByText('0 of 3 have answered').waitFor()
    const { question } = await student!.first('question', ({ question }) => question !== null)
    student!.room.send('answer', { seq: 1, question: question?.n, option: 2, confidence: 80 })
    await projector.getByText('1 of 3 ha').waitFor()
    expect(await projector.locator('body').innerText()).not.toMatch(/Student \d/)
  })
})
