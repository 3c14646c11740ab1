import type { Exercise } from '#shared/classroom/exercises.ts'
import { countMixedRoster } from '../../model/grading/roster-count.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork, WorkItem } from '#shared/wire/work.ts'
import { texts } from '#text/homework-tab'

/** Says how many have handed in an item, or the round of an exercise, and how large the class is. */
export function formatSubmitted({ pieces, students }: ClassWork, assigned: Exercise | WorkItem): string {
  const key = itemKey('kind' in assigned ? assigned : roundItemOf(assigned))
  const submitted = pieces.filter(({ item }) => itemKey(item) === key).length
  const mixed = countMixedRoster(students)
  return mixed === null
    ? texts.submittedOf({ submitted, all: students.length })
    : texts.submittedAndListed({ submitted, ...mixed })
}
