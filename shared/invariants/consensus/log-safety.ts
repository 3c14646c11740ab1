// The invariants on the entries of a replicated log, as they are persisted, committed and applied.

import type { Fact } from '../../sim/model/facts.ts'
import type { ClusterInfo, FactHandlers, InvariantCheck, InvariantReporter } from '../../sim/model/invariant.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { sameJson } from '../../util/json.ts'
import {
  combineFactHandlers,
  createEventHandlers,
  defineCoverage,
  exercisedByEach,
  sortWitness,
} from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { termAt } from './log-tree.ts'
import { createDiskLogs, recordDisk, unchangedPrefixLength } from './logs.ts'
import type { ApplyEvent, CommitEvent, DiskLog, DiskLogs, LogEntry } from './logs.ts'

// Log Matching

/** An entry as first observed. `previousTerm` is the term of the previous entry, or 0 if there is none. */
interface FirstEntry {
  command: Json
  previousTerm: number
  node: NodeId
  fact: FactNo
}
interface MatchingState {
  lastWriteNumbers: { [node: NodeId]: number }
  entries: { [indexAndTerm: string]: FirstEntry }
}

/**
 * Checks Raft's Log Matching: if two logs contain an entry with the same index and term, they are identical up to that
 * index (Ongaro and Ousterhout, 2014, Figure 3). Each entry is checked on its own: its index and term must determine
 * its command and the term of the previous entry. The full property follows by induction. Past logs are compared as
 * well as current ones. `disks` extracts the persisted logs. O(1) per persisted entry.
 */
export const logMatching = (disks: Extractor<DiskLog>): InvariantCheck<MatchingState> => ({
  severity: 'severe',
  init: () => ({ lastWriteNumbers: {}, entries: {} }),
  folds: createEventHandlers<MatchingState, DiskLog>(disks, (state, { node, entries }, fact, checker) => {
    const seen = state.lastWriteNumbers[node] ?? 0
    for (let position = unchangedPrefixLength(entries, seen); position < entries.length; position++) {
      const { term, command } = entries[position] as LogEntry
      const previousTerm = entries[position - 1]?.term ?? 0
      const index = position + 1
      const first = (state.entries[`${index} ${term}`] ??= { command, previousTerm, node, fact: fact.n })
      if (first.previousTerm === previousTerm && sameJson(first.command, command)) continue
      checker.reportViolation(`entry ${index} term ${term} ${node}`, [first.fact, fact.n], {
        index,
        term,
        first: first.node,
        second: node,
        firstPrevTerm: first.previousTerm,
        secondPrevTerm: previousTerm,
        firstCommand: first.command,
        secondCommand: command,
      })
    }
    state.lastWriteNumbers[node] = entries.at(-1)?.writeNumber ?? 0
  }),
  // Exercised when a node persists an entry whose index and term have already appeared on some disk.
  coverage: defineCoverage<Pick<MatchingState, 'lastWriteNumbers'> & { observed: { [indexAndTerm: string]: true } }>({
    init: () => ({ lastWriteNumbers: {}, observed: {} }),
    folds: createEventHandlers(disks, (state, { node, entries }) => {
      const seen = state.lastWriteNumbers[node] ?? 0
      for (let position = unchangedPrefixLength(entries, seen); position < entries.length; position++) {
        const name = `${position + 1} ${(entries[position] as LogEntry).term}`
        if (state.observed[name] === true) state.exercisedCount++
        state.observed[name] = true
      }
      state.lastWriteNumbers[node] = entries.at(-1)?.writeNumber ?? 0
    }),
  }),
})

// No lost commit

interface Commit extends CommitEvent {
  fact: FactNo
}
interface CommitState {
  disks: DiskLogs
  /** The first entry committed at each index. */
  commits: { [index: string]: Commit }
  /** The committed entry with the highest index. A log that contains it contains the earlier ones (Log Matching). */
  highest: Commit | null
}

function checkMajority(
  { disks: { tree, disks } }: CommitState,
  commit: Commit,
  checker: InvariantReporter,
  { nodes, majority }: ClusterInfo,
): void {
  const without = nodes.filter(node => {
    const disk = disks[node]
    return disk !== undefined && termAt(tree, disk.log, commit.index) !== commit.term
  })
  // The smallest number of nodes without the entry that leaves the rest short of a majority.
  const needed = nodes.length - majority + 1
  if (without.length < needed) return
  const named = without.slice(0, needed)
  checker.reportViolation(
    `entry ${commit.index} term ${commit.term}`,
    sortWitness(commit.fact, ...named.map(node => disks[node]?.fact ?? commit.fact)),
    {
      index: commit.index,
      term: commit.term,
      committedBy: commit.node,
      missingAt: named,
      replicasMax: majority - 1,
      nodes: nodes.length,
      majority,
      conflictingTerm: null,
    },
  )
}

/**
 * Checks that a committed entry stays committed: it is always on a majority of disks, and no other entry is ever
 * committed at its index (based on State Machine Safety and section 5.4.2 of Ongaro and Ousterhout, 2014). A single
 * node may lose the entry in a correct run: a node outside the majority may still overwrite it with an entry from an
 * earlier leader. A node counts as lacking the entry only once a fact has reported its log.
 *
 * Each entry is checked when it is committed, and afterwards only the highest one is. Once all logs have been reported,
 * that is sufficient: two majorities share a node, so the lower entry is in the prefix of the higher one (Log Matching)
 * and can only be lost with it. `disks` extracts the persisted logs, and `commits` the leaders' commit decisions.
 * Logarithmic time per node and fact.
 */
export const noLostCommit = (
  disks: Extractor<DiskLog>,
  commits: Extractor<CommitEvent>,
): InvariantCheck<CommitState> => ({
  severity: 'severe',
  init: () => ({ disks: createDiskLogs(), commits: {}, highest: null }),
  folds: combineFactHandlers(
    createEventHandlers<CommitState, DiskLog>(disks, (state, disk, fact, checker, cluster) => {
      recordDisk(state.disks, disk, fact.n)
      if (state.highest !== null) checkMajority(state, state.highest, checker, cluster)
    }),
    createEventHandlers<CommitState, CommitEvent>(commits, (state, { node, index, term }, fact, checker, cluster) => {
      const first = (state.commits[index] ??= { node, index, term, fact: fact.n })
      if (first.term !== term) {
        checker.reportViolation(`entry ${index} term ${first.term} and ${term}`, [first.fact, fact.n], {
          index,
          term: first.term,
          committedBy: first.node,
          conflictingTerm: term,
          otherCommitter: node,
        })
      }
      if (first.fact === fact.n) checkMajority(state, first, checker, cluster)
      if (state.highest === null || index > state.highest.index) state.highest = first
    }),
  ),
  coverage: exercisedByEach(commits),
})

// State Machine Safety

interface AppliedState {
  first: { [index: string]: { command: Json; node: NodeId; fact: FactNo } }
}

/** One fact may report several applied commands, for example when a node replays its log after a crash. */
type ApplyExtractor = Extractor<ApplyEvent | ApplyEvent[]>

const foldApplied = <T>(
  applies: ApplyExtractor,
  handle: (state: T, event: ApplyEvent, fact: Fact, checker: InvariantReporter) => void,
): FactHandlers<T> =>
  createEventHandlers(applies, (state, extracted, fact, checker) => {
    for (const event of Array.isArray(extracted) ? extracted : [extracted]) handle(state, event, fact, checker)
  })

/**
 * Checks Raft's State Machine Safety: no two nodes apply different commands at the same index (Ongaro and Ousterhout,
 * 2014, Figure 3), and neither does one node before and after a crash. O(1) per applied command.
 */
export const stateMachineSafety = (applies: ApplyExtractor): InvariantCheck<AppliedState> => ({
  severity: 'severe',
  init: () => ({ first: {} }),
  folds: foldApplied<AppliedState>(applies, (state, { node, index, command }, fact, checker) => {
    const first = (state.first[index] ??= { command, node, fact: fact.n })
    if (sameJson(first.command, command)) return
    checker.reportViolation(`entry ${index} ${node}`, [first.fact, fact.n], {
      index,
      first: first.node,
      firstCommand: first.command,
      second: node,
      secondCommand: command,
    })
  }),
  // Exercised when an index is applied again: by another node, or by the same node after a crash.
  coverage: defineCoverage<{ applied: { [index: string]: true } }>({
    init: () => ({ applied: {} }),
    folds: foldApplied(applies, (state, { index }) => {
      if (state.applied[index] === true) state.exercisedCount++
      state.applied[index] = true
    }),
  }),
})
