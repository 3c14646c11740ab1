import type { Level } from '../sim/model/types.ts'

/** Homework as the server keeps it with a class. What a solution is, only pages know: `shared/lesson/homework`. */

/** What a lecturer chooses. `minutes`: by the wall's clock. `sheets`: worksheets that follow the round, by their ids. */
export interface ExerciseAsked {
  mission: string
  level: Level
  nodes: number
  minutes: number
  seed: number
  /** Absent where all nodes are alike. */
  role?: string | undefined
  sheets: readonly string[]
  /** The end of the last day where the lecturer lives, in ms since 1970. What comes later is taken, and is late. */
  dueAtMs: number
}

/** One that is set. Its address names `id`, which the server draws, and nothing else of it. */
export interface Exercise extends ExerciseAsked {
  id: string
  setAtMs: number
}
