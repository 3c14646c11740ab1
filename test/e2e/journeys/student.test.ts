import { describe, expect, test } from 'vitest'
import { expectOk, joinAt, startTestServer } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { joinByLink, joinFromStartPage, openClass, startIdleRound } from './steps.ts'
import {
  advanceToOption,
  boardSummary,
  decisionOption,
  chooseOption,
  electionButton,
  openReplay,
  startElection,
  waitForBoard,
  waitForCanvas,
  waitForDebrief,
} from '../student/steps.ts'
import { isMissing } from '../../needs.ts'

/** How long a disconnected student keeps the seat before a bot takes it: longer than any test. */
const DROP_MS = 600_000

describe.skipIf(isMissing('headless'))('a student', () => {
  const app = setUpApp('student', () => ({ gracePeriodMs: DROP_MS }))

  test("wins an election with a classmate's vote, and opens the replay from the debrief", async () => {
    const opened = await openClass(app)
    const ana = await joinFromStartPage(await app.laptop(), app.served.url, opened.code, 'Ana')
    const ben = await joinByLink(app, opened.code, 'Ben')
    await startIdleRound(app, opened, ana, ben)
    await waitForBoard(ana, 'You are a follower')
    await startElection(ana)
    await advanceToOption(ben, 'grant-vote')
    await ben.getByText('A asks for your vote in term 1').first().waitFor()
    await chooseOption(ben, 'grant-vote')
    await waitForBoard(ben, 'Your vote: A')
    await waitForBoard(ana, '2 of 3 votes')
    await advanceToOption(ana, 'become-leader')
    await chooseOption(ana, 'become-leader')
    await waitForBoard(ana, 'You lead term 1')

    await expectOk(opened.instructor.command({ kind: 'end' }))
    await waitForDebrief(ben)
    const replay = await openReplay(ben)
    await replay.locator('.replay-name[data-digest-ok="true"]').waitFor()
  })

  test('opens the rules with ?, closes them with Escape, and decides with a number key', async () => {
    const opened = await openClass(app)
    const page = await joinByLink(app, opened.code)
    await startIdleRound(app, opened, page)
    const rules = page.getByRole('complementary', { name: 'Rules' })
    await page.keyboard.press('?')
    await rules.getByText('Lead only with a majority').waitFor()
    await page.keyboard.press('Escape')
    await rules.waitFor({ state: 'detached' })
    await expectOk(opened.instructor.command({ kind: 'speed', speed: 4 }))
    await advanceToOption(page, 'start-election')
    await decisionOption(page, 'start-election').waitFor()
    await page.keyboard.press('1')
    await waitForBoard(page, 'You are a candidate')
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
    await waitForCanvas(other)
    expect((await page.locator('#pwned').count()) + (await other.locator('#pwned').count())).toBe(0)
  })

  test('returns to the same seat and state after a server restart', async () => {
    const opened = await openClass(app)
    const { code } = opened
    const page = await joinByLink(app, code)
    const classmates = await startIdleRound(app, opened, page)
    await startElection(page)
    const { port } = app.served.running
    await app.served.stop()
    await page.getByText('You are offline, or the server is restarting.').waitFor()
    await electionButton(page).press('Enter')
    await page.locator('.toast', { hasText: 'Your network is gone.' }).waitFor()
    app.served = await startTestServer({ folder: app.folder, port, gracePeriodMs: DROP_MS })
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    await page.getByText('The round resumes when most students are back.').waitFor()
    await waitForBoard(page, 'You are a candidate')
    expect(await boardSummary(page).textContent()).toContain('in term 1.')
    const timePlayed = async () => (await page.locator('.round-timer').innerText()).split(' ')[0]
    const before = await timePlayed()
    for (const classmate of classmates)
      await joinAt(app.served.url, code, { role: 'student', name: '', token: (await classmate.first('welcome')).token })
    await expect.poll(timePlayed).not.toBe(before)
  })

  test('can move the seat to a second tab and back', { tags: 'slow' }, async () => {
    const opened = await openClass(app)
    const { code, instructor } = opened
    const first = await joinByLink(app, code)
    await startIdleRound(app, opened, first)
    const second = await first.context().newPage()
    // This browser holds the seat, so the start page offers it.
    await second.goto(`${app.served.url}/?code=${code}`)
    await second.getByRole('button', { name: 'Back to your seat, Brisk Otter' }).click()
    await second.locator('.play-board').getByText('You are A.').waitFor()
    await first.getByText('This seat was opened in another tab').waitFor()
    await first.getByRole('button', { name: 'Play here instead' }).click()
    await first.locator('.play-board').getByText('You are A.').waitFor()
    await second.getByText('This seat was opened in another tab').waitFor()
    await expect.poll(() => instructor.lobby.here).toBe(3)
  })

  test('is told about a wrong code, being removed, and the end of the class', { tags: 'slow' }, async () => {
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
    expect(await wrong.getByLabel('Type the code').evaluate(field => field === document.activeElement)).toBe(true)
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
