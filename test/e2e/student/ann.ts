import type { Page } from 'playwright-core'
import { afterEach } from 'vitest'
import { Air } from '../../server/harness/air.ts'
import { done, joinAt, openAt, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { visit } from '../browser.ts'
import type { Site } from '../browser.ts'

/** A student, Ann, in a running round and connected through her own `FlakyProxy`. */
export interface Ann {
  page: Page
  air: Air
  instructor: TestPage
  code: string
  secret: string
}

/**
 * Returns a function that starts a round with Ann in it. Her pages and proxies are closed after each test of the
 * enclosing `describe`.
 */
export function annAt(at: Site): (mission?: string, speed?: 0.25) => Promise<Ann> {
  const airs: Air[] = []
  const open: Page[] = []
  afterEach(async () => {
    for (const page of open.splice(0)) await page.context().close()
    for (const air of airs.splice(0)) air.close()
  })
  return async (mission = 'election', speed) => {
    const { code, secret } = await openAt(at.served.url)
    const instructor = await joinAt(at.served.url, code, { role: 'host', secret })
    const air = await Air.to(() => at.served.running.port)
    airs.push(air)
    const page = await visit(at.browser, `${air.url}/play?code=${code}#name=Ann`)
    open.push(page)
    await until('Ann', () => instructor.lobby.here === 1)
    await done(instructor.command({ kind: 'set-up', scenario: mission, level: 'L2', clusterSize: 5, minutes: 20 }))
    await done(instructor.command({ kind: 'brief' }))
    await done(instructor.command({ kind: 'start', chaos: false }))
    if (speed !== undefined) await done(instructor.command({ kind: 'speed', speed }))
    await inRound(page)
    // Wait for the stage, because a page reloads itself if its stage bundle fails to load.
    await page.locator('.stage-host canvas').waitFor()
    return { page, air, instructor, code, secret }
  }
}

export const inRound = (page: Page): Promise<void> => page.getByRole('region', { name: 'Peers tell you' }).waitFor()

/** Describes the first seat of the first cluster: student, node, presence and player. */
export function seatOf(instructor: TestPage): string {
  const seat = instructor.lobby.clusters[0]?.seats[0]
  return `${seat?.name} ${seat?.node} ${seat?.here === true ? 'here' : 'away'} ${seat?.playedBy}`
}
export const inSeat = 'Ann A here student'
export const back = (instructor: TestPage): Promise<unknown> =>
  until('Ann in her seat', () => seatOf(instructor) === inSeat)
