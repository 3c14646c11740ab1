// What pages receive of a class's challenge. Pages compute the evidence of a run themselves.

import type { ChallengeAttempt, ChallengeSetting } from '../sim/model/challenge.ts'

/** While a challenge is `closing`, the clusters' last proposals run, and no vote is taken. */
export type ChallengeStatus = 'open' | 'closing' | 'closed'

/** A setting that a student has proposed to their cluster. `author` and `backers` are student ids. */
export interface Proposal {
  setting: ChallengeSetting
  author: string
  backers: readonly string[]
}

/** What the students of one cluster see. It holds nothing of any other cluster. */
export interface ClusterChallenge {
  missionId: string
  status: ChallengeStatus
  cluster: string
  /** The cluster's connected students. */
  voters: readonly { id: string; name: string }[]
  /** Oldest first, with only the backers who are among `voters`. */
  proposals: readonly (Proposal & { authorName: string })[]
  attempts: readonly ChallengeAttempt[]
  /** The setting that is being run, if any. */
  running: ChallengeSetting | null
  /** Whether the latest run failed. It has spent no attempt. */
  hasFailed: boolean
}

/** A setting that clusters have run, and its outcome. */
export interface ChallengePoint extends Omit<ChallengeAttempt, 'setting'> {
  /** Null for a winning setting until the challenge is closed. */
  setting: ChallengeSetting | null
  /** The names of the clusters whose latest run it is. */
  clusters: readonly string[]
  /** The number of clusters that have run it, then or earlier. */
  runCount: number
}

/** What the projector view and the instructor see. It names no student. */
export interface ChallengeOverview {
  missionId: string
  status: ChallengeStatus
  /** The number of clusters that have a connected student or a run. */
  clusterCount: number
  wonCount: number
  /** The number of clusters that have won, or have no run left. */
  finishedCount: number
  /** The commonest among the latest runs come first. */
  points: readonly ChallengePoint[]
}
