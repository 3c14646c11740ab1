import { expect, test } from 'vitest'
import { ArrivalDelays } from '#server/round/cluster/arrival-delay.ts'
import { SimClock } from '#shared/classroom/sim-clock.ts'

/** Returns a clock that runs at `speed` and was at simulated time 0 at wall time 1,000. */
function paceAt(speed: number): SimClock {
  const pace = new SimClock(0, speed)
  pace.run(1_000)
  return pace
}

test('delays an arrival by 19.5 ms if it was sent 20 ms late, holding the simulation just before it', () => {
  const delays = new ArrivalDelays()
  const pace = paceAt(1)
  delays.add(20, [500])
  expect(delays.wallTimeAt(499, pace)).toBe(1_499)
  expect(delays.wallTimeAt(500, pace)).toBe(1_519.5)
  expect(delays.limit(400, 1_400, pace)).toBe(400)
  expect(delays.limit(518, 1_518, pace)).toBe(499)
  expect(delays.limit(519, 1_519, pace)).toBe(499)
  expect(delays.limit(519, 1_519.5, pace)).toBe(519)
  expect(delays.wallTimeAt(520, pace)).toBe(1_520)
})

test('does not delay a message that was sent on time', () => {
  const delays = new ArrivalDelays()
  const pace = paceAt(1)
  delays.add(0.5, [500])
  expect(delays.limit(500, 1_500, pace)).toBe(500)
})

test('measures lateness in wall time, so it covers twice the simulated time at speed 2', () => {
  const delays = new ArrivalDelays()
  const pace = paceAt(2)
  delays.add(11, [1_000])
  expect(delays.wallTimeAt(1_000, pace)).toBe(1_510.5)
  expect(delays.limit(1_018, 1_509, pace)).toBe(999)
  expect(delays.limit(1_020, 1_510.5, pace)).toBe(1_020)
})

test('applies delays in arrival order, regardless of send order', () => {
  const delays = new ArrivalDelays()
  const pace = paceAt(1)
  delays.add(5, [700, 300])
  delays.add(19, [500])
  expect([300, 500, 510, 700].map(atMs => delays.wallTimeAt(atMs, pace))).toEqual([1_304.5, 1_518.5, 1_518.5, 1_704.5])
  expect(delays.limit(304, 1_304.5, pace)).toBe(304)
  expect(delays.limit(517, 1_517, pace)).toBe(499)
  expect(delays.limit(518, 1_518.5, pace)).toBe(518)
})

test('caps the delay after a long stall, and discards delays on clear', () => {
  const delays = new ArrivalDelays()
  const pace = paceAt(1)
  delays.add(5_000, [500])
  expect(delays.wallTimeAt(500, pace)).toBe(1_519.5)
  delays.clear()
  expect(delays.limit(500, 1_500, pace)).toBe(500)
})
