import { combineFolds } from '../../../invariants/common/extractors.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant, ClusterInfo, Checker } from '../../../sim/model/invariant.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { foldActed, foldCrashed, foldDelivered, foldRestarted, newWatch } from './watch.ts'
import type { Mark, Watch } from './watch.ts'
import { isKept, newWork, workFolds } from './work.ts'
import type { Work } from './work.ts'
import type { Action } from '../types.ts'
import { formatClock, formatSeconds } from '../../../i18n/format.ts'

/** `owed`: what an observer has to notice: a crash, and since when the peer has been silent. */
interface State {
  watch: Watch
  work: Work
  owed: { [observer: NodeId]: { [peer: NodeId]: { crash: Mark; fromMs: SimMs } } }
}

const newState = (): State => ({ watch: newWatch(), work: newWork(), owed: {} })

function owe(
  state: State,
  observer: NodeId,
  peer: NodeId,
  crash: Mark,
  fromMs: SimMs,
  judge: Checker,
  cluster: ClusterInfo,
): void {
  if (isKept(state.work, observer)) return
  ;(state.owed[observer] ??= {})[peer] = { crash, fromMs }
  judge.checkAt(fromMs + (cluster.timings['detectMs'] as number), `${observer} ${peer} ${fromMs}`)
}

// Who is kept from its work, for a moment or for good, owes nothing of what is going on.
const folds = combineFolds<State>(
  workFolds(
    (state, node) => {
      delete state.owed[node]
    },
    () => undefined,
  ),
  {
    acted(state, fact) {
      foldActed(state.watch, fact)
    },
    delivered(state, fact, judge, cluster) {
      foldDelivered(state.watch, fact)
      const crash = state.watch.crashed[fact.from]
      if (crash === undefined) delete state.owed[fact.node]?.[fact.from]
      // A beat from before the crash: time counts from it, and what was before does not matter any more.
      else owe(state, fact.node, fact.from, crash, fact.atMs, judge, cluster)
    },
    crashed(state, fact, judge, cluster) {
      foldCrashed(state.watch, fact)
      for (const observer of cluster.nodes) {
        if (observer === fact.node || state.owed[observer]?.[fact.node] !== undefined) continue
        owe(state, observer, fact.node, { atMs: fact.atMs, fact: fact.n }, fact.atMs, judge, cluster)
      }
    },
    restarted(state, fact) {
      foldRestarted(state.watch, fact)
    },
  },
)

/** A node that runs has a peer that is down; over when it suspects that peer. */
const crashesTry = defineCoverage<State>({
  init: newState,
  folds: combineFolds<State & { exercisedCount: number }>(
    {
      acted(state, fact) {
        const action = fact.action as Action
        if (
          action.kind === 'suspect' &&
          state.owed[fact.node]?.[action.peer] !== undefined &&
          state.watch.suspects[fact.node]?.[action.peer] === undefined
        )
          state.exercisedCount++
      },
    },
    folds,
  ),
  pendingUntilMs: ({ owed, watch }, cluster) =>
    Object.entries(owed).flatMap(([observer, peers]) =>
      Object.entries(peers).flatMap(([peer, { fromMs }]) =>
        watch.suspects[observer]?.[peer] === undefined ? [fromMs + (cluster.timings['detectMs'] as number)] : [],
      ),
    ),
})

/**
 * Strong completeness (Chandra and Toueg, 1996) with a bound: a crashed node is suspected, within so long of the crash
 * or of its last beat to arrive there, by every node that was up and running all the while, at its usual pace, until it
 * is heard again: that it came back makes no difference to who did not hear it. Constant time a fact for a cluster of
 * fixed size.
 */
export const strongCompleteness: Invariant<State> = {
  statement: 'A crashed node is suspected within 30 s (60 s at L0) by every node that runs.',
  severity: 'severe',
  concept: 'completeness',
  prevention: 'When a timeout runs out, say that you suspect. You may take it back.',
  init: newState,
  folds,
  coverage: crashesTry,
  onCheckDue(state, key, judge, cluster) {
    const [observer = '', peer = '', fromMs] = key.split(' ')
    const owed = state.owed[observer]?.[peer]
    if (owed === undefined || String(owed.fromMs) !== fromMs || state.watch.suspects[observer]?.[peer] !== undefined)
      return
    // What was heard before the crash does not matter.
    const { crash } = owed
    const last = state.watch.heard[observer]?.[peer]
    const heard = last === undefined || last.fact < crash.fact ? null : last
    judge.reportViolation(
      `${observer} ${peer} ${crash.fact}`,
      heard === null ? [crash.fact] : sortWitness(heard.fact, crash.fact),
      {
        node: observer,
        peer,
        crashMs: crash.atMs,
        heardMs: heard?.atMs ?? null,
        withinMs: cluster.timings['detectMs'] as number,
      },
    )
  },
  sentence: v =>
    `${v['peer']} crashed at ${formatClock(Number(v['crashMs']), 'm:ss')}${v['heardMs'] === null ? '' : `, its last heartbeat reached ${v['node']} at ${formatClock(Number(v['heardMs']), 'm:ss')}`}, and ${formatSeconds(Number(v['withinMs']), 'whole')} s later ${v['node']} still believed that it was alive.`,
}
