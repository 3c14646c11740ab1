import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { LoopShare } from '#server/infra/loop-share.ts'
import { InstructorFeed } from '#server/round/instructor-feed.ts'
import type { Page } from '#server/round/page.ts'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

test('sends at most one snapshot every 5 s, and none after the page has left', () => {
  const view = new InstructorFeed([], new LoopShare(() => 0), { round: 1, mission: 'election', level: 'L2' })
  const snapshotTimes: number[] = []
  const page = {
    send: (kind: string) => {
      if (kind === 'instructorView') snapshotTimes.push(performance.now())
    },
  } as unknown as Page
  const beganMs = performance.now()
  const requestSnapshot = (): void => view.sendSnapshot(page, performance.now())
  for (let n = 0; n < 60; n++) {
    requestSnapshot()
    vi.advanceTimersByTime(200)
  }
  expect(snapshotTimes.map(atMs => Math.round(atMs - beganMs))).toEqual([0, 5_000, 10_000])
  requestSnapshot()
  view.unsubscribe(page)
  vi.advanceTimersByTime(60_000)
  expect(snapshotTimes).toHaveLength(3)
})
