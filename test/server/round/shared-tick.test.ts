import { describe, expect, test } from 'vitest'
import { createSchedule } from '#server/round/round.ts'

describe('createSchedule', () => {
  test('keeps rounds in their own ticks after a stall that made all of them due at once', () => {
    const schedules = [0, 100, 200, 300, 400].map(startMs => {
      const isDue = createSchedule(500)
      expect(isDue(startMs)).toBe(true)
      return isDue
    })
    const countDue = (wallMs: number): number => schedules.filter(isDue => isDue(wallMs)).length
    expect([2_000, 2_100, 2_200, 2_300, 2_400, 2_500].map(countDue)).toEqual([5, 1, 1, 1, 1, 1])
  })
})
