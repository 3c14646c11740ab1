/** How common one kind of mistake was in one round. Both numbers count distinct students of the whole class. */
export interface MistakeCount {
  /** The id of a kind in `lesson/mistakes/kinds.ts`. A stored one may no longer exist. */
  code: string
  /** The students who faced a decision in which they could have made the mistake. At least 1. */
  met: number
  /** Those of them who made it at least once. */
  made: number
}

/** One kind of mistake over several rounds. */
export interface MistakeTrend<Code extends string = string> {
  code: Code
  /** The mission of the latest of these rounds. */
  missionId: string
  /** Oldest first, and numbered as on screen. `met` is 0 if the situation did not come up again. */
  rounds: readonly { round: number; met: number; made: number }[]
}
