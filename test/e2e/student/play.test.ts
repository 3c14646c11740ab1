import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { FlakyProxy } from '../../server/harness/flaky-proxy.ts'
import { joinByLink, joinFromStartPage, openClass } from '../journeys/steps.ts'
import {
  advanceToOption,
  boardSummary,
  chooseOption,
  openCoach,
  openDetails,
  openReplay,
  skipCoach,
  skipCoachButton,
  startElection,
  waitForBoard,
  waitForCanvas,
  waitForDebrief,
  waitForRound,
  readSeatLink,
} from './steps.ts'

/** Tests the student pages in a real browser against a real server. The instructor connects through the SDK. */

const lowScreens = [SHORT_VIEWPORT, { width: 1024, height: 600 }]

describe.skipIf(isMissing('chromium'))('a student', () => {
  const app = setUpApp('play', () => ({ gracePeriodMs: 60_000, newSeed: () => 1 }))

  const joinFromStart = (page: Page, code: string, name: string, url = app.served.url): Promise<Page> =>
    joinFromStartPage(page, url, code, name)
  const classWithInstructor = () => openClass(app)
  const joinClass = (code: string): Promise<Page> => joinByLink(app, code)

  async function startRoundFor(instructor: TestPage, page: Page, missionId = 'election'): Promise<void> {
    await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 3 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await openCoach(page)
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await waitForRound(page)
  }

  const actionsOfStudents = (instructor: TestPage) =>
    instructor
      .all('facts')
      .flatMap(({ facts }) => facts)
      .filter(fact => fact.kind === 'acted' && fact.rule === null)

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

  async function fits(page: Page): Promise<void> {
    for (const size of lowScreens) {
      await page.setViewportSize(size)
      await page.evaluate(
        () =>
          new Promise(resolve => {
            requestAnimationFrame(() => requestAnimationFrame(resolve))
          }),
      )
      expect(await overflowing(page)).toEqual([])
    }
    await page.setViewportSize(LAPTOP_VIEWPORT)
  }

  test('joins, is briefed, starts an election and reaches the replay, with no screen scrolling', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinFromStart(await app.laptop(), code, 'Brisk Otter')
    await page.getByText('You are A.').first().waitFor()
    await fits(page)
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await skipCoachButton(page).waitFor()
    await fits(page)
    await openCoach(page)
    await fits(page)
    await skipCoach(page)
    await page.getByText('Only the leader may serve').waitFor()
    await fits(page)
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await waitForBoard(page, 'You are a follower')
    await waitForCanvas(page)
    await fits(page)
    await startElection(page)
    expect(await boardSummary(page).textContent()).toContain('in term 1.')
    await expect
      .poll(() => actionsOfStudents(instructor))
      .toMatchObject([{ node: 'A', action: { kind: 'start-election' } }])
    await fits(page)
    await expectOk(instructor.command({ kind: 'end' }))
    await waitForDebrief(page)
    await fits(page)
    const replay = await openReplay(page)
    await replay.locator('.replay-name[data-digest-ok="true"]').waitFor()
    await openDetails(page)
    await expect.poll(() => page.locator('.debrief-questions li').count()).toBe(3)
  })

  test('gets a form for an action that needs a number, cancelled by Escape and submitted by Enter', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinClass(code)
    await startRoundFor(instructor, page, 'heartbeat')
    const field = page.locator('.action-form input:focus')
    await page.getByRole('button', { name: 'Change your heartbeat interval' }).press('Enter')
    // The slider starts at the current interval.
    expect(await field.inputValue()).toBe('6000')
    await page.keyboard.press('Escape')
    await page.locator('.action-form').waitFor({ state: 'detached' })
    // The focus is back on the button that opened the form.
    await page.keyboard.press('Enter')
    await field.press('ArrowRight')
    await page.keyboard.press('Enter')
    await expect
      .poll(() => actionsOfStudents(instructor))
      .toMatchObject([{ action: { kind: 'set-interval', intervalMs: 7_000 } }])
  })

  test('redirects a client to a peer', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinClass(code)
    await startRoundFor(instructor, page)
    await advanceToOption(page, 'redirect')
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    const leader = /Redirect to (\w)/.exec(await page.locator('[data-option="redirect"]').innerText())?.[1]
    await chooseOption(page, 'redirect')
    if (leader === undefined) await chooseOption(page, 'C')
    await page.locator('.tally-line.is-declined[data-count="1"]').waitFor()
    await page.getByRole('button', { name: 'Messages' }).click()
    await page
      .locator('.last-answers')
      .getByText(`sent on to ${leader ?? 'C'}`)
      .waitFor()
  })

  test('who joins late is pointed to the rules, with the mission, level and glossary', async () => {
    const { code, instructor } = await classWithInstructor()
    const first = await joinClass(code)
    await startRoundFor(instructor, first)
    // The class URL, as typed from the projector view.
    const page = await app.laptop()
    await page.goto(`${app.served.url}/${code.toLowerCase()}`)
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByText('The round is under way. Open “Rules”').waitFor()
    await page.keyboard.press('?')
    const sheet = page.getByRole('complementary', { name: 'Rules' })
    for (const text of [
      'Only the leader may serve',
      'Vote once per term,',
      'Level 2.',
      'Left to you',
      'Otherwise deny the vote, and include your current term.',
      'Runs by itself',
      'A leader sends a heartbeat every 6 s.',
      'A numbered period',
    ])
      await sheet.getByText(text).first().waitFor()
  })

  test('without a seat is offered practice, whether returning to a full round or joining it', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinClass(code)
    const seatUrl = page.url()
    await page.goto('about:blank')
    await expect.poll(() => instructor.lobby.here).toBe(0)
    for (const name of ['Ada', 'Bo', 'Cy']) await joinAt(app.served.url, code, { role: 'student', name })
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await page.goto(seatUrl)
    await page.getByText('Every seat of this round is taken.').waitFor()
    await fits(page)
    expect(await page.getByRole('link', { name: 'Learn on your own' }).getAttribute('href')).toBe('/solo')
    await openCoach(page)
    const late = await app.laptop()
    await late.goto(`${app.served.url}/play?code=${code}#name=Late`)
    await late.getByText('Every seat of this round is taken.').waitFor()
    expect(await late.getByRole('link', { name: 'Learn on your own' }).getAttribute('href')).toBe('/solo')
    // The coach closes when the class moves on.
    await expectOk(instructor.command({ kind: 'end' }))
    await page.getByText('The round is over.').waitFor()
    await late.getByText('The round is over.').waitFor()
  })

  test('is told when the network silently fails and when it returns', async () => {
    const { code, instructor } = await classWithInstructor()
    const proxy = await FlakyProxy.to(() => app.served.running.port)
    const page = await joinFromStart(await app.laptop(), code, 'Brisk Otter', proxy.url)
    await startRoundFor(instructor, page)
    await waitForCanvas(page)
    proxy.goOffline()
    await page.getByText('Your network is gone', { exact: true }).waitFor()
    proxy.goOnline()
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    await startElection(page)
    await page.close()
    proxy.close()
  })

  test('who presses Back is offered the same seat instead of a second one', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinFromStart(await app.laptop(), code, 'Brisk Otter')
    await page.getByText('You are A.').first().waitFor()
    await page.goBack()
    await page.getByRole('button', { name: 'Back to your seat, Brisk Otter' }).click()
    await page.getByText('You are A.').first().waitFor()
    expect(
      [...instructor.lobby.clusters].flatMap(cluster => [...cluster.seats]).filter(seat => seat.name !== '').length,
    ).toBe(1)
  })

  test('can move the seat and its state to another laptop by URL', async () => {
    const { code, instructor } = await classWithInstructor()
    const first = await joinClass(code)
    await fits(first)
    const address = await readSeatLink(first)
    await startRoundFor(instructor, first)
    await startElection(first)
    const second = await app.laptop()
    await second.goto(address)
    await second.getByRole('button', { name: 'Yes, I am' }).click()
    await second.locator('.play-board').getByText('You are A.').waitFor()
    await waitForBoard(second, 'You are a candidate')
    await first.getByText('This seat was opened in another tab').waitFor()
    expect(instructor.lobby.here).toBe(1)
    // An unknown token is rejected and does not overwrite the stored seat.
    await second.goto(address.replace(/seat=[^&]+/, `seat=${'0'.repeat(16)}.${'x'.repeat(24)}`))
    await second.getByRole('button', { name: 'Take that seat instead' }).click()
    await second.getByRole('button', { name: 'Join again' }).waitFor()
    await second.goto(`${app.served.url}/play?code=${code}`)
    await second.locator('.play-board').getByText('You are A.').waitFor()
  })

  test('sees a countdown and a prediction question after a crash, and restarts with the persisted state', async () => {
    const { code, instructor } = await classWithInstructor()
    const page = await joinClass(code)
    await startRoundFor(instructor, page)
    await startElection(page)
    // Run slowly, so that a slow machine can check everything before the restart.
    await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 15_000 }),
    )
    await page.getByRole('heading', { name: 'You have crashed.' }).waitFor()
    await page.getByText('You restart in').waitFor()
    await fits(page)
    expect(await page.locator('.board-handle').count()).toBe(0)
    await chooseOption(page, 'Term')
    await chooseOption(page, '95')
    await fits(page)
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await page.getByRole('heading', { name: 'You have crashed.' }).waitFor({ state: 'detached' })
    await waitForBoard(page, 'You are a follower')
    expect(await boardSummary(page).textContent()).toMatch(/in term [1-9]/)
    expect(await page.locator('.toast').textContent()).toMatch(/(Votes|Timeout).* You were certain\./)
  })

  test('gets the dark theme by default, and a chosen theme persists', async () => {
    const { code } = await classWithInstructor()
    const page = await joinClass(code)
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark')
    await page.getByRole('button', { name: 'Light colours' }).click()
    expect(await page.locator('html').getAttribute('data-theme')).toBe('light')
    await page.reload()
    await page.getByRole('button', { name: 'Dark colours' }).waitFor()
    expect(await page.locator('html').getAttribute('data-theme')).toBe('light')
  })

  test('who presses Join before the lookup finishes joins as soon as it does', async () => {
    const page = await app.laptop()
    const { code } = await openClassAt(app.served.url)
    let answer = (): void => undefined
    const answered = new Promise<void>(resolve => {
      answer = resolve
    })
    await page.route(`**/api/classes/${code}`, async route => {
      await answered
      await route.continue()
    })
    await page.goto(app.served.url)
    await page.getByLabel('Type the code').pressSequentially(code)
    await page.keyboard.press('Enter')
    await page.getByText('You join as soon as it is found.').waitFor()
    answer()
    await page.waitForURL(/\/play/)
  })
})
