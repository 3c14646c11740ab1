import { and } from '../../i18n/format.ts'
import type { Invariant, CoverageState } from '../../sim/model/claim.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { unchangedPrefixLength } from '../consensus/disks.ts'
import type { Disk, Written } from '../consensus/disks.ts'
import { foldsOf, joined } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt, entryOf } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { inOrder } from '../common/witness.ts'

/** A node's reply to a client. `dependsOn` is the entry that the reply depends on, as named by `nameOf`, or null. */
export interface Answered {
  node: NodeId
  rests: string | null
}

/**
 * A mission's description of its persisted entries. `nameOf` returns a readable name that identifies an entry uniquely
 * and is the same on every node, such as `entry 3 of term 2`. `position` is 0-based.
 */
export interface Stores<E extends Written> {
  disks: Shows<Disk<E>>
  nameOf(entry: E, place: number): string
}

interface State {
  written: { [node: NodeId]: number }
  stored: Table<{ [node: NodeId]: FactNo }>
}

/**
 * Checks that a node replies to a client only after a majority has persisted the entry that the reply depends on
 * (Gifford, "Weighted voting for replicated data", 1979; Ongaro and Ousterhout, 2014, section 5.3). A node counts once
 * its write has completed, even if it crashes later; an acknowledgement alone does not count. O(1) per persisted entry,
 * and linear in the number of nodes per reply.
 */
export const quorumBeforeAck = <E extends Written>(
  { disks, nameOf }: Stores<E>,
  answers: Shows<Answered>,
  own: TextOverrides = {},
): Invariant<State> => ({
  statement: 'A customer is answered only after more than half of all disks took what the answer rests on.',
  severity: 'minor',
  concept: 'quorum',
  prevention: 'Write to disk, then acknowledge; wait for a majority of acknowledgements, then answer.',
  ...own,
  init: () => ({ written: {}, stored: {} }),
  folds: joined(
    foldsOf<State, Disk<E>>(disks, (state, { node, entries }, fact) => {
      const seen = state.written[node] ?? 0
      for (let place = unchangedPrefixLength(entries, seen); place < entries.length; place++) {
        entryAt(state.stored, nameOf(entries[place] as E, place), () => ({}))[node] ??= fact.n
      }
      state.written[node] = entries.at(-1)?.written ?? 0
    }),
    foldsOf<State, Answered>(answers, (state, { node, rests }, fact, judge, cluster) => {
      if (rests === null) return
      const stored = entryOf(state.stored, rests) ?? {}
      const holders = Object.keys(stored).toSorted()
      if (holders.length >= cluster.majority) return
      judge.reportViolation(`${node} ${rests}`, inOrder(...Object.values(stored), fact.n), {
        node,
        rests,
        count: holders.length,
        nodes: cluster.nodes.length,
        majority: cluster.majority,
        holders: and(holders),
      })
    }),
  ),
  coverage: trials({
    init: () => ({}),
    folds: foldsOf<CoverageState, Answered>(answers, (state, { rests }) => {
      if (rests !== null) state.exercisedCount++
    }),
  }),
  sentence: v =>
    `${v['node']} answered a customer when ${v['count']} of ${v['nodes']} disks had taken ${v['rests']}${v['count'] === 0 ? '' : `: ${v['holders']}`}. It takes ${v['majority']}.`,
})
