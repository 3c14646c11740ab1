import { expect, test } from 'vitest'
import { AttendanceTracker } from '#shared/analysis/decisions/attendance.ts'

test.each([
  ['one card that took 25 s', [25], true, 25, 0],
  ['one ignored card', [25], true, 90, 90],
  ['two cards that left before a slow student had answered', [14, 14], true, 90, 0],
  ['many such cards', [14, 14, 14], true, 90, 90],
  ['a card on which waiting was right', [60], false, 90, 0],
])('AttendanceTracker counts the time away after %s', (_title, cardsS, isAnswerNeeded, silentS, awayS) => {
  const tracker = new AttendanceTracker()
  tracker.advance(0, 'student')
  for (const [index, shownS] of cardsS.entries()) tracker.onCard(String(index), 0, 1_000 * shownS, isAnswerNeeded)
  tracker.advance(1_000 * silentS, 'student')
  expect(tracker.result().awayMs).toBe(1_000 * awayS)
})

test.each([
  ['forgives 30 s of a lapse from which the student returns', 1, 'onPress', 13],
  ['forgives only one lapse', 2, 'onPress', 56],
  ['forgives nothing without a press', 1, 'onNothingDue', 43],
] as const)('AttendanceTracker %s', (_title, lapseCount, ending, awayS) => {
  const tracker = new AttendanceTracker()
  tracker.advance(0, 'student')
  for (let lapse = 0; lapse < lapseCount; lapse++) {
    tracker.onCard('request', 43_000 * lapse, 43_000, true)
    tracker.advance(43_000 * (lapse + 1), 'student')
    tracker[ending]()
  }
  expect(tracker.result().awayMs).toBe(1_000 * awayS)
})

test('a student who rightly waits without pressing Wait, and answers once it is needed, was not away', () => {
  const tracker = new AttendanceTracker()
  tracker.advance(0, 'student')
  tracker.onCard('request', 0, 60_000, false)
  tracker.onCard('request', 60_000, 12_000, true)
  tracker.advance(72_000, 'student')
  tracker.onPress()
  expect(tracker.result().awayMs).toBe(0)
})
