import { describe, expect, test } from 'vitest'
import { formatGrade } from '#client/components/homework/grade-text.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import type { GradedResult } from '#shared/lesson/homework/result.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { partial } from '../../../helpers/partial.ts'

describe('three answers in four right', () => {
  const moves = { right: 6, wrong: 2, late: 0 }
  const gradeOf = (result: Partial<GradedResult>): string => formatGrade(scoreOf(partial(result)), DEFAULT_SCALE)

  test('earn Minimum', () =>
    expect(gradeOf({ stars: 1, moves: { ...moves, unsafe: 0 }, percent: 50 })).toBe(
      'Minimum, 60 of 100 points (score 50)',
    ))

  test('still do not pass if version 2.0 stored them', () =>
    expect(gradeOf({ scoredBy: 'answers', stars: 1, moves, percent: 75 })).toBe('Not met, 0 of 100 points (score 75)'))

  test('keep their grade if version 1.0 stored them', () =>
    expect(gradeOf({ stars: 1, moves })).toBe('Target, 80 of 100 points (score 75)'))
})
