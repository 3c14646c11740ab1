// The results of a class's latest rounds. They are stored in the class record, so that the chart can compare a round
// with an earlier one without replaying it. Of all other rounds, only a summary remains.

import type { ClassRecord, RoundRecord } from './class-record.ts'
import { isCounted } from './counted-rounds.ts'
import { HISTORY_LENGTH_MAX } from './history.ts'
import type { RoundSummary } from './history.ts'
import { isPracticeRound, roundNumberOf } from './practice.ts'
import { isRoundTooShort } from './stored-results.ts'
import type { ClusterResult, RoundResults, StoredResults } from './stored-results.ts'

/** How many rounds are retained. Of rounds with the same conditions, none before the compared one is. */
const ROUNDS_RETAINED_MAX = 6

/**
 * Returns the mission, settings and preset faults of a round as one string. It leaves out the round's length, its seed
 * and the faults' parameters, so that a shortened round, or the same schedule on other nodes, can be compared.
 */
function conditionsOf({ setup, chaos, plan }: RoundRecord): string {
  const { missionId, stage, level, clusterSize, position = null, chosen = {} } = setup
  const parameters = Object.entries(chosen).toSorted(([a], [b]) => a.localeCompare(b))
  const schedule = plan?.steps.map(step =>
    step.do === 'fault' ? [step.atMs, step.type, step.durationMs] : [step.atMs],
  )
  const faults = chaos ? (schedule ?? 'default') : []
  return JSON.stringify([missionId, level, clusterSize, position, parameters, faults, ...(stage ? [stage] : [])])
}

/**
 * Returns the results with which the current round is compared: those of the latest earlier round that had the same
 * conditions or, if the class is now on its own, that was a guided round of the same mission. Rounds that do not
 * count, or were too short, are never compared.
 */
export function previousResults(record: ClassRecord): RoundResults | null {
  const { playing, results = [] } = record
  if (playing === null) return null
  const conditions = conditionsOf(playing)
  const round = roundNumberOf(record, playing.round)
  const { missionId, stage } = playing.setup
  const isComparable = (stored: StoredResults): boolean =>
    stored.conditions === conditions ||
    (stage === 'unguided' && stored.stage === 'guided' && stored.missionId === missionId)
  const hasResult = (stored: StoredResults): boolean =>
    isCounted(record, stored.round) && !isRoundTooShort(stored.clusters)
  if (results.some(stored => stored.round === round && !hasResult(stored))) return null
  const found = results.findLast(stored => stored.round < round && hasResult(stored) && isComparable(stored))
  return found === undefined ? null : { round: found.round, stage: found.stage, clusters: found.clusters }
}

const summarize = ({ round, missionId, stage, clusters }: StoredResults): RoundSummary => ({
  round,
  missionId,
  stage,
  unsafeClusters: clusters.flatMap(({ safety }, index) => (safety.causes > 0 ? [index] : [])),
})

/** Returns the summaries of a class's finished rounds, oldest first. */
export const summariesOf = ({ summaries, results = [] }: ClassRecord): readonly RoundSummary[] =>
  summaries ?? results.map(summarize)

/** Returns the summaries of the rounds that count, oldest first. */
export const countedSummariesOf = (record: ClassRecord): RoundSummary[] =>
  summariesOf(record).filter(({ round }) => isCounted(record, round))

/** Stores the results and the summary of the round that has just ended, unless it was practice. */
export function withResults(
  record: ClassRecord,
  clusters: readonly ClusterResult[],
  details: Pick<RoundSummary, 'endedAtMs' | 'mistakes'> = {},
): ClassRecord {
  const { playing, results = [] } = record
  if (playing === null || clusters.length === 0 || isPracticeRound(record, playing.round)) return record
  const conditions = conditionsOf(playing)
  const previous = previousResults(record)
  const { missionId, stage } = playing.setup
  const retained = results.filter(stored => stored.conditions !== conditions || stored.round >= (previous?.round ?? 0))
  const latest = { round: roundNumberOf(record, playing.round), missionId, stage, conditions, clusters }
  return {
    ...record,
    results: [...retained, latest].slice(-ROUNDS_RETAINED_MAX),
    summaries: [...summariesOf(record), { ...summarize(latest), ...details }].slice(-HISTORY_LENGTH_MAX),
  }
}

/** Stores the longest streak of the round that has just ended. Null stands for a round without a streak. */
export function withLongestStreak(record: ClassRecord, length: number | null): ClassRecord {
  const { playing, streaks = [] } = record
  if (playing === null || length === null) return record
  const latest = { round: roundNumberOf(record, playing.round), missionId: playing.setup.missionId, length }
  return { ...record, streaks: [...streaks, latest].slice(-HISTORY_LENGTH_MAX) }
}

/** Returns the longest streak of a mission in this lesson's finished rounds that count, or 0 if there is none. */
export function streakRecordOf(record: ClassRecord, missionId: string): number {
  const streaks = record.streaks?.filter(streak => streak.missionId === missionId && isCounted(record, streak.round))
  return Math.max(0, ...(streaks ?? []).map(({ length }) => length))
}

/** Returns the summary of a round, given its number in the log, which counts practice rounds. */
export function summaryOf(record: ClassRecord | null, loggedRound: number): RoundSummary | undefined {
  if (record === null || isPracticeRound(record, loggedRound)) return undefined
  const number = roundNumberOf(record, loggedRound)
  return record.summaries?.find(({ round }) => round === number)
}

/** Notes that the class has seen the story with this index of its latest round. */
export function withProjectedStory(record: ClassRecord, story: number): ClassRecord {
  const summary = summaryOf(record, record.round)
  if (summary === undefined) return record
  const projected = [...(summary.projected ?? []).filter(index => index !== story), story]
  return {
    ...record,
    summaries: summariesOf(record).map(other => (other === summary ? { ...summary, projected } : other)),
  }
}
