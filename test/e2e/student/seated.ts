import type { Page } from 'playwright-core'
import type { Level } from '#shared/sim/model/types.ts'
import { classOf, done, until } from '../../server/harness/classroom.ts'
import type { Site } from '../browser.ts'

/**
 * Starts a round without faults, with one page per name, seated in order from A. The instructor connects through the
 * SDK, since an instructor view costs as much as two student pages.
 */
export async function seatedIn<const Names extends readonly string[]>(
  at: Site,
  names: Names,
  setUp: { scenario: string; level: Level; clusterSize: number; minutes?: number },
) {
  const { opened, instructor } = await classOf(at.served.url, 0)
  const pages: Page[] = []
  for (const name of names) {
    pages.push(await at.visit(`/play?code=${opened.code}#name=${name}`))
    await until(name, () => instructor.lobby.here === pages.length)
  }
  await done(instructor.command({ kind: 'set-up', ...setUp }))
  await done(instructor.command({ kind: 'brief' }))
  await done(instructor.command({ kind: 'start', chaos: false }))
  for (const page of pages) await page.locator('.dock').waitFor()
  return { opened, instructor, pages: pages as { [At in keyof Names]: Page } }
}
