import { describe, expect, test } from 'vitest'
import { AttendanceTracker } from '#shared/analysis/decisions/attendance.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { TinyRound } from './tiny-round.ts'

function afterAnswers(right: number, wrong: number, round = new TinyRound()): TinyRound {
  for (let count = 0; count < right + wrong; count++) round.answer(count < right ? 'accept' : 'refuse')
  return round
}

function violate(round: TinyRound, ...witness: Fact[]): void {
  round.emit('violated', { node: null, severity: 'severe', values: {}, because: witness.map(({ n }) => n) })
}

/** Lets B's student cause a violation. */
function violateByClassmate(round: TinyRound): void {
  round.peer.playedBy = 'student'
  round.request()
  round.peer.self.requests = round.self.requests.splice(0)
  violate(round, round.press({ kind: 'accept', request: round.peer.self.requests[0]!.n }, { node: 'B' }))
}

describe("a student's score", () => {
  test.each([
    [0, 0, null, 0, 'no-answers'],
    [0, 1, 0, 0, 'under-half'],
    [1, 2, 33, 0, 'under-half'],
    [2, 1, 66, 1, 'under-four-fifths'],
    [6, 1, 85, 2, 'wrong-answer'],
    [1, 0, 100, 3, null],
  ])('for %i right and %i wrong answers is %s percent, rounded down', (right, wrong, percent, stars, shortfall) => {
    expect(afterAnswers(right, wrong).watcher.studentScore(0)).toEqual({
      percent,
      stars,
      shortfall,
      moves: { right, wrong, late: 0 },
    })
  })

  test('is null for a seat that never had a student', () => {
    expect(afterAnswers(1, 0).watcher.studentScore(1)).toBeNull()
  })

  test('has no star if the student was away, although the cluster as a whole was not', () => {
    const round = new TinyRound()
    round.peer.playedBy = 'student'
    afterAnswers(1, 0, round).advance(7_000)
    round.handOver('bot', 'absent')
    round.advance(3_000)
    expect(round.watcher.studentScore(0)).toMatchObject({ percent: 0, stars: 0, shortfall: 'away' })
    expect(round.watcher.result().safety).not.toHaveProperty('isUnattended')
  })

  test("is not lowered by a classmate's violation", () => {
    const round = afterAnswers(1, 0)
    violateByClassmate(round)
    expect(round.watcher.studentScore(0)).toMatchObject({ stars: 3, percent: 100 })
    expect(round.watcher.result()).toMatchObject({ scoredBy: 'answers', stars: 1, safety: { violations: 1 } })
  })

  test('is lowered by a violation that nobody is blamed for', () => {
    const round = afterAnswers(1, 0)
    violate(round)
    expect(round.watcher.studentScore(0)).toMatchObject({ stars: 2, shortfall: 'violated', percent: 100 })
  })

  test("is lowered by a violation that the student's own excused move caused", () => {
    const round = afterAnswers(1, 0)
    round.learn(false)
    round.request()
    round.node.processingMs = 1
    violate(round, round.press({ kind: 'accept', request: 2 }))
    expect(round.watcher.occurrences()).toMatchObject([{ blamed: { node: 'A' } }])
    expect(round.watcher.studentScore(0)).toMatchObject({ stars: 2, shortfall: 'violated' })
  })

  test("is lowered by a violation at the student's node, also beside a classmate", () => {
    const round = afterAnswers(1, 0)
    round.peer.playedBy = 'student'
    round.node.misconception = 'hasty'
    round.learn(false)
    round.request()
    violate(round, round.press({ kind: 'accept', request: 2 }, { rule: 'accept' }))
    expect(round.watcher.studentScore(0)?.shortfall).toBe('violated')
  })
})

describe("a cluster's result", () => {
  test('does not change once it has been returned', () => {
    const round = new TinyRound()
    const { availability } = round.watcher.result()
    round.emit('expired')
    expect(availability).toEqual({ served: 0, ended: 0 })
  })
})

describe('the time away', () => {
  test.each([
    [29_999, 16_001, 10_000, 0],
    [30_000, 16_001, 10_000, 30_000],
    [30_000, 16_000, 10_000, 0],
    [30_000, 16_001, 9_999, 0],
    [60_000, 0, 39_999, 0],
    [60_000, 0, 40_000, 60_000],
  ])(
    'in a silence of %i ms, with one card shown for %i ms and answers needed for %i ms, is %i ms',
    (silentMs, shownMs, neededMs, awayMs) => {
      const tracker = new AttendanceTracker()
      tracker.advance(0, 'student')
      for (const partMs of [shownMs / 2, shownMs / 2]) tracker.onCard('long', 0, partMs, false)
      for (const key of 'abcd') tracker.onCard(key, 0, neededMs / 4, true)
      tracker.advance(silentMs, 'student')
      expect(tracker.result().awayMs).toBe(awayMs)
    },
  )

  test('begins with the first unanswered card, and ends when the student has the seat back', () => {
    const round = new TinyRound()
    round.advance(20_000)
    round.request()
    round.advance(40_000)
    round.handOver('bot', 'idle')
    round.self.requests = []
    round.advance(5_000)
    round.handOver('student')
    round.advance(5_000)
    expect(round.watcher.quality.attendance()).toMatchObject({ seatedMs: 70_000, awayMs: 45_000 })
  })

  test("never forgives a stand-in's time", () => {
    const round = new TinyRound()
    round.handOver('bot', 'absent')
    round.advance(5_000)
    round.handOver('student')
    round.answer('accept')
    expect(round.watcher.quality.attendance()?.awayMs).toBe(5_000)
  })

  test('ends with a press, which forgives 30 s, and does not begin again with a short lapse', () => {
    const round = new TinyRound()
    round.request()
    round.advance(35_000)
    round.press({ kind: 'accept', request: 1 })
    round.advance(12_000)
    round.self.requests = []
    round.advance(30_000)
    expect(round.watcher.quality.attendance()?.awayMs).toBe(5_000)
  })
})
