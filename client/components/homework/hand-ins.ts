import type { Exercise } from '#shared/classroom/exercises.ts'
import { countMixedRoster } from '../../model/grading/roster-count.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { texts } from '#text/homework-tab'

/** Says how many have handed in the round of an exercise, and how large the class is. */
export function formatSubmitted({ pieces, students }: ClassWork, exercise: Exercise): string {
  const key = itemKey(roundItemOf(exercise))
  const submitted = pieces.filter(({ item }) => itemKey(item) === key).length
  const mixed = countMixedRoster(students)
  return mixed === null
    ? texts.submittedOf({ submitted, all: students.length })
    : texts.submittedAndListed({ submitted, ...mixed })
}
