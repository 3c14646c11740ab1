import { combineFolds } from '../../../invariants/common/extractors.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import { foldActed, foldCrashed, foldDelivered, foldRestarted, newWatch } from './watch.ts'
import type { Watch } from './watch.ts'
import { isBelated, newWork, workFolds } from './work.ts'
import type { Work } from './work.ts'
import type { Action } from '../types.ts'
import { formatSeconds, formatSecondsWithUnit } from '../../../i18n/format.ts'

interface State {
  watch: Watch
  work: Work
}

const newState = (): State => ({ watch: newWatch(), work: newWork() })

const folds = combineFolds<State>(
  workFolds(
    () => undefined,
    () => undefined,
  ),
  {
    acted(state, fact, judge, cluster) {
      const change = foldActed(state.watch, fact)
      if (change?.now !== 'suspected' || isBelated(state.work, fact)) return
      const heard = state.watch.news[change.observer]?.[change.peer]
      const { earnedMs = 0, beatIntervalMs = 0 } = cluster.timings
      const intervalMs = state.watch.intervalMs[change.peer] ?? beatIntervalMs
      const min = earnedMs - Math.max(0, beatIntervalMs - intervalMs)
      if (heard !== undefined && fact.atMs - heard.atMs < min) {
        judge.reportViolation(`${change.observer} ${change.peer} ${fact.n}`, sortWitness(heard.fact, fact.n), {
          node: change.observer,
          peer: change.peer,
          afterMs: fact.atMs - heard.atMs,
          leastMs: min,
        })
      }
    },
    delivered(state, fact) {
      foldDelivered(state.watch, fact)
    },
    crashed: (state, fact) => foldCrashed(state.watch, fact),
    restarted: (state, fact) => foldRestarted(state.watch, fact),
  },
)

/** Somebody begins to suspect a peer that it has heard from. */
const suspicionsTry = defineCoverage<State>({
  init: newState,
  folds: combineFolds<State & { exercisedCount: number }>(
    {
      acted(state, fact) {
        const action = fact.action as Action
        const { watch, work } = state
        if (
          action.kind === 'suspect' &&
          watch.suspects[fact.node]?.[action.peer] === undefined &&
          watch.news[fact.node]?.[action.peer] !== undefined &&
          !isBelated(work, fact)
        )
          state.exercisedCount++
      },
    },
    folds,
  ),
})

/**
 * Nobody is suspected so soon after a new beat of theirs arrived that a usual gap could explain it. A peer that beats
 * more often has shorter gaps. A peer that beats more seldom binds nobody to wait longer: no message tells of it.
 * Clocks run true here, so the observer's own time is the true one. A student whose node stood
 * still or was slow decided by what it could see, which was silence: such a click is not judged. Constant time a fact.
 */
export const suspicionEarned: Invariant<State> = {
  statement: 'After you hear a heartbeat, wait at least 12 s (24 s at L0) before you suspect its sender.',
  severity: 'severe',
  concept: 'failure detector',
  prevention: 'Wait longer than a usual gap between two heartbeats, and longer still where they come unevenly.',
  init: newState,
  folds,
  coverage: suspicionsTry,
  sentence: v =>
    `${v['node']} suspected ${v['peer']} only ${formatSecondsWithUnit(Number(v['afterMs']), 'tenths')} after it had heard its heartbeat. A gap of up to ${formatSeconds(Number(v['leastMs']), 'whole')} s is usual.`,
}
