import { expect, test } from 'vitest'
import { soakSize } from '../../helpers/sample-sizes.ts'
import { runKillTest } from './kills.ts'
import { ServerProcesses } from '../harness/server-process.ts'

const KILLS = soakSize(25)

const programs = new ServerProcesses()

/** Returns a generator with a fixed seed. The exact timing of each kill still depends on the machine. */
function createRng(): (max: number) => number {
  let state = 20_261
  return max => {
    state = (state * 48_271) % 2_147_483_647
    return state % max
  }
}

test(`${KILLS} SIGKILLs lose or duplicate no acknowledged click, and move no seat`, async () => {
  const { startupTimesMs, rejoinTimesMs, ...result } = await runKillTest(programs, KILLS, createRng())
  const max = (times: readonly number[]): number => Math.round(Math.max(...times))
  const median = (times: readonly number[]): number =>
    Math.round(times.toSorted((a, b) => a - b)[times.length >> 1] ?? NaN)
  console.log(
    `${KILLS} kills, ${result.rounds} rounds, ${result.acknowledged} clicks acknowledged, ${result.lost.length} lost, ${result.duplicated.length} twice; serving after ${median(startupTimesMs)} ms, at most ${max(startupTimesMs)}; everybody back after ${median(rejoinTimesMs)}, at most ${max(rejoinTimesMs)}`,
  )
  expect(result).toMatchObject({ lost: [], duplicated: [], moved: [], errors: [] })
  expect(result.acknowledged).toBeGreaterThan(KILLS * 10)
  expect(result.rounds).toBeGreaterThan(1)
})
