import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { externalFixtures, checkAll, generateEtcdLike } from './histories.ts'
import type { HistoryFixture } from './histories.ts'
import { median, timed } from '../measure.ts'

/** Time to check one history in a warmed-up process and in a new one. */
export interface SingleHistoryCost {
  name: string
  warmMs: number
  coldMs: number
}

const WARM_RUNS = 9
/**
 * The slowest histories are also checked cold, each in several processes. The fastest run counts, to discount
 * scheduling delays.
 */
const COLD_HISTORIES = 5
const COLD_RUNS = 3

/** Returns the external histories or, if they are absent, similar generated ones. */
export function loadFixtures(): readonly HistoryFixture[] {
  const external = externalFixtures()
  return external.length > 0 ? external : generateEtcdLike()
}

/** Times the slowest histories, sorted by descending cold time. Throws if a child process fails. */
export function measureSlowestHistories(fixtures: readonly HistoryFixture[]): SingleHistoryCost[] {
  const warm = fixtures.map(fixture => ({
    name: fixture.name,
    warmMs: median(Array.from({ length: WARM_RUNS }, () => timed(() => checkAll([fixture])).ms)),
  }))
  return warm
    .sort((a, b) => b.warmMs - a.warmMs)
    .slice(0, COLD_HISTORIES)
    .map((fixture): SingleHistoryCost => {
      const coldMs = Array.from({ length: COLD_RUNS }, () => {
        const child = spawnSync(
          process.execPath,
          [fileURLToPath(new URL('./cold.ts', import.meta.url)), fixture.name],
          {
            encoding: 'utf8',
          },
        )
        if (child.status !== 0)
          throw new Error(`${fixture.name} could not be judged in a process of its own: ${child.stderr}`)
        return Number(child.stdout)
      })
      return { ...fixture, coldMs: Math.min(...coldMs) }
    })
    .sort((a, b) => b.coldMs - a.coldMs)
}
