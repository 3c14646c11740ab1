import type { InvariantCheck, ClusterInfo, InvariantContext } from '../../sim/model/invariant.ts'
import type { FactNo } from '../../sim/model/types.ts'
import { termAt } from './log-tree.ts'
import { recordDisk, createDiskLogs } from './logs.ts'
import type { CommitEvent, DiskLog, DiskLogs } from './logs.ts'
import { createEventHandlers, combineFactHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { exercisedByEach } from '../common/coverage.ts'
import { sortWitness } from '../common/witness.ts'

interface Commit extends CommitEvent {
  fact: FactNo
}
interface State {
  disks: DiskLogs
  /** The first entry committed at each index. */
  commits: { [index: string]: Commit }
  /** The committed entry with the highest index. A log that contains it contains the earlier ones (Log Matching). */
  highest: Commit | null
}

function checkMajority(
  { disks: { tree, disks } }: State,
  commit: Commit,
  checker: InvariantContext,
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
export const noLostCommit = (disks: Extractor<DiskLog>, commits: Extractor<CommitEvent>): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ disks: createDiskLogs(), commits: {}, highest: null }),
  folds: combineFactHandlers(
    createEventHandlers<State, DiskLog>(disks, (state, disk, fact, checker, cluster) => {
      recordDisk(state.disks, disk, fact.n)
      if (state.highest !== null) checkMajority(state, state.highest, checker, cluster)
    }),
    createEventHandlers<State, CommitEvent>(commits, (state, { node, index, term }, fact, checker, cluster) => {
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
