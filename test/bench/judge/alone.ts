import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { fromOutside, judgeAll, madeLikeEtcd } from './whole.ts'
import type { Known } from './whole.ts'
import { median, timed } from '../table.ts'

/** Time to check one history in a warmed-up process and in a new one. */
export interface Alone {
  name: string
  warmMs: number
  coldMs: number
}

const WARM_RUNS = 9
/**
 * The slowest histories are also checked cold, each in several processes. The fastest run counts, to discount
 * scheduling delays.
 */
const COLD = 5
const COLD_RUNS = 3

/** Returns the external histories or, if they are absent, similar generated ones. */
export function knownHistories(): readonly Known[] {
  const outside = fromOutside()
  return outside.length > 0 ? outside : madeLikeEtcd()
}

/** Times the slowest histories, sorted by descending cold time. Throws if a child process fails. */
export function slowestAlone(known: readonly Known[]): Alone[] {
  const warm = known.map(one => ({
    name: one.name,
    warmMs: median(Array.from({ length: WARM_RUNS }, () => timed(() => judgeAll([one])).ms)),
  }))
  return warm
    .sort((a, b) => b.warmMs - a.warmMs)
    .slice(0, COLD)
    .map((one): Alone => {
      const coldMs = Array.from({ length: COLD_RUNS }, () => {
        const child = spawnSync(process.execPath, [fileURLToPath(new URL('./cold.ts', import.meta.url)), one.name], {
          encoding: 'utf8',
        })
        if (child.status !== 0)
          throw new Error(`${one.name} could not be judged in a process of its own: ${child.stderr}`)
        return Number(child.stdout)
      })
      return { ...one, coldMs: Math.min(...coldMs) }
    })
    .sort((a, b) => b.coldMs - a.coldMs)
}
