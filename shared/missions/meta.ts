/** The parts of the lesson that have missions, in its order. */
export const PARTS = ['replication', 'consistency', 'time', 'failure', 'coordination', 'observability'] as const
export type Part = (typeof PARTS)[number]

/** Where a mission stands in the course, and all that a page must know to offer it without loading it. */
export interface MissionMeta {
  /** The class in which it is played: 1 is the first lesson, and three weeks have nine. No two missions share one. */
  classNumber: number
  /** The session plan that this class follows, which says how long it takes. */
  plan: 'lesson' | 'game'
  part: Part
  /** The missions that it builds on, by id. They have lower class numbers. */
  needs: readonly string[]
  /** Its sign: two SVG paths, one drawn and one filled, on a grid of 40 by 40 round 0,0. */
  mark: { line?: string; solid: string }
  en: MissionName
  es: MissionName
}

/** A mission as a stop on the way through the course. */
export interface Stop extends MissionMeta {
  id: string
}

export interface MissionName {
  /** What the field calls its subject, in one to three words. */
  name: string
  /** The mission's title. */
  question: string
}
