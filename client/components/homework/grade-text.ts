// The wording of a homework round's grade, which the student and the instructor both read.

import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import type { HomeworkScore } from '#shared/lesson/homework/result.ts'
import { gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import { pointsPossible } from '#shared/lesson/term/points.ts'
import type { Grade } from '#shared/wire/work.ts'
import { texts } from '#text/homework'
import { texts as termTexts } from '#text/lesson/term'

/** Returns the percentage, grade and points of a round. A grade `given` by an instructor takes precedence. */
export function formatGrade(score: HomeworkScore, { points, thresholds }: GradingScale, given?: Grade | null): string {
  const level = given?.level ?? (thresholds && gradeLevelOf(score, thresholds))
  const grade =
    level === null
      ? texts.grade.none
      : texts.grade.withPoints({ grade: termTexts.levels[level], points: points[level], max: pointsPossible(points) })
  return score.quality === null ? grade : texts.grade.withPercent({ percent: score.quality, grade })
}
