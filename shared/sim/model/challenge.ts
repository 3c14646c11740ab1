// What is stored of a challenge, in a browser and in a class. `shared/challenges` computes it.

/** The value of each slider of a challenge, by the slider's id. */
export type ChallengeSetting = { readonly [slider: string]: number }

/** A setting, and the outcome of its run. */
export interface ChallengeAttempt {
  setting: ChallengeSetting
  /** The two metrics of the goal, in the order of the plot's axes. Null if the run gave one no value. */
  values: readonly [x: number | null, y: number | null]
  /** The number of safety violations. */
  violations: number
  /** Whether both metrics meet their objectives, without a violation. */
  isWon: boolean
}

/** Returns whether two settings of one challenge are equal. */
export const isSameSetting = (a: ChallengeSetting, b: ChallengeSetting): boolean =>
  Object.keys(a).every(slider => a[slider] === b[slider])
