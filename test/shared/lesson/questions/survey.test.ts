import { describe, expect, test } from 'vitest'
import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { DO_NOT_KNOW, shuffledOptions, SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { trendOf, normalizedGain, computeSurveyResults } from '#shared/lesson/survey/results.ts'
import {
  answerSurvey,
  closeSurvey,
  discardSurvey,
  openSurvey,
  summarizeSurveys,
  studentSurveyView,
  withdrawBallot,
} from '#shared/lesson/survey/lifecycle.ts'
import { firstMission } from '#shared/missions/index.ts'
import { texts as surveyText } from '#text/lesson/survey'

function unwrap(change: ClassChange): ClassRecord {
  if (!change.ok) throw new Error(change.reason.code)
  return change.record
}
const rejectionOf = (change: ClassChange): string | null => (change.ok ? null : change.reason.code)

const allUnknown = SURVEY_QUESTIONS.map(() => DO_NOT_KNOW)
/** All correct except the first, which is "B has crashed". */
const oneWrong = CORRECT_OPTIONS.with(0, 0)
const times = (count: number, choices: readonly number[]) => Array.from({ length: count }, () => choices)

const answered = (record: ClassRecord, time: SurveyTime, all: readonly (readonly number[])[]): ClassRecord =>
  all.reduce(
    (current, choices, index) => unwrap(answerSurvey(current, time, `r${index}`, choices)),
    unwrap(openSurvey(record, time)),
  )
const completed = (record: ClassRecord, time: SurveyTime, all: readonly (readonly number[])[]): ClassRecord =>
  unwrap(closeSurvey(answered(record, time, all), time))
const empty = createClassRecord(firstMission, 'Class')

describe('survey', () => {
  test('the answer key points at the correct options', () => {
    expect(SURVEY_QUESTIONS.map((id, index) => surveyText[id].options[CORRECT_OPTIONS[index]!])).toEqual([
      'Only that nothing arrived.',
      'Nothing: there is no partition.',
      'The number of reads that can be served.',
      'y did not cause x.',
      'The newer write is lost.',
      'Perhaps: only the bank can tell.',
      'The file server rejects A’s old token.',
      'About 63 in 100.',
    ])
  })

  test('shuffles options uniformly, with "I do not know" last', () => {
    const orders = Array.from({ length: 24 }, (_, n) => {
      const draws = [0, (n % 2) / 2, ((Math.floor(n / 2) % 3) + 0.5) / 3, Math.floor(n / 6) / 4]
      return shuffledOptions(() => draws.shift()!).join('')
    })
    expect(new Set(orders).size).toBe(24)
    for (const order of orders) expect(order).toMatch(/^(?!.*(.).*\1)[0-3]{4}4$/)
  })

  test('stores nothing about who answered what, or in which order', () => {
    const open = unwrap(openSurvey(empty, 'before'))
    const both = (...responses: [string, readonly number[]][]) =>
      responses.reduce((current, [receipt, choices]) => unwrap(answerSurvey(current, 'before', receipt, choices)), open)
    expect(both(['a', oneWrong], ['b', allUnknown])).toEqual(both(['b', oneWrong], ['a', allUnknown]))
  })

  test('counts a receipt once, and rejects invalid responses', () => {
    const open = answered(empty, 'before', [oneWrong])
    const closed = unwrap(closeSurvey(open, 'before'))
    expect(unwrap(answerSurvey(open, 'before', 'r0', allUnknown))).toBe(open)
    expect(unwrap(answerSurvey(closed, 'before', 'r0', oneWrong))).toBe(closed)
    expect(rejectionOf(answerSurvey(closed, 'before', 'new', oneWrong))).toBe('survey-not-open')
    expect(rejectionOf(answerSurvey(open, 'after', 'new', oneWrong))).toBe('survey-not-open')
    for (const bad of [[], oneWrong.slice(1), [...oneWrong, 0], oneWrong.with(3, DO_NOT_KNOW + 1)])
      expect(rejectionOf(answerSurvey(open, 'before', 'new', bad))).toBe('survey-incomplete')
  })

  test('withdraws a ballot once, and never after the counts were shown', () => {
    const ballot = { receipt: 'r5', choices: allUnknown }
    const six = answered(empty, 'before', [...times(5, oneWrong), allUnknown])
    const five = withdrawBallot(six, 'before', ballot)
    expect(five).toEqual(answered(empty, 'before', times(5, oneWrong)))
    expect(withdrawBallot(five, 'before', ballot)).toBe(five)
    const shown = unwrap(closeSurvey(six, 'before'))
    expect(withdrawBallot(shown, 'before', ballot)).toBe(shown)
  })

  test('opens a discarded survey afresh, and leaves the other as it is', () => {
    const first = completed(empty, 'before', times(5, oneWrong))
    const discarded = unwrap(discardSurvey(completed(first, 'after', times(500, allUnknown)), 'after'))
    expect(discarded).toEqual(first)
    expect(summarizeSurveys(answered(discarded, 'after', [oneWrong])).after?.responseCount).toBe(1)
  })

  test('discloses counts only after closing, and only for five or more students', () => {
    const five = answered(empty, 'before', times(5, oneWrong))
    const four = completed(empty, 'before', times(4, oneWrong))
    const closedWithFive = unwrap(closeSurvey(five, 'before'))
    expect(summarizeSurveys(five).before).toEqual({ open: true, responseCount: 5, counts: null })
    expect(summarizeSurveys(four).before).toEqual({ open: false, responseCount: 4, counts: null })
    expect(summarizeSurveys(closedWithFive).before?.counts?.[0]).toEqual([5, 0, 0, 0, 0])
    expect(summarizeSurveys({ ...five, phase: 'closed' })).toEqual(summarizeSurveys(closedWithFive))
    expect(rejectionOf(openSurvey(closedWithFive, 'before'))).toBe('survey-finished')
    expect(summarizeSurveys(unwrap(openSurvey(four, 'before'))).before).toMatchObject({ open: true, responseCount: 4 })
  })

  test('discloses the correct answers when the post-course survey closes, which is final', () => {
    const first = completed(empty, 'before', [oneWrong])
    const second = answered(first, 'after', [oneWrong])
    const over = unwrap(closeSurvey(second, 'after'))
    expect(rejectionOf(openSurvey(answered(empty, 'before', []), 'after'))).toBe('first-survey-open')
    expect([first, second, over].map(record => studentSurveyView(record, () => 'r0'))).toEqual([
      null,
      { stage: 'open', time: 'after', hasAnswered: true },
      { stage: 'solved', right: CORRECT_OPTIONS },
    ])
    expect([openSurvey(over, 'after').ok, openSurvey(over, 'before').ok]).toEqual([false, false])
  })
})

describe('survey results', () => {
  test('compare shares, so a smaller class alone shows no gain', () => {
    const before = completed(empty, 'before', [...times(10, oneWrong), ...times(10, allUnknown)])
    const same = computeSurveyResults(
      summarizeSurveys(completed(before, 'after', [...times(5, oneWrong), ...times(5, allUnknown)])),
    )
    const better = computeSurveyResults(
      summarizeSurveys(completed(before, 'after', [...times(4, CORRECT_OPTIONS), allUnknown])),
    )
    expect(same?.gain).toBe(0)
    expect(same?.misconceptions[0]).toMatchObject({
      misconceptionId: 'silence-is-death',
      card: 'silence',
      chosen: { before: { count: 10, total: 20 }, after: { count: 5, total: 10 } },
      trend: 'stayed',
    })
    // 70 of 160 before and 32 of 40 after.
    expect(better?.gain).toBeCloseTo(0.6444, 4)
    expect(better?.misconceptions.map(({ trend }) => trend)).toEqual(['went', ...Array<string>(23).fill('rare')])
    expect(computeSurveyResults(summarizeSurveys(before))).toMatchObject({ gain: null, correct: { after: null } })
    expect(computeSurveyResults(summarizeSurveys(empty))).toBeNull()
  })

  test('have no gain for a perfect first survey, and a negative one for a decline', () => {
    expect(normalizedGain({ count: 40, total: 40 }, { count: 30, total: 48 })).toBeNull()
    expect(normalizedGain({ count: 20, total: 40 }, { count: 12, total: 48 })).toBe(-0.5)
  })

  test.each([
    [4, 4, 'rare'],
    [5, 4, 'went'],
    [4, 5, 'came'],
    [20, 10, 'shrank'],
    [20, 11, 'stayed'],
  ])('a misconception chosen by %i and then %i of 40 has the trend %s', (before, after, trend) => {
    expect(trendOf({ count: before, total: 40 }, { count: after, total: 40 })).toBe(trend)
  })
})
