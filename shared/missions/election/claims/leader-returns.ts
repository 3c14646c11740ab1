import type { Invariant, Checker } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { SimMs } from '../../../sim/model/types.ts'
import { leasedUntilMs } from './lease-watch.ts'
import { recoveryFolds, watchRecovery } from './recovery-watch.ts'
import type { RecoveryWatch } from './recovery-watch.ts'
import { combineFolds } from '../../../invariants/common/extractors.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import { formatSeconds } from '../../../i18n/format.ts'

/** Longest time in ms without a leader under lease once nothing is broken any more. */
export const LEADER_RETURNS_MS = 240_000

/** What was kept back is under way again: the calm, and with it the due time, may begin later. */
function arrivesLater(state: RecoveryWatch, fact: FactOf<'released' | 'caught'>, judge: Checker): void {
  if (recoveryFolds.released(state, fact) && state.calmMs !== null)
    judge.checkAt(state.calmMs + LEADER_RETURNS_MS, String(state.calmMs))
}

/**
 * Liveness: once all is healed and the old messages have arrived, some leader holds a lease within four minutes.
 * Constant time a fact.
 */
export const leaderReturns: Invariant<RecoveryWatch> = {
  statement: 'Within 240 s of the last heal, a leader holds a lease.',
  severity: 'liveness',
  concept: 'liveness',
  prevention: 'Start an election when you hear no leader for your timeout, and draw that timeout afresh each time.',
  init(_cluster, judge) {
    // A round begins whole: the first leader is due as after a heal.
    judge.checkAt(LEADER_RETURNS_MS, '0')
    return watchRecovery()
  },
  folds: {
    ...recoveryFolds,
    released: arrivesLater,
    caught: arrivesLater,
    'fault-ended'(state, fact, judge) {
      if (recoveryFolds['fault-ended'](state, fact) && state.calmMs !== null)
        judge.checkAt(state.calmMs + LEADER_RETURNS_MS, String(state.calmMs))
    },
  },
  onCheckDue(state, key, judge) {
    if (
      state.calmMs === null ||
      state.backMs !== null ||
      String(state.calmMs) !== key ||
      leasedUntilMs(state.leases) > state.calmMs
    )
      return
    judge.reportViolation(key, state.calmed, { sinceMs: state.calmMs })
  },
  // Everything is whole and nobody leads, from the start of the round or from a heal on; over when somebody does.
  coverage: defineCoverage<RecoveryWatch & { countedMs: SimMs | null }>({
    init: () => ({ ...watchRecovery(), countedMs: null }),
    folds: combineFolds<RecoveryWatch & { countedMs: SimMs | null; exercisedCount: number }>(recoveryFolds, {
      caught(state, fact) {
        recoveryFolds.released(state, fact)
      },
      // Only what a leader hears gives it a lease. Who led all the while has not come back.
      delivered(state) {
        if (state.backMs === null || state.backMs === state.calmMs || state.backMs === state.countedMs) return
        state.countedMs = state.backMs
        state.exercisedCount++
      },
    }),
    pendingUntilMs: ({ calmMs, backMs, leases }) =>
      calmMs === null || backMs !== null || leasedUntilMs(leases) > calmMs ? [] : [calmMs + LEADER_RETURNS_MS],
  }),
  sentence: v =>
    `Nothing was broken since ${formatSeconds(Number(v['sinceMs']), 'whole')} s into the round, and 240 s later nobody had led under a lease.`,
}
