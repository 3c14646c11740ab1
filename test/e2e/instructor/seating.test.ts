import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, startRound } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { joinByLink } from '../journeys/steps.ts'

describe.skipIf(isMissing('chromium'))('seating', () => {
  const app = setUpApp('seating')
  const visitInstructor = ({ code, secret }: { code: string; secret: string }): Promise<Page> =>
    app.visit(`/instructor?renderer=canvas#${code}.${secret}`)

  test('seats a student with their table, in the lobby and in the briefing, and tells the instructor', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 9)
    await expectOk(students[0]!.chooseTable(7))
    await expectOk(students[1]!.chooseTable(8))
    const page = await joinByLink(app, opened.code)
    const enter = async (text: string, feedback: string): Promise<void> => {
      await page.getByLabel('Table number').fill(text)
      await page.keyboard.press('Enter')
      await page.getByText(feedback).waitFor()
    }
    await enter('seven', 'Type a number from 1 to 999')
    await enter('6', 'Nobody else is at table 6 yet.')
    await enter('7', 'At table 7 with Student 1.')
    await expectOk(instructor.command({ kind: 'brief' }))
    await page.getByRole('button', { name: 'Your table' }).click()
    await page.getByRole('dialog').getByText('At table 7 with Student 1.').waitFor()
    await enter('', 'Optional.')
    await enter('8', 'At table 8 with Student 2.')
    const view = await visitInstructor(opened)
    await view
      .locator('.seating > div', { hasText: 'Brisk Otter' })
      .getByRole('heading', { name: /Table.* 8/ })
      .waitFor()
  })

  test('lets a student who waits for a node vote, and shows them to the instructor', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 3)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'pause' }))
    const late = await app.visit(`/play?code=${opened.code}#name=${encodeURIComponent('Zoë')}`)
    await late.getByText('You play in the next one.').waitFor()
    const view = await visitInstructor(opened)
    await view.getByText('Waiting for a node: Zoë.').waitFor()
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['Somebody', 'Nobody'] }))
    await late.getByRole('button', { name: 'Nobody' }).click()
    await view
      .getByText(/1 of 4/)
      .first()
      .waitFor()
    await expectOk(instructor.command({ kind: 'dismiss' }))
    await late.getByText('You play in the next one.').waitFor()
    await view.keyboard.press('r')
    await view.locator('input[type="search"]:focus').fill('zoe')
    await expect.poll(() => view.locator('.people b').allTextContents()).toEqual(['Zoë'])
    await view.getByRole('searchbox').fill('hero')
    await expect.poll(() => view.locator('.people b').count()).toBe(3)
    await expectOk(instructor.command({ kind: 'end' }))
    await instructor.first('recordings')
    await expectOk(instructor.command({ kind: 'brief' }))
    await late.locator('.briefing-you').waitFor()
  })

  test('lists first the clusters that need help, but moves no row under the pointer or the focus', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 24)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'pause' }))
    const names = [...instructor.lobby.clusters].map(({ name }) => name)
    const page = await visitInstructor(opened)
    const rows = page.locator('.cluster-row')
    const rest = page.locator('.cluster-rest')
    const expectRows = (...clusters: number[]) =>
      expect
        .poll(() => rows.locator('> :first-child > b').allTextContents())
        .toEqual(clusters.map(cluster => names[cluster]))
    await rows.first().hover()
    await students[7]!.leave()
    await rest.getByText(/^3 more: .*1 needs help/).waitFor()
    await expectRows(0, 1, 2, 3, 4)
    await page.mouse.move(0, 0)
    await expectRows(7, 0, 1, 2, 3)

    await rows.last().focus()
    await students[6]!.leave()
    await rest.getByText('1 needs help').waitFor()
    await expectRows(7, 0, 1, 2, 3)
    await page.keyboard.press('1')
    await page.getByRole('button', { name: `${names[7]} 1 away`, pressed: true }).waitFor()

    await rest.click()
    await rows.filter({ hasText: names[5]! }).click()
    await rest.click()
    await page.mouse.move(0, 0)
    await expectRows(6, 7, 0, 1, 5)
  })
})
