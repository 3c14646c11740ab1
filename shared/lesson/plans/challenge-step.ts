// The challenge step of a lesson, as changes of the class record. Each cluster has a few runs, and `proposals.ts`
// decides their settings. The runs belong to the cluster, whoever leaves or joins it. This module loads no challenge.

import { acceptChange, rejectChange } from '../../classroom/class-record.ts'
import type { ChallengeRecord, ClassChange, ClassRecord, Student } from '../../classroom/class-record.ts'
import { formClusters } from '../../classroom/form-clusters.ts'
import type { ChallengeSlide } from '../../classroom/lesson/slides.ts'
import { CLUSTERS_MAX } from '../../classroom/limits.ts'
import { seatOf } from '../../classroom/seats.ts'
import { tablesOf } from '../../classroom/tables.ts'
import type { ChallengeAttempt } from '../../sim/model/challenge.ts'
import { getOrInsert } from '../../util/collections.ts'
import { groupBy } from '../../util/group-by.ts'

/** Returns the slide of the challenge on the class's screens, or null. */
export const challengeSlideOf = ({ shown }: Pick<ClassRecord, 'shown'>): ChallengeSlide | null =>
  shown?.slide.kind === 'challenge' ? shown.slide : null

/** Returns the record of the challenge on the class's screens, or null. */
export const shownChallengeOf = (record: ClassRecord): ChallengeRecord | null =>
  record.challenge !== undefined && record.challenge.missionId === challengeSlideOf(record)?.missionId
    ? record.challenge
    : null

/** Identifies one opening of a challenge, across all changes of its record. */
export type ChallengeKey = Pick<ChallengeRecord, 'missionId' | 'openedAtMs'>

export const isSameChallenge = (key: ChallengeKey, other: ChallengeKey | undefined): boolean =>
  key.missionId === other?.missionId && key.openedAtMs === other.openedAtMs

/**
 * Opens a mission's challenge, unless it is the class's latest one, which goes on where it was. A class without
 * clusters forms them from the `connected` students.
 */
export function openChallenge(
  record: ClassRecord,
  missionId: string,
  { connected, nowMs }: { connected: readonly string[]; nowMs: number },
): ClassChange {
  const { clusterSize } = record.setup
  const clusters =
    record.clusters.length > 0 ? record.clusters : formClusters(connected, clusterSize, [], tablesOf(record))
  if (clusters === null)
    return rejectChange({ code: 'too-many-students', students: connected.length, clusters: CLUSTERS_MAX, clusterSize })
  const challenge =
    record.challenge?.missionId === missionId ? record.challenge : { missionId, openedAtMs: nowMs, isClosed: false }
  return acceptChange({ ...record, clusters, challenge })
}

/** Every vote needs the members. A class record is immutable, so they are computed once for each record. */
const cachedMembers = new WeakMap<ClassRecord, ReadonlyMap<string, readonly Student[]>>()

/**
 * Returns the students of each cluster that has any, by its name. A debrief cannot add a cluster, so a student without
 * a seat votes as a guest, in the cluster that their place on the roster selects.
 */
export const membersByCluster = (record: ClassRecord): ReadonlyMap<string, readonly Student[]> =>
  getOrInsert(cachedMembers, record, () => groupMembers(record))

/** Returns the name of the cluster in which a student votes, or undefined if the class has none for them. */
export const clusterOfVoter = (record: ClassRecord, student: string): string | undefined =>
  [...membersByCluster(record)].find(([, members]) => members.some(({ id }) => id === student))?.[0]

function groupMembers(record: ClassRecord): Map<string, Student[]> {
  const { students, clusters } = record
  const seated = clusters.filter(({ seats }) => seats.some(id => id !== null))
  const hosts = seated.length > 0 ? seated : clusters
  const groups = groupBy(students.entries(), ([index, { id }]) => {
    const seat = seatOf(record, id)
    return seat === null ? hosts[index % hosts.length] : clusters[seat.cluster]
  })
  return new Map(
    clusters.flatMap(cluster => {
      const members = groups.get(cluster)?.map(([, student]) => student)
      return members === undefined ? [] : [[cluster.name, members]]
    }),
  )
}

/** Returns a cluster's attempts in order. Those of another version of the challenge do not count. */
export const attemptsOf = ({ runs }: ChallengeRecord, version: string, cluster: string): readonly ChallengeAttempt[] =>
  (runs?.version === version ? runs.attempts[cluster] : undefined) ?? []

/** A finished run of a cluster. `number` counts from 1. */
interface FinishedRun {
  version: string
  cluster: string
  number: number
  attempt: ChallengeAttempt
}

/** Spends a run, unless its number is spent or the class has another challenge by now. The slide need not be shown. */
export function recordRun(record: ClassRecord, key: ChallengeKey, run: FinishedRun): ClassChange {
  const { challenge } = record
  const { version, cluster, number, attempt } = run
  if (challenge === undefined || !isSameChallenge(key, challenge)) return rejectChange({ code: 'challenge-closed' })
  const earlier = attemptsOf(challenge, version, cluster)
  if (number !== earlier.length + 1) return rejectChange({ code: 'run-already-started' })
  const attempts = {
    ...(challenge.runs?.version === version && challenge.runs.attempts),
    [cluster]: [...earlier, attempt],
  }
  return acceptChange({ ...record, challenge: { ...challenge, runs: { version, attempts } } })
}

/** Closes a challenge, which reveals its winning settings, or opens it again. */
export function setChallengeClosed(record: ClassRecord, key: ChallengeKey, isClosed: boolean): ClassChange {
  const { challenge } = record
  if (challenge === undefined || !isSameChallenge(key, challenge)) return rejectChange({ code: 'challenge-closed' })
  return acceptChange({ ...record, challenge: { ...challenge, isClosed } })
}
