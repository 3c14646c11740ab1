import type { Page } from 'playwright-core'
import { describe, test } from 'vitest'
import { STEADY_MS } from '../../../client/model/student/selection.ts'
import { needs } from '../../needs.ts'
import { done, joinAt, openAt, until } from '../../server/harness/classroom.ts'
import { site } from '../browser.ts'

describe.skipIf(needs('chromium'))('lease in a class', () => {
  const at = site('lease', () => ({ newSeed: () => 1 }))

  test('[LEASE-CLASS-1] the lock is granted to a worker who wakes after its lease and writes', async () => {
    const { code, secret } = await openAt(at.served.url),
      host = await joinAt(at.served.url, code, { role: 'host', secret }),
      command = (given: Parameters<typeof host.command>[0]) => done(host.command(given))
    const lock = await at.visit(`/play?code=${code}#name=Ada`)
    await until('Ada', () => host.lobby.here === 1)
    const worker = await at.visit(`/play?code=${code}#name=Bo`)
    await until('Bo', () => host.lobby.here === 2)
    await command({ kind: 'set-up', scenario: 'lease', level: 'L2', clusterSize: 4, minutes: 20 })
    await command({ kind: 'stand-in', afterS: 0 })
    await command({ kind: 'brief' })
    await lock.getByText('You keep the lock: one lease at a time').waitFor()
    await worker.getByRole('heading', { name: 'Rules of the worker' }).waitFor()
    await command({ kind: 'start', chaos: false })
    await command({ kind: 'pause' })
    // The other worker is a bot, and stays out of it.
    await command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['D'] }, durationMs: null })
    for (const page of [lock, worker]) await page.locator('.dock').waitFor()

    /** Lets the world run until a page shows something. Then it crawls, since a world that stands takes no key. */
    async function runTo(page: Page, shown: RegExp): Promise<void> {
      await command({ kind: 'speed', speed: 10 })
      await page.getByText(shown).first().waitFor()
      await command({ kind: 'speed', speed: 0.25 })
      await page.waitForTimeout(STEADY_MS)
    }
    await command({ kind: 'resume' })
    await runTo(worker, /you do not have the lock\./)
    await worker.keyboard.press('2')
    await runTo(lock, /B asks for the lock/)
    await lock.keyboard.press('1')
    await runTo(worker, /Your work is done/)
    await command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['B'] }, durationMs: 30_000 })
    await runTo(worker, /By your clock the lease is over/)
    await worker.getByText('You believe: the lock is yours', { exact: true }).waitFor()
    await worker.keyboard.press('1')
    await runTo(worker, /C has stored your/)
    await command({ kind: 'end' })
    await worker.getByRole('heading', { name: /too late\. Nothing stopped you\./ }).waitFor()
    await lock.getByRole('heading', { name: 'You kept the lock for B. B was asleep.' }).waitFor()
  })
})
