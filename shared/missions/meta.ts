/** The parts of the lesson that have missions, in teaching order. */
export const LESSON_PARTS = ['replication', 'consistency', 'time', 'failure', 'coordination', 'observability'] as const
export type LessonPart = (typeof LESSON_PARTS)[number]

/** What a page needs to list a mission without loading it, including its place in the course. */
export interface MissionMeta {
  /** The class meeting in which it is played, from 1. Unique among the missions. */
  classNumber: number
  part: LessonPart
  /** The ids of its prerequisite missions, which have lower class numbers. */
  prerequisites: readonly string[]
  /** Its icon: a stroked and a filled SVG path, on a 40 by 40 grid centred on the origin. */
  icon: { line?: string; solid: string }
}

/** A mission's entry in the course. */
export interface CourseEntry extends MissionMeta {
  id: string
}
