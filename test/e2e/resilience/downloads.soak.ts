import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { soakCases } from '../../helpers/sample-sizes.ts'
import { isMissing } from '../../helpers/needs.ts'
import { startTestServer } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { RESPONSE_FAULTS } from '../student/blocking-proxy.ts'
import { visitThroughProxy } from './spoiled-visit.ts'
import { buildWatchedDist } from './watched-dist.ts'

const ROUND_MS_MAX = 20_000

describe.each(['chromium', 'webkit'] as const)("each script request of a student's visit in %s", engine => {
  let dist: string
  const clock = new TestClock()
  const app = setUpApp('downloads', () => ({ clock, dist: (dist = buildWatchedDist()) }))

  test.skipIf(isMissing(engine)).each(soakCases(RESPONSE_FAULTS, 1))(
    'can be %s, and the round appears within 20 s',
    async fault => {
      const times = new Map<string, number>()
      // Each visit spoils the first request that no earlier visit has spoiled, until there is none.
      for (;;) {
        // A server limits how many classes one address opens. The last server and its folder outlive this test.
        await app.served.stop()
        app.served = await startTestServer({ clock, dist, folder: join(app.folder, `${fault}-${times.size}`) })
        const paths: string[] = []
        let spoiled: string | undefined
        const roundMs = await visitThroughProxy(app, {
          clock,
          engine,
          language: 'en',
          spoil(path) {
            paths.push(path)
            const request = `${path}, request ${paths.filter(other => other === path).length}`
            if (spoiled !== undefined || !path.endsWith('.js') || times.has(request)) return null
            spoiled = request
            return fault
          },
        }).catch((cause: unknown) => {
          throw new Error(`The visit failed at ${spoiled}.`, { cause })
        })
        if (spoiled === undefined) break
        times.set(spoiled, Math.round(roundMs))
      }
      process.stdout.write(`${engine}, ${fault}: ${times.size} requests, at most ${Math.max(...times.values())} ms\n`)
      expect([...times.keys()].join()).toMatch(/first-.*common-.*paxos-.*debrief-/)
      expect([...times].filter(([, ms]) => ms > ROUND_MS_MAX)).toEqual([])
    },
  )
})
