import type { ClusterInfo, FactHandlers, InvariantContext } from '../../sim/model/invariant.ts'
import type { Fact, FactKind, FactOf } from '../../sim/model/facts.ts'
import type { MissionTypes } from '../../sim/model/types.ts'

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
  handle: (state: T, event: E, fact: Fact, checker: InvariantContext, cluster: ClusterInfo) => void,
): FactHandlers<T> {
  return Object.fromEntries(
    Object.entries(extractor).map(([kind, extract]) => {
      const extractEvent = extract as (fact: Fact) => E | null
      return [
        kind,
        (state: T, fact: Fact, checker: InvariantContext, cluster: ClusterInfo) => {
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
  type Handler = (state: T, fact: Fact, checker: InvariantContext, cluster: ClusterInfo) => void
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
