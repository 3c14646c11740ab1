// A class knows a saved lesson by its title, so a lesson whose title is taken gets a number.

import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { withoutMoments } from '#shared/lesson/plans/without-moments.ts'
import { sameJson } from '#shared/util/json.ts'

export type TitledLesson = LessonPlan & { title: string }

/** Returns the first of "Title", "Title 2" and so on that no lesson has, or only one that `mayReplace` accepts. */
export function findFreeTitle(
  lessons: readonly LessonPlan[],
  wanted: string,
  mayReplace: (saved: LessonPlan) => boolean,
): string {
  for (let n = 1; ; n++) {
    const suffix = n === 1 ? '' : ` ${n}`
    const title = `${wanted.slice(0, TITLE_LENGTH_MAX - suffix.length).trimEnd()}${suffix}`
    if (lessons.every(saved => saved.title !== title || mayReplace(saved))) return title
  }
}

/** What an import does. */
export interface LessonImport {
  /** The lessons that the class lacks, in the order of the file, with the titles that they get. */
  added: TitledLesson[]
  /** The new titles among those. */
  renamed: string[]
  /** The number of lessons that the class already has. */
  knownCount: number
}

/** Decides what becomes of each lesson of a file. A file has no moments, so they make no difference. */
export function planImport(saved: readonly LessonPlan[], incoming: readonly TitledLesson[]): LessonImport {
  const added: TitledLesson[] = []
  const renamed: string[] = []
  for (const plan of incoming) {
    const lessons = [...saved, ...added]
    const isSame = (other: LessonPlan): boolean =>
      sameJson(withoutMoments({ ...other, title: plan.title }), withoutMoments(plan))
    const title = findFreeTitle(lessons, plan.title, isSame)
    if (lessons.some(other => other.title === title)) continue
    added.push({ ...plan, title })
    if (title !== plan.title) renamed.push(title)
  }
  return { added, renamed, knownCount: incoming.length - added.length }
}
