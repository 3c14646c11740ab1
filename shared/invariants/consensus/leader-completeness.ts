import type { InvariantCheck, InvariantReporter, InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { combineFactHandlers, createEventHandlers, defineCoverage, sortWitness } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import type { LeaderEvent } from './elections.ts'
import { termAt } from './log-tree.ts'
import { recordDisk, createDiskLogs } from './logs.ts'
import type { CommitEvent, DiskLog, DiskLogs } from './logs.ts'

/** A leader, with its persisted log at the start of its leadership. `logFact` is the fact that reported that log. */
interface LeaderRecord {
  node: NodeId
  term: number
  log: number
  logFact: FactNo
  fact: FactNo
}
/** A committed entry. `leaderTerm` is the leader's term at the time of the commit. */
interface Commit extends CommitEvent {
  leaderTerm: number
  leadFact: FactNo
  fact: FactNo
}
interface State {
  disks: DiskLogs
  /** The latest term in which each node was leader. */
  leading: { [node: NodeId]: { term: number; fact: FactNo } }
  /** Sorted by term, ascending. */
  leaders: LeaderRecord[]
  /** Strictly increasing in both the leader's term and the index. All other commits are implied by these. */
  commits: Commit[]
}

function checkLeaderHasCommit(state: State, commit: Commit, leader: LeaderRecord, checker: InvariantReporter): void {
  const conflictingTerm = termAt(state.disks.tree, leader.log, commit.index)
  if (conflictingTerm === commit.term) return
  checker.reportViolation(
    `${leader.node} term ${leader.term} entry ${commit.index} term ${commit.term}`,
    sortWitness(commit.leadFact, commit.fact, leader.logFact, leader.fact),
    {
      node: leader.node,
      term: leader.term,
      index: commit.index,
      entryTerm: commit.term,
      committedBy: commit.node,
      committedInTerm: commit.leaderTerm,
      conflictingTerm,
    },
  )
}

/** Inserts `commit` unless a stored commit implies it, and removes the stored commits that it implies. */
function insertCommit(commits: Commit[], commit: Commit): void {
  let position = commits.length
  while (position > 0 && (commits[position - 1] as Commit).leaderTerm > commit.leaderTerm) position--
  const before = commits[position - 1]
  if (before !== undefined && before.index >= commit.index) return
  const from = before?.leaderTerm === commit.leaderTerm ? position - 1 : position
  let to = position
  while (to < commits.length && (commits[to] as Commit).index <= commit.index) to++
  commits.splice(from, to - from, commit)
}

/** `committed` is the lowest term in which a leader committed; `latest` is the highest term that had a leader. */
interface CoverageData {
  leading: { [node: NodeId]: number }
  committed: number | null
  latest: number
}

/**
 * Counts the invariant as exercised when a node becomes leader after a commit in an earlier term, or when a leader
 * commits although a later term already has a leader.
 */
const laterLeaderCoverage = (leads: Extractor<LeaderEvent>, commits: Extractor<CommitEvent>): InvariantCoverage =>
  defineCoverage<CoverageData>({
    init: () => ({ leading: {}, committed: null, latest: -1 }),
    folds: combineFactHandlers(
      createEventHandlers<CoverageData & { exercisedCount: number }, LeaderEvent>(leads, (state, { node, term }) => {
        if (term <= (state.leading[node] ?? -1)) return
        state.leading[node] = term
        state.latest = Math.max(state.latest, term)
        if (state.committed !== null && state.committed < term) state.exercisedCount++
      }),
      createEventHandlers<CoverageData & { exercisedCount: number }, CommitEvent>(commits, (state, { node }) => {
        const term = state.leading[node]
        if (term === undefined) return
        state.committed = Math.min(state.committed ?? term, term)
        if (state.latest > term) state.exercisedCount++
      }),
    ),
  })

/**
 * Checks Raft's Leader Completeness: an entry committed in a term is in the logs of the leaders of all later terms
 * (Ongaro and Ousterhout, 2014, Figure 3 and section 5.4). The commit and the election may occur in either order.
 * `disks` extracts the persisted logs, `leads` actions as leader, and `commits` the leaders' commit decisions. A leader
 * whose log was never reported is not checked.
 *
 * Of the entries committed before a term, only the one with the highest index is checked: a log that contains it
 * contains the earlier ones too (Log Matching). The exception is a lost commit, which `noLostCommit` reports.
 * Logarithmic time per fact; a commit by a stale leader is compared with each later leader.
 */
export const leaderCompleteness = (
  disks: Extractor<DiskLog>,
  leads: Extractor<LeaderEvent>,
  commits: Extractor<CommitEvent>,
): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ disks: createDiskLogs(), leading: {}, leaders: [], commits: [] }),
  folds: combineFactHandlers(
    createEventHandlers<State, DiskLog>(disks, (state, disk, fact) => recordDisk(state.disks, disk, fact.n)),
    createEventHandlers<State, LeaderEvent>(leads, (state, { node, term }, fact, checker) => {
      if (term <= (state.leading[node]?.term ?? -1)) return
      state.leading[node] = { term, fact: fact.n }
      const disk = state.disks.disks[node]
      if (disk === undefined) return
      const led = { node, term, log: disk.log, logFact: disk.fact, fact: fact.n }
      state.leaders.splice(state.leaders.findLastIndex(item => item.term <= term) + 1, 0, led)
      const commit = state.commits.findLast(item => item.leaderTerm < term)
      if (commit !== undefined) checkLeaderHasCommit(state, commit, led, checker)
    }),
    createEventHandlers<State, CommitEvent>(commits, (state, { node, index, term }, fact, checker) => {
      const leading = state.leading[node]
      if (leading === undefined) return
      const commit = { node, index, term, leaderTerm: leading.term, leadFact: leading.fact, fact: fact.n }
      for (
        let position = state.leaders.length - 1;
        position >= 0 && (state.leaders[position] as LeaderRecord).term > commit.leaderTerm;
        position--
      )
        checkLeaderHasCommit(state, commit, state.leaders[position] as LeaderRecord, checker)
      insertCommit(state.commits, commit)
    }),
  ),
  coverage: laterLeaderCoverage(leads, commits),
})
