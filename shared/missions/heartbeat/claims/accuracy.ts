import { combineFolds } from '../../../invariants/common/extractors.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant, ClusterInfo, Checker } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import { foldActed, foldCrashed, foldDelivered, foldRestarted, newWatch } from './watch.ts'
import type { Watch } from './watch.ts'
import { isKept, newWork, workFolds } from './work.ts'
import type { Work } from './work.ts'
import { formatClock, formatSeconds } from '../../../i18n/format.ts'

/** A beat that said something new while its sender was suspected, and how long the observer has been running since. */
interface Heard {
  fact: FactNo
  runsMs: number
  sinceMs: SimMs
  running: boolean
}
interface State {
  watch: Watch
  work: Work
  open: { [observer: NodeId]: { [peer: NodeId]: Heard } }
}

const newState = (): State => ({ watch: newWatch(), work: newWork(), open: {} })

const limit = (cluster: ClusterInfo): number => cluster.timings['forgiveMs'] as number
const later = (judge: Checker, cluster: ClusterInfo, observer: NodeId, peer: NodeId, one: Heard): void =>
  judge.checkAt(one.sinceMs + limit(cluster) - one.runsMs, `${observer} ${peer}`)

const folds = combineFolds<State>(
  workFolds(
    (state, node, atMs) => {
      for (const one of Object.values(state.open[node] ?? {})) {
        one.runsMs += atMs - one.sinceMs
        one.running = false
      }
    },
    (state, node, judge, cluster) => {
      for (const [peer, one] of Object.entries(state.open[node] ?? {})) {
        one.sinceMs = judge.nowMs
        one.running = true
        later(judge, cluster, node, peer, one)
      }
    },
  ),
  {
    acted(state, fact) {
      const change = foldActed(state.watch, fact)
      if (change !== null) delete state.open[change.observer]?.[change.peer]
    },
    delivered(state, fact, judge, cluster) {
      if (!foldDelivered(state.watch, fact)) return
      const open = (state.open[fact.node] ??= {})
      if (state.watch.crashed[fact.from] !== undefined) return
      if (state.watch.suspects[fact.node]?.[fact.from] === undefined || open[fact.from] !== undefined) return
      const heard = (open[fact.from] = {
        fact: fact.n,
        runsMs: 0,
        sinceMs: fact.atMs,
        running: !isKept(state.work, fact.node),
      })
      if (heard.running) later(judge, cluster, fact.node, fact.from, heard)
    },
    crashed(state, fact) {
      foldCrashed(state.watch, fact)
      delete state.open[fact.node]
      for (const open of Object.values(state.open)) delete open[fact.node]
    },
    restarted: (state, fact) => foldRestarted(state.watch, fact),
  },
)

/** A new beat comes from a node that is suspected; over when it is trusted again. */
const returnsTry = defineCoverage<State & { heard: number }>({
  init: () => ({ ...newState(), heard: 0 }),
  folds: combineFolds<State & { heard: number; exercisedCount: number }>(
    {
      acted(state, fact) {
        state.heard = Object.keys(state.open[fact.node] ?? {}).length
      },
    },
    folds,
    {
      acted(state, fact) {
        if (Object.keys(state.open[fact.node] ?? {}).length < state.heard) state.exercisedCount++
      },
    },
  ),
  pendingUntilMs: ({ open }, cluster) =>
    Object.values(open)
      .flatMap(peers => Object.values(peers))
      .map(one => (one.running ? one.sinceMs + limit(cluster) - one.runsMs : Infinity)),
})

/**
 * Eventual accuracy (Chandra and Toueg, 1996) with a bound: no suspicion outlasts by more than so much of the
 * observer's own running time, at its usual pace, a new beat that arrived during it. Accuracy is about those who live:
 * whoever suspects a node that is down is right, though a late beat of it arrives. Constant time a fact for a cluster
 * of fixed size.
 */
export const accuracyReturns: Invariant<State> = {
  statement: 'If you suspect a node and then hear from it, trust it again within 10 s (20 s at L0).',
  severity: 'severe',
  concept: 'accuracy',
  prevention: 'A heartbeat proves that its sender lived when it sent it. Take the suspicion back.',
  init: newState,
  folds,
  coverage: returnsTry,
  onCheckDue(state, key, judge, cluster) {
    const [observer = '', peer = ''] = key.split(' ')
    const one = state.open[observer]?.[peer]
    const suspected = state.watch.suspects[observer]?.[peer]
    if (
      one === undefined ||
      suspected === undefined ||
      !one.running ||
      one.runsMs + judge.nowMs - one.sinceMs < limit(cluster)
    )
      return
    judge.reportViolation(`${observer} ${peer} ${one.fact}`, [suspected.fact, one.fact], {
      node: observer,
      peer,
      suspectedMs: suspected.atMs,
      withinMs: limit(cluster),
    })
  },
  sentence: v =>
    `${v['node']} suspected ${v['peer']} at ${formatClock(Number(v['suspectedMs']), 'm:ss')}, then heard its heartbeat, and ${formatSeconds(Number(v['withinMs']), 'whole')} s later still suspected it.`,
}
