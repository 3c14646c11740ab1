// How a cluster agrees on a setting. Each student backs one whole proposal, and a proposal runs once a majority of the
// connected students backs it. Values are never combined: the medians of two safe settings can be unsafe.

import { isSameSetting } from '../../sim/model/challenge.ts'
import type { ChallengeAttempt, ChallengeSetting } from '../../sim/model/challenge.ts'
import { majorityOf } from '../../sim/model/types.ts'
import { groupBy } from '../../util/group-by.ts'
import type { ChallengeOverview, ChallengePoint, ChallengeStatus, Proposal } from '../../wire/challenge.ts'
import type { ServerError } from '../../wire/errors.ts'

/** A cluster has few runs, so that talking pays. */
export const RUNS_MAX = 3

/** The state of one cluster's vote. */
export interface Ballot {
  /** Oldest first. A backer who disconnects stays listed, so that a reload loses no vote. */
  proposals: readonly Proposal[]
  /** The ids of the cluster's connected students. */
  voters: readonly string[]
  attempts: readonly ChallengeAttempt[]
}

/** A student proposes or backs a setting for the cluster's run with the number `run`, from 1. */
export interface Vote {
  student: string
  run: number
  setting: ChallengeSetting
}

type VoteResult = { ok: true; proposals: Proposal[]; hasMajority: boolean } | { ok: false; reason: ServerError }

const hasWon = (attempts: readonly ChallengeAttempt[]): boolean => attempts.some(({ isWon }) => isWon)

export const isFinished = (attempts: readonly ChallengeAttempt[]): boolean =>
  attempts.length >= RUNS_MAX || hasWon(attempts)

/** Returns whether a cluster already sees the run of a setting. That of `start` is shown from the beginning. */
export const wasRun = (start: ChallengeSetting, attempts: readonly ChallengeAttempt[], setting: ChallengeSetting) =>
  isSameSetting(start, setting) || attempts.some(attempt => isSameSetting(attempt.setting, setting))

/** Removes the backers who are not among `students`, and then the proposals that have none. */
export const backedBy = (proposals: readonly Proposal[], students: readonly string[]): Proposal[] =>
  proposals
    .map(proposal => ({ ...proposal, backers: proposal.backers.filter(backer => students.includes(backer)) }))
    .filter(({ backers }) => backers.length > 0)

/**
 * Replaces a student's vote, and returns whether its setting is now to be run. Only a vote is checked for a majority,
 * so a disconnection spends no run. If one has left a majority, any backer can repeat their vote to run it.
 */
export function castVote(ballot: Ballot, start: ChallengeSetting, { student, run, setting }: Vote): VoteResult {
  const { attempts, voters } = ballot
  if (run !== attempts.length + 1) return { ok: false, reason: { code: 'run-already-started' } }
  if (isFinished(attempts)) return { ok: false, reason: { code: 'no-runs-left' } }
  if (wasRun(start, attempts, setting)) return { ok: false, reason: { code: 'setting-already-run' } }
  const isChosen = (proposal: Proposal): boolean => isSameSetting(proposal.setting, setting)
  const listed = ballot.proposals.some(isChosen)
    ? ballot.proposals
    : [...ballot.proposals, { setting, author: student, backers: [] }]
  const proposals = listed
    .map(proposal => {
      const others = proposal.backers.filter(backer => backer !== student)
      return { ...proposal, backers: isChosen(proposal) ? [...others, student] : others }
    })
    .filter(({ backers }) => backers.length > 0)
  const backerCount = backedBy(proposals, voters).find(isChosen)?.backers.length ?? 0
  return { ok: true, proposals, hasMajority: backerCount >= majorityOf(voters.length) }
}

/** Returns the setting that the instructor's closing press runs: the most backed, and of those the earliest. */
export function closingSettingOf(ballot: Ballot): ChallengeSetting | null {
  const [best] = backedBy(ballot.proposals, ballot.voters).toSorted((a, b) => b.backers.length - a.backers.length)
  return best === undefined || isFinished(ballot.attempts) ? null : best.setting
}

/** Sums up the ballots of a class, by the clusters' names. Winning settings are left out until it is closed. */
export function overviewOf(
  { missionId, status }: { missionId: string; status: ChallengeStatus },
  ballots: ReadonlyMap<string, Ballot>,
): ChallengeOverview {
  const playing = [...ballots].filter(([, { voters, attempts }]) => voters.length > 0 || attempts.length > 0)
  const runs = playing.flatMap(([cluster, { attempts }]) =>
    attempts.map((attempt, index) => ({
      outcome: attempt.isWon && status !== 'closed' ? { ...attempt, setting: null } : attempt,
      latestOf: index === attempts.length - 1 ? [cluster] : [],
    })),
  )
  // Hidden settings share a point if their outcomes are equal.
  const groups = groupBy(runs, ({ outcome }) => JSON.stringify(outcome.setting ?? outcome.values))
  const points = [...groups.values()].flatMap((group): ChallengePoint[] =>
    group.slice(0, 1).map(({ outcome }) => ({
      ...outcome,
      clusters: group.flatMap(({ latestOf }) => latestOf),
      runCount: group.length,
    })),
  )
  return {
    missionId,
    status,
    clusterCount: playing.length,
    wonCount: playing.filter(([, { attempts }]) => hasWon(attempts)).length,
    finishedCount: playing.filter(([, { attempts }]) => isFinished(attempts)).length,
    points: points.toSorted((a, b) => b.clusters.length - a.clusters.length || b.runCount - a.runCount),
  }
}

/** Returns the unsafe setting that the most clusters have run, or null if none was unsafe. */
export const commonestUnsafeOf = ({ points }: ChallengeOverview): ChallengeSetting | null =>
  points.filter(({ violations }) => violations > 0).toSorted((a, b) => b.runCount - a.runCount)[0]?.setting ?? null
