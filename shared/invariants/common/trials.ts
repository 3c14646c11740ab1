import type { ClusterInfo, FactHandlers, Coverage, CoverageState } from '../../sim/model/claim.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { foldsOf } from './observed.ts'
import type { Shows } from './observed.ts'

/** Builds a counter of how often an invariant is exercised. Its handlers get a state `T` in addition to the count. */
export const trials = <T extends object>(own: {
  init(cluster: ClusterInfo): T
  folds: FactHandlers<T & CoverageState>
  pendingUntilMs?(state: T, cluster: ClusterInfo): readonly SimMs[]
}): Coverage =>
  ({ ...own, init: (cluster: ClusterInfo) => ({ ...own.init(cluster), exercisedCount: 0 }) }) as unknown as Coverage

/** Counts an invariant as exercised by every event of one type, such as a reply to a client. */
export const eachTries = <E>(shows: Shows<E>): Coverage =>
  trials({
    init: () => ({}),
    folds: foldsOf<CoverageState, E>(shows, state => {
      state.exercisedCount++
    }),
  })
