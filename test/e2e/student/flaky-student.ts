import type { Page } from 'playwright-core'
import { afterEach } from 'vitest'
import { FlakyProxy } from '../../server/harness/flaky-proxy.ts'
import { expectOk, joinAt, openClassAt, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { visit } from '../browser.ts'
import type { TestApp } from '../browser.ts'
import { waitForCanvas, waitForRound } from './steps.ts'

/** A student, Ann, in a running round and connected through her own `FlakyProxy`. */
export interface FlakyStudent {
  page: Page
  proxy: FlakyProxy
  instructor: TestPage
  code: string
  secret: string
}

/**
 * Returns a function that starts a round with Ann in it. Her pages and proxies are closed after each test of the
 * enclosing `describe`.
 */
export function setUpFlakyStudent(app: TestApp): (mission?: string, speed?: 0.25) => Promise<FlakyStudent> {
  const proxies: FlakyProxy[] = []
  const openPages: Page[] = []
  afterEach(async () => {
    for (const page of openPages.splice(0)) await page.context().close()
    for (const proxy of proxies.splice(0)) proxy.close()
  })
  return async (mission = 'election', speed) => {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
    const proxy = await FlakyProxy.to(() => app.served.running.port)
    proxies.push(proxy)
    const page = await visit(app.browser, `${proxy.url}/play?code=${code}#name=Ann`)
    openPages.push(page)
    await until('Ann', () => instructor.lobby.here === 1)
    await expectOk(instructor.command({ kind: 'set-up', missionId: mission, level: 'L2', clusterSize: 5, minutes: 20 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    if (speed !== undefined) await expectOk(instructor.command({ kind: 'speed', speed }))
    await waitForRound(page)
    // Wait for the canvas, because a page reloads itself if a bundle fails to load.
    await waitForCanvas(page)
    return { page, proxy, instructor, code, secret }
  }
}

/** Describes the first seat of the first cluster: student, node, presence and player. */
export function describeFirstSeat(instructor: TestPage): string {
  const seat = instructor.lobby.clusters[0]?.seats[0]
  return `${seat?.name} ${seat?.node} ${seat?.here === true ? 'here' : 'away'} ${seat?.playedBy}`
}
const ANN_SEATED = 'Ann A here student'
export const waitUntilSeated = (instructor: TestPage): Promise<unknown> =>
  until('Ann in her seat', () => describeFirstSeat(instructor) === ANN_SEATED)
