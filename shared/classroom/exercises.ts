import type { Level } from '../sim/model/types.ts'

/** The homework of a class. What a solution is, `shared/lesson/homework` knows. */

/** Of one class: two a week for a long term. */
export const EXERCISES_MAX = 32
/** Worksheets of one exercise. */
export const EXERCISE_SHEETS_MAX = 3
/** Lengths of its round, in minutes by the wall's clock. */
export const EXERCISE_MINUTES: readonly number[] = [2, 3, 5, 10]

/** What a lecturer sets: a round alone against bots, and the worksheets that follow it, by their ids. */
export interface WantedExercise {
  mission: string
  level: Level
  nodes: number
  minutes: number
  seed: number
  /** The student's; absent where all nodes are alike. */
  role?: string | undefined
  sheets: readonly string[]
  /** The end of the last day where the lecturer lives, in ms since 1970. What comes later is taken, and is late. */
  dueAtMs: number
}

/** Its address names `id`, which the server draws, and nothing else of it: there is nothing in it to edit. */
export interface Exercise extends WantedExercise {
  id: string
  /** What bots earn: the median, and where most of their rounds lie. Null until a lecturer's page has reckoned it. */
  par: { total: number; low: number; high: number } | null
}
