import { describe, expect, test } from 'vitest'
import { done, joinAt, serve } from '../../server/harness/classroom.ts'
import { barriers } from '../../shots/axe.ts'
import { site } from '../browser.ts'
import { plate } from '../student/sliders.ts'
import { joinByLink, joinFromStartPage, openClass, startIdleRound } from './steps.ts'

/** How long a disconnected student keeps the seat before a bot takes it: longer than any test. */
const DROP_MS = 600_000

describe('a student', () => {
  const at = site('student', () => ({ gracePeriodMs: DROP_MS }))

  test("wins an election with a classmate's vote, and opens the replay from the debrief", async () => {
    const opened = await openClass(at)
    const ana = await joinFromStartPage(await at.laptop(), at.served.url, opened.code, 'Ana')
    const ben = await joinByLink(at, opened.code, 'Ben')
    await startIdleRound(at, opened, ana, ben)
    await plate(ana, 'Role').getByText('Follower').waitFor()
    await ana.keyboard.press('5')
    await plate(ana, 'Role').getByText('Candidate').waitFor()
    await ben.getByText('A asks for your vote in term 1').first().waitFor()
    await ben.getByRole('button', { name: /Grant/ }).click()
    await plate(ben, 'Voted for').getByText('A').waitFor()
    await ana.locator('.dock-keys button', { hasText: 'Lead' }).filter({ hasText: '2 of 2 votes' }).click()
    await plate(ana, 'Role').getByText('Leader').waitFor()

    await done(opened.instructor.command({ kind: 'end' }))
    await ben.getByText('The round is over.').waitFor()
    const path = await ben.getByRole('link', { name: 'Watch your cluster from above' }).getAttribute('href')
    await ben.goto(`${at.served.url}${path}`)
    await ben.locator('.replay-digest[data-digest-ok="true"]').waitFor()
  })

  test('opens the rules with ?, and number keys do nothing while they are open', async () => {
    const opened = await openClass(at)
    const { code } = opened
    const page = await joinByLink(at, code)
    await startIdleRound(at, opened, page)
    await page.keyboard.press('?')
    await page.getByRole('dialog').getByText('Lead with a majority,').waitFor()
    await page.keyboard.press('5')
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    expect(await plate(page, 'Role').textContent()).toBe('Follower')
  })

  test('with markup in their name appears as plain text on every screen', async () => {
    const opened = await openClass(at)
    const { code } = opened
    const name = '<img src=x id=pwned>'
    const page = await joinFromStartPage(await at.laptop(), at.served.url, code, name)
    const other = await joinFromStartPage(await at.laptop(), at.served.url, code, 'Quiet Fox')
    await page.getByText(`${name}, meet your node`).waitFor()
    await other.locator('.mates').getByText(name).waitFor()
    await startIdleRound(at, opened, page, other)
    await page.locator('.plate').getByText(name).waitFor()
    expect((await page.locator('#pwned').count()) + (await other.locator('#pwned').count())).toBe(0)
  })

  test('returns to the same seat and state after a server restart', async () => {
    const opened = await openClass(at)
    const { code, secret } = opened
    const page = await joinByLink(at, code)
    await startIdleRound(at, opened, page)
    await page.keyboard.press('5')
    await plate(page, 'Role').getByText('Candidate').waitFor()
    const { port } = at.served.running
    await at.served.stop()
    await page.getByText('Your network is gone, or the server restarts.').waitFor()
    expect(await page.locator('.dock .key').first().getAttribute('aria-disabled')).toBe('true')
    at.served = await serve({ folder: at.folder, port, gracePeriodMs: DROP_MS })
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    await page.getByText('The world stands still. Your instructor will set it going.').waitFor()
    await plate(page, 'Role').getByText('Candidate').waitFor()
    expect(Number(await plate(page, 'Term').textContent())).toBeGreaterThanOrEqual(1)
    const again = await joinAt(at.served.url, code, { role: 'host', secret })
    const before = await page.locator('.own-clock time').textContent()
    await done(again.command({ kind: 'resume' }))
    await page.waitForFunction(shown => document.querySelector('.own-clock time')?.textContent !== shown, before)
  })

  test('can move the seat to a second tab and back', async () => {
    const opened = await openClass(at)
    const { code, instructor } = opened
    const first = await joinByLink(at, code)
    await startIdleRound(at, opened, first)
    const second = await first.context().newPage()
    // This browser holds the seat, so the start page offers it.
    await second.goto(`${at.served.url}/?code=${code}`)
    await second.getByRole('button', { name: 'Back to your seat, Brisk Otter' }).click()
    await plate(second, 'You are').getByText('A').waitFor()
    await first.getByText('This seat was opened in another tab').waitFor()
    await first.getByRole('button', { name: 'Play here instead' }).click()
    await plate(first, 'You are').getByText('A').waitFor()
    await second.getByText('This seat was opened in another tab').waitFor()
    await expect.poll(() => instructor.lobby.here).toBe(3)
  })

  test('is told about a wrong code, being removed, and the end of the class', async () => {
    const opened = await openClass(at)
    const { code, instructor } = opened
    const wrong = await at.laptop()
    await wrong.goto(`${at.served.url}/?code=222222`)
    await wrong.getByText('This code has no class. Check the wall.').waitFor()
    expect(await barriers(wrong)).toEqual([])
    await wrong.getByRole('button', { name: 'Join the class' }).click()
    expect(new URL(wrong.url()).pathname).toBe('/')
    // The error appears once, and the code field has the focus again.
    expect(await wrong.getByText('This code has no class.').count()).toBe(1)
    expect(await wrong.getByLabel('Code on the wall').evaluate(field => field === document.activeElement)).toBe(true)
    const page = await joinFromStartPage(await wrong.context().newPage(), at.served.url, code, 'Brisk Otter')
    const other = await joinFromStartPage(await at.laptop(), at.served.url, code, 'Quiet Fox')
    const otter =
      [...instructor.lobby.clusters].flatMap(cluster => [...cluster.seats]).find(seat => seat.name === 'Brisk Otter')
        ?.student ?? ''
    await done(instructor.command({ kind: 'remove', student: otter }))
    await page.getByText('Your instructor took you out of this class.').waitFor()
    await page.getByRole('button', { name: 'Join again' }).click()
    await page.getByRole('button', { name: 'Join the class' }).waitFor()
    await done(instructor.command({ kind: 'close' }))
    await other.getByText('The class is over.').waitFor()
  })
})
