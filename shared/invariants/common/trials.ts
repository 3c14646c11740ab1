import type { ClusterInfo, Folds, Trials, Tried } from '../../sim/model/claim.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { foldsOf } from './observed.ts'
import type { Shows } from './observed.ts'

/** Builds a counter of how often an invariant is exercised. Its handlers get a state `T` in addition to the count. */
export const trials = <T extends object>(own: {
  init(cluster: ClusterInfo): T
  folds: Folds<T & Tried>
  open?(state: T, cluster: ClusterInfo): readonly SimMs[]
}): Trials => ({ ...own, init: (cluster: ClusterInfo) => ({ ...own.init(cluster), tried: 0 }) }) as unknown as Trials

/** Counts an invariant as exercised by every event of one type, such as a reply to a client. */
export const eachTries = <E>(shows: Shows<E>): Trials =>
  trials({
    init: () => ({}),
    folds: foldsOf<Tried, E>(shows, state => {
      state.tried++
    }),
  })
