import { describe, expect, test } from 'vitest'
import { formatGrade } from '#client/components/homework/grade-text.ts'
import { finishAttemptInSteps, startAttempt } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { taskOf } from './solved.ts'

describe('three answers in four right', () => {
  const { mission, exercise } = taskOf('election')
  const { result } = runToCompletion(finishAttemptInSteps(mission, startAttempt(mission, exercise)))
  const common = { ...result, stars: 1, shortfall: null, moves: { right: 3, wrong: 1, late: 0 } } as const

  test('do not pass', () => {
    expect(formatGrade(scoreOf({ ...common, percent: 75 }), DEFAULT_SCALE)).toBe(
      'Not met, 0 of 100 points (decision quality 75%)',
    )
  })

  test('keep their grade if version 1.0 stored them', () => {
    const { scoredBy: _scoredBy, percent: _percent, ...stored } = common
    expect(formatGrade(scoreOf(stored), DEFAULT_SCALE)).toBe('Target, 80 of 100 points (decision quality 75%)')
  })
})
