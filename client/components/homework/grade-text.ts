// The wording of a homework round's grade, which the student and the instructor both read.

import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import type { HomeworkScore } from '#shared/lesson/homework/result.ts'
import { gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { GradeThresholds } from '#shared/lesson/term/homework-levels.ts'
import { pointsPossible } from '#shared/lesson/term/points.ts'
import { GRADE_LEVELS } from '#shared/wire/work.ts'
import type { Grade } from '#shared/wire/work.ts'
import { texts } from '#text/homework'
import { texts as termTexts } from '#text/lesson/term'

/** Returns the grade and the points of a round. A grade `given` by an instructor takes precedence. */
export function formatLevel(score: HomeworkScore, { points, thresholds }: GradingScale, given?: Grade | null): string {
  const level = given?.level ?? (thresholds && gradeLevelOf(score, thresholds))
  return level === null
    ? texts.grade.none
    : texts.grade.withPoints({ grade: termTexts.levels[level], points: points[level], max: pointsPossible(points) })
}

/** Like `formatLevel`, with the score. */
export function formatGrade(score: HomeworkScore, scale: GradingScale, given?: Grade | null): string {
  const grade = formatLevel(score, scale, given)
  return score.quality === null ? grade : texts.grade.withScore({ score: score.quality, grade })
}

/** Says which score each grade needs. */
export const formatThresholds = (thresholds: GradeThresholds): string =>
  texts.grade.thresholds({
    levels: GRADE_LEVELS.flatMap(level =>
      level === 'not-yet' ? [] : texts.grade.threshold({ grade: termTexts.levels[level], score: thresholds[level] }),
    ).join(', '),
  })
