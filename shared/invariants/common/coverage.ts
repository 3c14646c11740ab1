import type { ClusterInfo, FactHandlers, InvariantCoverage, CoverageState } from '../../sim/model/invariant.ts'
import type { MissionTypes, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers } from './extractors.ts'
import type { Extractor } from './extractors.ts'

/**
 * Builds a counter of how often a run exercises an invariant, that is, reaches a situation in which it could be
 * violated. The fact handlers (`folds`) get a state `T` in addition to `exercisedCount`.
 */
export const defineCoverage = <T extends object, S extends MissionTypes = MissionTypes>(definition: {
  init(cluster: ClusterInfo<S>): T
  folds: FactHandlers<T & CoverageState, S>
  pendingUntilMs?(state: T, cluster: ClusterInfo<S>): readonly SimMs[]
}): InvariantCoverage =>
  ({
    ...definition,
    init: (cluster: ClusterInfo<S>) => ({ ...definition.init(cluster), exercisedCount: 0 }),
  }) as unknown as InvariantCoverage

/** Counts an invariant as exercised by every event of one type, such as a reply to a client. */
export const exercisedByEach = <E>(extractor: Extractor<E>): InvariantCoverage =>
  defineCoverage({
    init: () => ({}),
    folds: createEventHandlers<CoverageState, E>(extractor, state => {
      state.exercisedCount++
    }),
  })

/** Counts an invariant as exercised by every action of these kinds. */
export const exercisedByActions = <S extends MissionTypes>(...kinds: S['action']['kind'][]): InvariantCoverage =>
  exercisedByEach({ acted: ({ action }) => (kinds.includes(action.kind) ? action : null) })

/** Counts an invariant as exercised by every reply of this kind. */
export const exercisedByReplies = <S extends MissionTypes>(kind: S['reply']['kind']): InvariantCoverage =>
  exercisedByEach({ replied: ({ reply }) => (reply.kind === kind ? reply : null) })
