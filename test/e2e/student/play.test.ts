import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { done, joinAt, openAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { laptop, low, site } from '../browser.ts'
import { Air } from '../../server/harness/air.ts'
import { plate } from './sliders.ts'
import { joinByLink, joinFromStartPage, openClass } from '../journeys/steps.ts'

/** A student's pages in a real browser, against a real server; the instructor comes by the SDK. */

const lowScreens = [low, { width: 1024, height: 600 }]

describe.skipIf(needs('chromium'))('a student', () => {
  /** The luck of the rounds to come. */
  let seed = 1
  const at = site('play', () => ({ dropMs: 60_000, newSeed: () => seed }))

  const joinFromStart = (page: Page, code: string, name: string, url = at.served.url): Promise<Page> =>
    joinFromStartPage(page, url, code, name)
  const classWithHost = () => openClass(at)
  const joined = (code: string): Promise<Page> => joinByLink(at, code)

  async function toRound(host: TestPage, page: Page): Promise<void> {
    await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 3 }))
    await done(host.command({ kind: 'brief' }))
    await page.getByText('Rules of an election').waitFor()
    await done(host.command({ kind: 'start', chaos: false }))
    await page.getByRole('region', { name: 'Peers tell you' }).waitFor()
  }

  /** Moves the dial of the open form up by one second from where it stands, and sets it. */
  const anotherTimeout = async (page: Page): Promise<void> => {
    const seconds = Number(await page.getByLabel('Wait for a leader').inputValue()) / 1_000
    await page.getByLabel('Wait for a leader').press('ArrowRight')
    await page.keyboard.press('Enter')
    await plate(page, 'Timeout')
      .getByText(`${seconds + 1} s`)
      .waitFor()
  }

  /** What would have to be scrolled to be seen. After a round more stands below the reveal, on purpose. */
  const overflowing = (page: Page): Promise<string[]> =>
    page.evaluate(() =>
      [...document.querySelectorAll(':not(.after-round)')]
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
    await page.setViewportSize(laptop)
  }

  test('joins, is briefed, stands for election with one key, and finds the way to the replay; every screen fits without scroll bars', async () => {
    const { code, host } = await classWithHost()
    const page = await joinFromStart(await at.laptop(), code, 'Brisk Otter')
    await page.getByText('You are A.').first().waitFor()
    await fits(page)
    await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 5 }))
    await done(host.command({ kind: 'brief' }))
    await page.getByText('Your cluster needs one leader').waitFor()
    await fits(page)
    await done(host.command({ kind: 'start', chaos: false }))
    await plate(page, 'Role').getByText('Follower').waitFor()
    await page.locator('.stage canvas').waitFor()
    await fits(page)
    await page.keyboard.press('5')
    await plate(page, 'Role').getByText('Candidate').waitFor()
    expect(await plate(page, 'Term').textContent()).toBe('1')
    expect(await plate(page, 'Voted for').textContent()).toBe('A')
    const acted = host
      .all('facts')
      .flatMap(({ facts }) => facts)
      .find(fact => fact.kind === 'acted' && fact.rule === null)
    expect(acted).toMatchObject({ node: 'A', action: { kind: 'stand' } })
    await fits(page)
    await done(host.command({ kind: 'end' }))
    await page.getByText('The round is over.').waitFor()
    const way = page.getByRole('link', { name: 'Watch your cluster from above' })
    await way.waitFor()
    await fits(page)
    const recording = await fetch(
      `${at.served.url}/api/recordings/${(await way.getAttribute('href'))?.split('/').pop()}`,
    )
    expect(await recording.text()).toContain('netsplit-recording')
    await expect.poll(() => page.locator('.debrief-questions li').count()).toBe(3)
  })

  test('a key that needs a number opens a form; Escape closes it, Enter does it', async () => {
    const { code, host } = await classWithHost()
    const page = await joined(code)
    await toRound(host, page)
    await done(host.command({ kind: 'pause' }))
    await page.getByRole('button', { name: 'Change timeout' }).waitFor()
    await page.keyboard.press('6')
    // It begins at the timeout that holds; the first of a round may be less than can be set.
    const seconds = Number.parseInt((await plate(page, 'Timeout').textContent()) ?? '', 10)
    expect(Number(await page.getByLabel('Wait for a leader').inputValue())).toBe(Math.max(10, seconds) * 1_000)
    await page.keyboard.press('Escape')
    await page.getByLabel('Wait for a leader').waitFor({ state: 'detached' })
    await done(host.command({ kind: 'resume' }))
    await page.keyboard.press('6')
    await anotherTimeout(page)
  })

  test('a customer is sent on with a key; where no leader is known, a letter says to whom', async () => {
    const { code, host } = await classWithHost()
    const page = await joined(code)
    // Customers choose their node by themselves. With this luck one comes here after a second, and not after a minute.
    seed = 168
    await toRound(host, page)
    seed = 1
    await page.getByRole('button', { name: 'Redirect' }).waitFor()
    await done(host.command({ kind: 'speed', speed: 0.25 }))
    await page.getByRole('button', { name: 'Redirect' }).click()
    // Which of the two comes depends on whether a leader is known by now: wait for either.
    const asks = page.getByRole('group', { name: 'To whom?' })
    const sent = page.locator('.answers').getByText(/sent on to [ABC]/)
    await asks.or(sent).first().waitFor()
    if ((await asks.count()) > 0) await page.keyboard.press('c')
    await sent.waitFor()
  })

  test('who comes late is told where the briefing is, and finds the screen, the mission, the level and the words there', async () => {
    const { code, host } = await classWithHost()
    const first = await joined(code)
    await toRound(host, first)
    // The address of the class, as somebody types it who sees the wall.
    const page = await at.laptop()
    await page.goto(`${at.served.url}/${code.toLowerCase()}`)
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByText('The round is under way. Press ?').waitFor()
    await page.keyboard.press('?')
    const sheet = page.getByRole('dialog', { name: 'Who leads?' })
    for (const words of [
      'Left: your peers tell you.',
      'Your cluster needs one leader',
      'One vote a term.',
      'Level 2.',
      'Left to you',
      'Otherwise deny, and say your term.',
      'Runs by itself',
      'A leader sends a heartbeat every 6 s.',
      'A numbered period',
    ])
      await sheet.getByText(words).first().waitFor()
  })

  test('without a seat there is something to do: for who comes back into a full round, and for who comes anew', async () => {
    const { code, host } = await classWithHost()
    const page = await joined(code)
    const back = page.url()
    await page.goto('about:blank')
    await expect.poll(() => host.lobby.here).toBe(0)
    for (const name of ['Ada', 'Bo', 'Cy']) await joinAt(at.served.url, code, { role: 'student', name })
    await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 3 }))
    await done(host.command({ kind: 'brief' }))
    await done(host.command({ kind: 'start', chaos: false }))
    await page.goto(back)
    await page.getByText('Every seat of this round is taken.').waitFor()
    await fits(page)
    expect(await page.getByRole('link', { name: 'Practise alone' }).getAttribute('href')).toBe('/solo')
    await page.getByRole('button', { name: 'Play the 90 seconds' }).click()
    await page.getByText('1 of 10').waitFor()
    const late = await at.laptop()
    await late.goto(`${at.served.url}/play?code=${code}#name=Late`)
    await late.getByText('This class is full').waitFor()
    expect(await late.getByRole('link', { name: 'Play the 90 seconds' }).getAttribute('href')).toBe('/solo#tutorial')
    // The class takes along who practises.
    await done(host.command({ kind: 'end' }))
    await page.getByText('The round is over.').waitFor()
  })

  test('a network that dies without a word is noticed, and its return too', async () => {
    const { code, host } = await classWithHost()
    const air = await Air.to(() => at.served.running.port)
    const page = await joinFromStart(await at.laptop(), code, 'Brisk Otter', air.url)
    await toRound(host, page)
    await page.locator('.stage-host canvas').waitFor()
    air.leaveRange()
    await page.getByText('Your network is gone', { exact: true }).waitFor()
    air.comeBack()
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    await page.getByRole('button', { name: 'Change timeout' }).click()
    await anotherTimeout(page)
    await page.close()
    air.close()
  })

  test('whoever presses Back finds the way to their seat, and takes no second one', async () => {
    const { code, host } = await classWithHost()
    const page = await joinFromStart(await at.laptop(), code, 'Brisk Otter')
    await page.getByText('You are A.').first().waitFor()
    await page.goBack()
    await page.getByRole('button', { name: 'Back to your seat, Brisk Otter' }).click()
    await page.getByText('You are A.').first().waitFor()
    expect(
      [...host.lobby.clusters].flatMap(cluster => [...cluster.seats]).filter(seat => seat.name !== '').length,
    ).toBe(1)
  })

  test('another laptop has the seat, with all that was done, by the address of the page', async () => {
    const { code, host } = await classWithHost()
    const first = await joined(code)
    await fits(first)
    await toRound(host, first)
    await first.keyboard.press('5')
    await plate(first, 'Role').getByText('Candidate').waitFor()
    const address = first.url()
    const second = await at.laptop()
    await second.goto(address)
    await second.getByRole('button', { name: 'Yes, I am' }).click()
    await plate(second, 'You are').getByText('A').waitFor()
    await plate(second, 'Role').getByText('Candidate').waitFor()
    await first.getByText('This seat was opened in another tab').waitFor()
    expect(host.lobby.here).toBe(1)
    // A token that nobody has opens nothing, and costs this browser no seat that it keeps.
    await second.goto(address.replace(/seat=[^&]+/, `seat=${'0'.repeat(16)}.${'x'.repeat(24)}`))
    await second.getByRole('button', { name: 'Take that seat instead' }).click()
    await second.getByRole('button', { name: 'Join again' }).waitFor()
    await second.goto(`${at.served.url}/play?code=${code}`)
    await plate(second, 'You are').getByText('A').waitFor()
  })

  test('a crashed node is dark, counts down, asks one question, and comes back with its disk', async () => {
    const { code, host } = await classWithHost()
    const page = await joined(code)
    await toRound(host, page)
    await page.keyboard.press('5')
    await plate(page, 'Role').getByText('Candidate').waitFor()
    // Slowly, so that all of it can be read on a machine that is slow itself.
    await done(host.command({ kind: 'speed', speed: 0.25 }))
    await done(host.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 15_000 }))
    await page.getByRole('heading', { name: 'You have crashed.' }).waitFor()
    await page.getByText('You restart in').waitFor()
    await fits(page)
    expect(await page.locator('.key').count()).toBe(0)
    await page.locator('.prediction').getByRole('radio', { name: 'Term' }).click()
    await page.locator('.prediction').getByRole('radio', { name: 'Certain' }).click()
    await fits(page)
    await done(host.command({ kind: 'speed', speed: 4 }))
    await page.getByRole('heading', { name: 'You have crashed.' }).waitFor({ state: 'detached' })
    await plate(page, 'Role').getByText('Follower').waitFor()
    expect(Number(await plate(page, 'Term').textContent())).toBeGreaterThanOrEqual(1)
    expect(await page.locator('.said').textContent()).toMatch(/(Votes|Timeout).* You were certain\./)
  })

  test('colours are dark until somebody chooses, and the choice is kept', async () => {
    const { code } = await classWithHost()
    const page = await joined(code)
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark')
    await page.getByRole('button', { name: 'Light colours' }).click()
    expect(await page.locator('html').getAttribute('data-theme')).toBe('light')
    await page.reload()
    await page.getByRole('button', { name: 'Dark colours' }).waitFor()
    expect(await page.locator('html').getAttribute('data-theme')).toBe('light')
  })

  test('whoever presses Join before the class is found goes in as soon as it is', async () => {
    const page = await at.laptop()
    const { code } = await openAt(at.served.url)
    let answer = (): void => undefined
    const answered = new Promise<void>(wake => {
      answer = wake
    })
    await page.route(`**/api/classes/${code}`, async route => {
      await answered
      await route.continue()
    })
    await page.goto(at.served.url)
    await page.getByLabel('Code on the wall').pressSequentially(code)
    await page.keyboard.press('Enter')
    await page.getByText('You go in as soon as it is found.').waitFor()
    answer()
    await page.waitForURL(/\/play/)
  })
})
