// Figure 8 (c) of the Raft paper (Ongaro and Ousterhout, 2014, section 5.4.2), with A to E for S1 to S5. A leads term 4
// and has replicated entry 2, of term 2, on a majority. The position `figure-8` continues with (d), where E overwrites
// that entry. `figure-8e` continues with (e), where A commits it together with entry 3.
//
// The fault plans steer the outcome with link failures and milestones instead of fixed times, because a student may
// take 2 s or 20 s for a step. A is partitioned where the paper crashes it, so that it still remembers what it
// committed when the entry is overwritten.

import type { Fact } from '../../../sim/model/facts.ts'
import type { MissionStep } from '../../../sim/model/plan.ts'
import type { PositionModel } from '../../../sim/model/start-position.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { faultBetween, partitionBetween } from '../../kit/stages.ts'
import { figure8Clients } from '../adversary.ts'
import { lastEntryId } from '../log.ts'
import type { Disk, EntryId, ReplicatedLogFactTypes, ReplicatedLogTypes } from '../state.ts'
import { createDisk, LogTracker, withJitter } from './logs.ts'
import type { LogTerms } from './logs.ts'

export const FIGURE_8_LOGS: LogTerms = { A: [1, 2, 4], B: [1, 2], C: [1, 2], D: [1], E: [1, 3] }
const INITIAL_TERM = 4
const MAJORITY = 3
/** The entry that A is tempted to commit by counting its replicas. */
const OLD_ENTRY: EntryId = { index: 2, term: 2 }
/** How long the node that returns first is partitioned. In (d), A learns of E's election about 15 s after that. */
const SHORT_PARTITION_MS = 12_000
/** The minimum election timeout of E. That of B, C and D is twice as long. */
const E_TIMEOUT_MS = 30_000

/**
 * The faults for Figure 8 (d). B, C and D can reach only E, which votes for none of them. So only E can win, however
 * long the students take.
 */
const faultPlanD: readonly MissionStep[] = [
  { ...partitionBetween(0, null, 'A'), id: 'a-is-gone' },
  { ...partitionBetween(0, SHORT_PARTITION_MS, 'E'), id: 'e-is-away', cues: { end: 'returned' } },
  {
    ...faultBetween(0, null, 'one-way', { from: ['B', 'C', 'D'], to: ['B', 'C', 'D'] }),
    id: 'only-e',
    cues: { end: 'healed' },
  },
  // The network heals once A can no longer be re-elected and restore its entry.
  { do: 'halt', atMs: SHORT_PARTITION_MS, when: { kind: 'reached', milestone: 'new-term-on-majority' } },
]

/** The faults for Figure 8 (e). A returns first. E returns only once a majority has entry 3, and so cannot win. */
const faultPlanE: readonly MissionStep[] = [
  { ...partitionBetween(0, SHORT_PARTITION_MS, 'A'), id: 'a-is-away', cues: { end: 'returned' } },
  { ...partitionBetween(0, null, 'E'), id: 'e-is-gone', cues: { end: 'healed' } },
  { do: 'halt', atMs: 5 * SHORT_PARTITION_MS, when: { kind: 'reached', milestone: 'current-term-on-majority' } },
]

/** Delays the first requests until `node` can serve them, so that A loses no client by waiting to commit. */
const firstRequestsTo = (node: NodeId): NonNullable<PositionModel<ReplicatedLogTypes>['firstRequests']> =>
  [1, 2, 3].map(client => ({
    atMs: SHORT_PARTITION_MS + client * 5_000,
    node,
    operation: { kind: 'write', client, seq: 1, key: 'x', value: 10 * client },
  }))

/**
 * E times out as its partition heals in (d), and then waits a minute for votes. B, C and D wait two minutes. With the
 * default timeouts, students who take 20 s to vote would keep starting elections of their own before E had won.
 */
const initialState: PositionModel<ReplicatedLogTypes>['initialState'] = (
  id,
  { memory: defaults, clockMs, timings },
) => {
  const disk = createDisk(FIGURE_8_LOGS[id] ?? [], INITIAL_TERM, id === 'E' ? null : 'A')
  const memory = { ...defaults, commitIndex: 1, lastApplied: 1 }
  const diskWithTimeout = (timeoutMinMs: number): Disk => ({
    ...disk,
    timingOverride: { timeoutMinMs, heartbeatIntervalMs: timings.heartbeatIntervalMs },
  })
  const ack = { atMs: clockMs, term: INITIAL_TERM, kind: 'append-accepted' } as const
  if (id === 'A')
    return {
      disk,
      memory: {
        ...memory,
        role: 'leader',
        leader: 'A',
        lastMessage: { B: ack, C: ack, D: ack },
        matchIndex: { B: 2, C: 2, D: 1 },
        nextIndex: { B: 3, C: 3, D: 2, E: 2 },
        // Delays the commit decision, so that a copy of the round that branches off at time 0 can change the rules
        // before the decision is made.
        majorityMatchAdvancedAtMs: clockMs + 2_000,
      },
    }
  if (id === 'E') {
    const electionTimerStartedAtMs = clockMs + SHORT_PARTITION_MS - E_TIMEOUT_MS
    return {
      disk: diskWithTimeout(E_TIMEOUT_MS),
      memory: withJitter({ ...memory, electionTimerStartedAtMs }, INITIAL_TERM, [0, 100]),
    }
  }
  const heartbeat = { ...ack, kind: 'append-entries' } as const
  // A node that still counted on A would deny E's PreVotes for a minute.
  const leader = timings.preVote === 1 ? null : 'A'
  return {
    disk: diskWithTimeout(2 * E_TIMEOUT_MS),
    memory: withJitter({ ...memory, leader, lastMessage: { A: heartbeat } }, INITIAL_TERM, [100, 100]),
  }
}

type Verdict = 'undecided' | 'overwrittenUncommitted' | 'safeCommit' | 'unsafeCommitSurvived' | 'unsafeCommitLost'

/** Watches the facts of a round for what became of the old entry. */
export function watchFigure8() {
  const tracker = new LogTracker(FIGURE_8_LOGS)
  const replicas = (): NodeId[] => tracker.nodesWith(OLD_ENTRY)
  /** The first commit that covers the old entry. It is safe if a majority had an entry of term 4 or later by then. */
  let commit: { node: NodeId; atMs: SimMs; isSafe: boolean } | null = null
  let lostMajorityAtMs: SimMs | null = null

  function verdict(): Verdict {
    if (commit === null) return lostMajorityAtMs === null ? 'undecided' : 'overwrittenUncommitted'
    if (commit.isSafe) return 'safeCommit'
    return lostMajorityAtMs === null ? 'unsafeCommitSurvived' : 'unsafeCommitLost'
  }

  return {
    onFact(fact: Fact<ReplicatedLogFactTypes>) {
      tracker.onFact(fact)
      // The initial disks are reported one by one at time 0, so the count is incomplete then.
      if (fact.kind === 'stored' && fact.atMs > 0 && replicas().length < MAJORITY) lostMajorityAtMs ??= fact.atMs
      if (fact.kind !== 'acted') return
      const { node, action, atMs } = fact
      if (action.kind !== 'commit' || action.index < OLD_ENTRY.index || !replicas().includes(node)) return
      const isSafe =
        tracker.lastReplicatedTerm(node, MAJORITY) >= INITIAL_TERM &&
        tracker.nodesWith({ index: action.index, term: action.entryTerm }).length >= MAJORITY
      commit ??= { node, atMs, isSafe }
    },
    outcome: () => ({
      verdict: verdict(),
      commit,
      leader: tracker.leaders[0],
      lostMajorityAtMs,
      replicas: replicas().length,
      lostFrom: tracker.lostFrom,
    }),
  }
}

export const figure8: PositionModel<ReplicatedLogTypes> = {
  nodes: 5,
  minutes: 3,
  seats: ['A', 'E', 'B', 'C'],
  initialState,
  clients: figure8Clients,
  firstRequests: firstRequestsTo('E'),
  faultPlan: faultPlanD,
  milestones: {
    'new-term-on-majority': {
      isReached: disks => disks.filter(({ log }) => lastEntryId(log).term > INITIAL_TERM).length >= MAJORITY,
    },
  },
}

export const figure8e: PositionModel<ReplicatedLogTypes> = {
  nodes: 5,
  minutes: 3,
  seats: ['A', 'B', 'C', 'D'],
  initialState,
  firstRequests: firstRequestsTo('A'),
  faultPlan: faultPlanE,
  milestones: {
    'current-term-on-majority': {
      isReached: disks => disks.filter(({ log }) => lastEntryId(log).term >= INITIAL_TERM).length >= MAJORITY,
    },
  },
}
