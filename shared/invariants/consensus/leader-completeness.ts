import type { Invariant, Checker, Coverage } from '../../sim/model/claim.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { termAt } from './log-tree.ts'
import { noteDisk, watchDisks } from './logs.ts'
import type { Committed, DiskLog, DiskLogs } from './logs.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import type { Leads } from './terms.ts'
import { trials } from '../common/trials.ts'
import { inOrder } from '../common/witness.ts'

/** A leader, with its persisted log at the start of its leadership. `logFact` is the fact that reported that log. */
interface Led {
  node: NodeId
  term: number
  log: number
  shown: FactNo
  fact: FactNo
}
/** A committed entry. `leaderTerm` is the leader's term at the time of the commit. */
interface Commit extends Committed {
  led: number
  leadFact: FactNo
  fact: FactNo
}
interface State {
  disks: DiskLogs
  /** The latest term in which each node was leader. */
  leading: { [node: NodeId]: { term: number; fact: FactNo } }
  /** Sorted by term, ascending. */
  led: Led[]
  /** Strictly increasing in both the leader's term and the index. All other commits are implied by these. */
  commits: Commit[]
}

function compare(state: State, commit: Commit, led: Led, judge: Checker): void {
  const instead = termAt(state.disks.tree, led.log, commit.index)
  if (instead === commit.term) return
  judge.reportViolation(
    `${led.node} term ${led.term} entry ${commit.index} term ${commit.term}`,
    inOrder(commit.leadFact, commit.fact, led.shown, led.fact),
    {
      node: led.node,
      term: led.term,
      index: commit.index,
      of: commit.term,
      by: commit.node,
      led: commit.led,
      instead,
    },
  )
}

/** Inserts `commit` unless a stored commit implies it, and removes the stored commits that it implies. */
function insertCommit(commits: Commit[], commit: Commit): void {
  let place = commits.length
  while (place > 0 && (commits[place - 1] as Commit).led > commit.led) place--
  const before = commits[place - 1]
  if (before !== undefined && before.index >= commit.index) return
  const from = before?.led === commit.led ? place - 1 : place
  let to = place
  while (to < commits.length && (commits[to] as Commit).index <= commit.index) to++
  commits.splice(from, to - from, commit)
}

/** `committed` is the lowest term in which a leader committed; `latest` is the highest term that had a leader. */
interface Reigns {
  leading: { [node: NodeId]: number }
  committed: number | null
  latest: number
}

/**
 * Counts the invariant as exercised when a node becomes leader after a commit in an earlier term, or when a leader
 * commits although a later term already has a leader.
 */
const laterLeadersTry = (leads: Shows<Leads>, commits: Shows<Committed>): Coverage =>
  trials<Reigns>({
    init: () => ({ leading: {}, committed: null, latest: -1 }),
    folds: joined(
      foldsOf<Reigns & { exercisedCount: number }, Leads>(leads, (state, { node, term }) => {
        if (term <= (state.leading[node] ?? -1)) return
        state.leading[node] = term
        state.latest = Math.max(state.latest, term)
        if (state.committed !== null && state.committed < term) state.exercisedCount++
      }),
      foldsOf<Reigns & { exercisedCount: number }, Committed>(commits, (state, { node }) => {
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
  disks: Shows<DiskLog>,
  leads: Shows<Leads>,
  commits: Shows<Committed>,
  own: TextOverrides = {},
): Invariant<State> => ({
  statement: 'What was committed in a term is in the log of every leader of a later term.',
  severity: 'severe',
  concept: 'replicated log',
  prevention:
    'Vote only for logs that are at least as up to date as your own, and commit by counting copies of entries of your own term only.',
  ...own,
  init: () => ({ disks: watchDisks(), leading: {}, led: [], commits: [] }),
  folds: joined(
    foldsOf<State, DiskLog>(disks, (state, disk, fact) => noteDisk(state.disks, disk, fact.n)),
    foldsOf<State, Leads>(leads, (state, { node, term }, fact, judge) => {
      if (term <= (state.leading[node]?.term ?? -1)) return
      state.leading[node] = { term, fact: fact.n }
      const disk = state.disks.disks[node]
      if (disk === undefined) return
      const led = { node, term, log: disk.log, shown: disk.fact, fact: fact.n }
      state.led.splice(state.led.findLastIndex(one => one.term <= term) + 1, 0, led)
      const commit = state.commits.findLast(one => one.led < term)
      if (commit !== undefined) compare(state, commit, led, judge)
    }),
    foldsOf<State, Committed>(commits, (state, { node, index, term }, fact, judge) => {
      const leading = state.leading[node]
      if (leading === undefined) return
      const commit = { node, index, term, led: leading.term, leadFact: leading.fact, fact: fact.n }
      for (let at = state.led.length - 1; at >= 0 && (state.led[at] as Led).term > commit.led; at--)
        compare(state, commit, state.led[at] as Led, judge)
      insertCommit(state.commits, commit)
    }),
  ),
  coverage: laterLeadersTry(leads, commits),
  sentence: v =>
    `${v['node']} led term ${v['term']} without entry ${v['index']} of term ${v['of']}, which ${v['by']} committed as leader of term ${v['led']}: ` +
    (v['instead'] === null
      ? `the log of ${v['node']} ended before it.`
      : `${v['node']} had one of term ${v['instead']} in its place.`),
})
