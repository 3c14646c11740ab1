// How the pages deal with a laptop's screen lock, locale, sleep and change of network.

import { describe, expect, test } from 'vitest'
import { texts as homeworkText } from '#text/homework'
import { texts as controlsText } from '#text/lesson-controls'
import { texts as playText } from '#text/play'
import { closeLater } from '../helpers/cleanup.ts'
import { createClassWithHomework } from '../e2e/homework/steps.ts'
import { expectOk, startRound, until } from '../server/harness/classroom.ts'
import { FlakyProxy } from '../server/harness/flaky-proxy.ts'
import { setUpSite } from './harness/site.ts'
import { Profile } from './harness/tab.ts'
import type { Tab } from './harness/tab.ts'
import { openClass, showSection } from './instructor/steps.ts'
import { playToWorksheets, startHomework } from './stored-data/steps.ts'

const site = setUpSite(() => ({ gracePeriodMs: 1_000 }))

/** Opens a page whose `navigator` has these properties. */
function visitWith(path: string, properties: object): Promise<Tab> {
  const profile = site.newProfile()
  profile.prepare = ({ navigator }) => Object.defineProperties(navigator, Object.getOwnPropertyDescriptors(properties))
  return profile.visit(path)
}

describe('the screen wake lock', () => {
  function fakeWakeLock() {
    const locks: { released: boolean }[] = []
    async function request() {
      const lock = { released: false, release: (): boolean => (lock.released = true) }
      locks.push(lock)
      return lock
    }
    return { request, locks, states: () => locks.map(({ released }) => (released ? 'released' : 'held')) }
  }

  async function playHomework(wakeLock: object): Promise<Tab> {
    const tab = await visitWith((await createClassWithHomework(site.url)).path, { wakeLock })
    await tab.fill(homeworkText.name, 'Ana')
    await startHomework(tab)
    return tab
  }

  test('is held by the student, the instructor and the projector until the round ends', async () => {
    const { code, secret, instructor } = await openClass(site)
    const wakeLock = fakeWakeLock()
    await (await visitWith(`/play?code=${code}#name=Ana`, { wakeLock })).find('.meet-node')
    await startRound(instructor)
    for (const page of ['instructor', 'projector']) await visitWith(`/${page}#${code}.${secret}`, { wakeLock })
    await expect.poll(wakeLock.states).toEqual(['held', 'held', 'held'])
    await expectOk(instructor.command({ kind: 'end' }))
    await site.clock.advance(100)
    await expect.poll(wakeLock.states).toEqual(['released', 'released', 'released'])
  })

  test('is requested again when the tab of a homework round becomes visible', async () => {
    const wakeLock = fakeWakeLock()
    const { window } = await playHomework(wakeLock)
    await expect.poll(wakeLock.states).toEqual(['held'])
    wakeLock.locks[0]!.released = true
    window.document.dispatchEvent(new window.Event('visibilitychange'))
    await expect.poll(wakeLock.states).toEqual(['released', 'held'])
  })

  test('can be refused without an error', async () => {
    const request = () => Promise.reject(new DOMException('The battery is low.', 'NotAllowedError'))
    await playToWorksheets(await playHomework({ request }))
  })
})

describe('a laptop', () => {
  test.for([
    { language: 'en-US@posix', languages: ['en-US@posix'] },
    { language: 'C', languages: ['C', ''] },
    { language: '', languages: undefined },
  ])('with the locale $language opens the pages that show dates', async locale => {
    const { path, tab } = await createClassWithHomework(site.url)
    await (await visitWith(path, locale)).waitForText(homeworkText.start)
    await (await visitWith(tab, locale)).find('.grades-back')
  })

  test('returns to its seat after ten minutes of sleep', async () => {
    const { code, instructor } = await openClass(site)
    const seat = () => instructor.lobby.clusters[0]?.seats[0]
    const proxy = await FlakyProxy.to(() => Number(new URL(site.url).port))
    closeLater(() => proxy.close())
    const tab = await new Profile(proxy.url).visit(`/play?code=${code}#name=Ann`)
    await tab.find('.meet-node')
    await startRound(instructor, 5, false, { level: 'L2' })
    await tab.find('.round-timer')
    tab.isClockHeld = true
    proxy.goOffline()
    await until('the silence to be noticed', () => seat()?.here === false)
    await site.clock.advance(2_000)
    await until('the bot', () => seat()?.playedBy === 'bot')
    proxy.goOnline()
    tab.sleep(600_000)
    tab.isClockHeld = false
    await tab.waitForText(playText.backAgain)
    await site.clock.advance(1_000)
    await expect.poll(seat).toMatchObject({ name: 'Ann', here: true, playedBy: 'student' })
  })

  test("updates the instructor's join link when it changes network, even after a reload during a round", async () => {
    const { instructor, openView } = await openClass(site, 1)
    await startRound(instructor)
    const view = await openView()
    await view.find('.stage-label')
    const addresses = ['10.20.3.4']
    view.profile.intercept = ({ url }) => (url.endsWith('/api/addresses') ? Response.json({ addresses }) : undefined)
    await view.reload()
    await view.find('.stage-label')
    await showSection(view, 'class')
    await view.click('button', controlsText.share.title)
    const link = () => view.all<HTMLInputElement>('dialog input')[0]?.value
    await expect.poll(link).toContain('//10.20.3.4:')
    addresses[0] = '192.168.43.17'
    await view.advance(3_000)
    await expect.poll(link).toContain('//192.168.43.17:')
  })
})
