import type { InvariantCheck, CoverageState } from '#shared/sim/model/invariant.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import { unchangedPrefixLength } from '#shared/invariants/consensus/logs.ts'
import type { DiskContents, PersistedEntry } from '#shared/invariants/consensus/logs.ts'
import {
  combineFactHandlers,
  createEventHandlers,
  defineCoverage,
  sortWitness,
} from '#shared/invariants/common/extractors.ts'
import type { Extractor } from '#shared/invariants/common/extractors.ts'
import { getOrCreate, getEntry } from '#shared/invariants/common/json-map.ts'
import type { JsonMap } from '#shared/invariants/common/json-map.ts'

/** A node's reply to a client. `dependsOn` is the entry that the reply depends on, as named by `nameOf`, or null. */
export interface ReplyEvent {
  node: NodeId
  dependsOn: string | null
}

/**
 * A mission's description of its persisted entries. `nameOf` returns a readable name that identifies an entry uniquely
 * and is the same on every node, such as `entry 3 of term 2`. `position` is 0-based.
 */
export interface StorageSpec<E extends PersistedEntry> {
  disks: Extractor<DiskContents<E>>
  nameOf(entry: E, position: number): string
}

interface State {
  lastWriteNumbers: { [node: NodeId]: number }
  stored: JsonMap<{ [node: NodeId]: FactNo }>
}

/**
 * Checks that a node replies to a client only after a majority has persisted the entry that the reply depends on
 * (Gifford, "Weighted voting for replicated data", 1979; Ongaro and Ousterhout, 2014, section 5.3). A node counts once
 * its write has completed, even if it crashes later; an acknowledgement alone does not count. O(1) per persisted entry,
 * and linear in the number of nodes per reply.
 */
export const quorumBeforeAck = <E extends PersistedEntry>(
  { disks, nameOf }: StorageSpec<E>,
  replies: Extractor<ReplyEvent>,
): InvariantCheck<State> => ({
  severity: 'minor',
  init: () => ({ lastWriteNumbers: {}, stored: {} }),
  folds: combineFactHandlers(
    createEventHandlers<State, DiskContents<E>>(disks, (state, { node, entries }, fact) => {
      const lastWriteNumber = state.lastWriteNumbers[node] ?? 0
      for (let position = unchangedPrefixLength(entries, lastWriteNumber); position < entries.length; position++) {
        getOrCreate(state.stored, nameOf(entries[position] as E, position), () => ({}))[node] ??= fact.n
      }
      state.lastWriteNumbers[node] = entries.at(-1)?.writeNumber ?? 0
    }),
    createEventHandlers<State, ReplyEvent>(replies, (state, { node, dependsOn }, fact, checker, cluster) => {
      if (dependsOn === null) return
      const stored = getEntry(state.stored, dependsOn) ?? {}
      const holders = Object.keys(stored).toSorted()
      if (holders.length >= cluster.majority) return
      checker.reportViolation(`${node} ${dependsOn}`, sortWitness(...Object.values(stored), fact.n), {
        node,
        dependsOn: dependsOn,
        count: holders.length,
        nodes: cluster.nodes.length,
        majority: cluster.majority,
        holders,
      })
    }),
  ),
  coverage: defineCoverage({
    init: () => ({}),
    folds: createEventHandlers<CoverageState, ReplyEvent>(replies, (state, { dependsOn }) => {
      if (dependsOn !== null) state.exercisedCount++
    }),
  }),
})
