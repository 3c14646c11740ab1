import { sameJson } from '../../util/json.ts'
import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { unchangedPrefixLength } from './disks.ts'
import type { DiskLog, LogEntry } from './logs.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { defineCoverage } from '../common/coverage.ts'

/** An entry as first observed. `previousTerm` is the term of the previous entry, or 0 if there is none. */
interface FirstEntry {
  command: Json
  previousTerm: number
  node: NodeId
  fact: FactNo
}
interface State {
  lastWriteNumbers: { [node: NodeId]: number }
  entries: { [indexAndTerm: string]: FirstEntry }
}

/**
 * Checks Raft's Log Matching: if two logs contain an entry with the same index and term, they are identical up to that
 * index (Ongaro and Ousterhout, 2014, Figure 3). Each entry is checked on its own: its index and term must determine
 * its command and the term of the previous entry. The full property follows by induction. Past logs are compared as
 * well as current ones. `disks` extracts the persisted logs. O(1) per persisted entry.
 */
export const logMatching = (disks: Extractor<DiskLog>): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ lastWriteNumbers: {}, entries: {} }),
  folds: createEventHandlers<State, DiskLog>(disks, (state, { node, entries }, fact, checker) => {
    const seen = state.lastWriteNumbers[node] ?? 0
    for (let position = unchangedPrefixLength(entries, seen); position < entries.length; position++) {
      const { term, command } = entries[position] as LogEntry
      const previousTerm = entries[position - 1]?.term ?? 0
      const index = position + 1
      const first = (state.entries[`${index} ${term}`] ??= { command, previousTerm, node, fact: fact.n })
      if (first.previousTerm === previousTerm && sameJson(first.command, command)) continue
      checker.reportViolation(`entry ${index} term ${term} ${node}`, [first.fact, fact.n], {
        index,
        term,
        first: first.node,
        second: node,
        firstPrevTerm: first.previousTerm,
        secondPrevTerm: previousTerm,
        firstCommand: first.command,
        secondCommand: command,
      })
    }
    state.lastWriteNumbers[node] = entries.at(-1)?.writeNumber ?? 0
  }),
  // Exercised when a node persists an entry whose index and term have already appeared on some disk.
  coverage: defineCoverage<Pick<State, 'lastWriteNumbers'> & { observed: { [indexAndTerm: string]: true } }>({
    init: () => ({ lastWriteNumbers: {}, observed: {} }),
    folds: createEventHandlers(disks, (state, { node, entries }) => {
      for (
        let position = unchangedPrefixLength(entries, state.lastWriteNumbers[node] ?? 0);
        position < entries.length;
        position++
      ) {
        const name = `${position + 1} ${(entries[position] as LogEntry).term}`
        if (state.observed[name] === true) state.exercisedCount++
        state.observed[name] = true
      }
      state.lastWriteNumbers[node] = entries.at(-1)?.writeNumber ?? 0
    }),
  }),
})
