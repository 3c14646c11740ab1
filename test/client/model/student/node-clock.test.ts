import { describe, expect, test } from 'vitest'
import { createNodeClock } from '#client/model/student/student-round.ts'

describe('NodeClock', () => {
  test("runs at the round's speed, can stop, and never runs backwards", () => {
    const clock = createNodeClock()
    clock.setSpeed(2, 0)
    clock.sync(10_000, 0)
    expect(clock.at(500)).toBe(11_000)
    clock.setSpeed(0, 500)
    expect(clock.at(9_000)).toBe(11_000)
    clock.setSpeed(1, 9_000)
    // A delayed step reports an earlier time.
    clock.sync(10_900, 9_050)
    expect(clock.at(9_060)).toBe(11_000)
    expect(clock.at(9_500)).toBe(11_350)
    clock.reset()
    clock.sync(5_000, 10_000)
    expect(clock.at(10_000)).toBe(5_000)
  })
})
