import { describe, expect, test } from 'vitest'
import { expectOk, joinAt, startTestServer } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { statePanelValue } from '../student/locators.ts'
import { joinByLink, joinFromStartPage, openClass, startIdleRound } from './steps.ts'

/** How long a disconnected student keeps the seat before a bot takes it: longer than any test. */
const DROP_MS = 600_000

describe('a student', () => {
  const app = setUpApp('student', () => ({ gracePeriodMs: DROP_MS }))

  test("wins an election with a classmate's vote, and opens the replay from the debrief", async () => {
    const opened = await openClass(app)
    const ana = await joinFromStartPage(await app.laptop(), app.served.url, opened.code, 'Ana')
    const ben = await joinByLink(app, opened.code, 'Ben')
    await startIdleRound(app, opened, ana, ben)
    await statePanelValue(ana, 'Role').getByText('Follower').waitFor()
    await ana.keyboard.press('5')
    await statePanelValue(ana, 'Role').getByText('Candidate').waitFor()
    await ben.getByText('A asks for your vote in term 1').first().waitFor()
    await ben.getByRole('button', { name: /Grant/ }).click()
    await statePanelValue(ben, 'Voted for').getByText('A').waitFor()
    await ana.locator('.dock-keys button', { hasText: 'Lead' }).filter({ hasText: '2 of 2 votes' }).click()
    await statePanelValue(ana, 'Role').getByText('Leader').waitFor()

    await expectOk(opened.instructor.command({ kind: 'end' }))
    await ben.getByText('The round is over.').waitFor()
    const path = await ben.getByRole('link', { name: 'Watch your cluster from above' }).getAttribute('href')
    await ben.goto(`${app.served.url}${path}`)
    await ben.locator('.replay-digest[data-digest-ok="true"]').waitFor()
  })

  test('opens the rules with ?, and number keys do nothing while they are open', async () => {
    const opened = await openClass(app)
    const { code } = opened
    const page = await joinByLink(app, code)
    await startIdleRound(app, opened, page)
    await page.keyboard.press('?')
    await page.getByRole('dialog').getByText('Lead only with a majority').waitFor()
    await page.keyboard.press('5')
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    expect(await statePanelValue(page, 'Role').textContent()).toBe('Follower')
  })

  test('with markup in their name appears as plain text on every screen', async () => {
    const opened = await openClass(app)
    const { code } = opened
    const name = '<img src=x id=pwned>'
    const page = await joinFromStartPage(await app.laptop(), app.served.url, code, name)
    const other = await joinFromStartPage(await app.laptop(), app.served.url, code, 'Quiet Fox')
    await page.getByText(`${name}, meet your node`).waitFor()
    await other.locator('.mates').getByText(name).waitFor()
    await startIdleRound(app, opened, page, other)
    await page.locator('.state-panel').getByText(name).waitFor()
    expect((await page.locator('#pwned').count()) + (await other.locator('#pwned').count())).toBe(0)
  })

  test('returns to the same seat and state after a server restart', async () => {
    const opened = await openClass(app)
    const { code, secret } = opened
    const page = await joinByLink(app, code)
    await startIdleRound(app, opened, page)
    await page.keyboard.press('5')
    await statePanelValue(page, 'Role').getByText('Candidate').waitFor()
    const { port } = app.served.running
    await app.served.stop()
    await page.getByText('You are offline, or the server is restarting.').waitFor()
    expect(await page.locator('.dock .key').first().getAttribute('aria-disabled')).toBe('true')
    app.served = await startTestServer({ folder: app.folder, port, gracePeriodMs: DROP_MS })
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    await page.getByText('The round is paused until your instructor resumes it.').waitFor()
    await statePanelValue(page, 'Role').getByText('Candidate').waitFor()
    expect(Number(await statePanelValue(page, 'Term').textContent())).toBeGreaterThanOrEqual(1)
    const reconnectedHost = await joinAt(app.served.url, code, { role: 'instructor', secret })
    const before = await page.locator('.own-clock time').textContent()
    await expectOk(reconnectedHost.command({ kind: 'resume' }))
    await page.waitForFunction(previous => document.querySelector('.own-clock time')?.textContent !== previous, before)
  })

  test('can move the seat to a second tab and back', async () => {
    const opened = await openClass(app)
    const { code, instructor } = opened
    const first = await joinByLink(app, code)
    await startIdleRound(app, opened, first)
    const second = await first.context().newPage()
    // This browser holds the seat, so the start page offers it.
    await second.goto(`${app.served.url}/?code=${code}`)
    await second.getByRole('button', { name: 'Back to your seat, Brisk Otter' }).click()
    await statePanelValue(second, 'You are').getByText('A').waitFor()
    await first.getByText('This seat was opened in another tab').waitFor()
    await first.getByRole('button', { name: 'Play here instead' }).click()
    await statePanelValue(first, 'You are').getByText('A').waitFor()
    await second.getByText('This seat was opened in another tab').waitFor()
    await expect.poll(() => instructor.lobby.here).toBe(3)
  })

  test('is told about a wrong code, being removed, and the end of the class', async () => {
    const opened = await openClass(app)
    const { code, instructor } = opened
    const wrong = await app.laptop()
    await wrong.goto(`${app.served.url}/?code=222222`)
    await wrong.getByText('No class has this code. Check the projector.').waitFor()
    expect(await findAxeViolations(wrong)).toEqual([])
    await wrong.getByRole('button', { name: 'Join the class' }).click()
    expect(new URL(wrong.url()).pathname).toBe('/')
    // The error appears once, and the code field has the focus again.
    expect(await wrong.getByText('No class has this code.').count()).toBe(1)
    expect(await wrong.getByLabel('Code on the projector').evaluate(field => field === document.activeElement)).toBe(
      true,
    )
    const page = await joinFromStartPage(await wrong.context().newPage(), app.served.url, code, 'Brisk Otter')
    const other = await joinFromStartPage(await app.laptop(), app.served.url, code, 'Quiet Fox')
    const otter =
      [...instructor.lobby.clusters].flatMap(cluster => [...cluster.seats]).find(seat => seat.name === 'Brisk Otter')
        ?.student ?? ''
    await expectOk(instructor.command({ kind: 'remove', student: otter }))
    await page.getByText('Your instructor removed you from this class.').waitFor()
    await page.getByRole('button', { name: 'Join again' }).click()
    await page.getByRole('button', { name: 'Join the class' }).waitFor()
    await expectOk(instructor.command({ kind: 'close' }))
    await other.getByText('The class is over.').waitFor()
  })
})
