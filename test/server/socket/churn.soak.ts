import { expect, test } from 'vitest'
import { soakSize } from '../../helpers/sample-sizes.ts'
import { runChurnTest } from './churn.ts'

/** After more than 9 minutes, the round would end before the test does. */
const MINUTES = Math.min(soakSize(2), 9)
/** Eight departures a minute, which is 20% of forty students. */
const EVERY_MS = 7_500
const CLICK_MS = 2_000

test(`${MINUTES} minutes in which 20% of the students leave and return each minute: no class is disturbed`, async () => {
  const { left, acknowledged, reconnectTimesMs, longestStallMs, ...problems } = await runChurnTest({
    departures: (MINUTES * 60_000) / EVERY_MS,
    everyMs: EVERY_MS,
    clickMs: CLICK_MS,
  })
  const sorted = reconnectTimesMs.toSorted((a, b) => a - b)
  console.log(
    `${MINUTES} minutes, ${left} left and returned; back in their seat after ${Math.round(sorted[sorted.length >> 1] ?? NaN)} ms, at most ${Math.round(sorted.at(-1) ?? NaN)}; ${acknowledged} clicks acknowledged; the world stood for ${Math.round(longestStallMs)} ms at most`,
  )
  expect(problems).toEqual({ disturbed: [], moved: [], lost: [], duplicated: [], errors: [] })
  expect(reconnectTimesMs).toHaveLength(left)
  expect(left).toBeGreaterThanOrEqual(Math.floor(MINUTES * 8))
})
