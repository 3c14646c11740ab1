// What invariants are built from: extractors of events, fact handlers, counters of coverage, and witnesses.

import type { Fact, FactKind, FactOf } from '../../sim/model/facts.ts'
import type {
  ClusterInfo,
  CoverageState,
  FactHandlers,
  InvariantReporter,
  InvariantCoverage,
} from '../../sim/model/invariant.ts'
import type { FactNo, MissionTypes, SimMs } from '../../sim/model/types.ts'

/**
 * An extractor of one type of event, such as "a node acts as leader", from facts, the records of what happened in a
 * run. It has one function per relevant kind of fact, which returns the event or null. Shared invariants are built from
 * extractors, so they do not depend on any mission's message types.
 */
export type Extractor<E, S extends MissionTypes = MissionTypes> = {
  // Method syntax makes the parameter bivariant, so a shared invariant accepts a mission's typed extractor.
  readonly [K in FactKind]?: { extract(fact: FactOf<K, S>): E | null }['extract']
}

/**
 * Returns fact handlers that pass each extracted event to `handle`. Only the kinds of facts that `extractor` lists get
 * a handler, so other facts cost nothing.
 */
export function createEventHandlers<T, E>(
  extractor: Extractor<E>,
  handle: (state: T, event: E, fact: Fact, checker: InvariantReporter, cluster: ClusterInfo) => void,
): FactHandlers<T> {
  return Object.fromEntries(
    Object.entries(extractor).map(([kind, extract]) => {
      const extractEvent = extract as (fact: Fact) => E | null
      return [
        kind,
        (state: T, fact: Fact, checker: InvariantReporter, cluster: ClusterInfo) => {
          const event = extractEvent(fact)
          if (event !== null) handle(state, event, fact, checker, cluster)
        },
      ]
    }),
  ) as FactHandlers<T>
}

/** Combines sets of fact handlers that share one state. For each fact, the handlers run in argument order. */
export function combineFactHandlers<T, S extends MissionTypes = MissionTypes>(
  ...all: readonly FactHandlers<T, S>[]
): FactHandlers<T, S> {
  type Handler = (state: T, fact: Fact, checker: InvariantReporter, cluster: ClusterInfo) => void
  const merged: { [kind: string]: Handler } = {}
  for (const folds of all) {
    for (const [kind, fold] of Object.entries(folds) as [string, Handler][]) {
      const previous = merged[kind]
      merged[kind] =
        previous === undefined
          ? fold
          : (state, fact, checker, cluster) => {
              previous(state, fact, checker, cluster)
              fold(state, fact, checker, cluster)
            }
    }
  }
  return merged as FactHandlers<T, S>
}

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

/**
 * Deduplicates the fact numbers of a witness (the facts that demonstrate a violation) and sorts them, which puts them
 * in causal order.
 */
export const sortWitness = (...facts: FactNo[]): FactNo[] => [...new Set(facts)].toSorted((a, b) => a - b)
