import { sameJson } from '../../consistency/json.ts'
import type { Invariant } from '../../sim/model/claim.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { unchangedPrefixLength } from './disks.ts'
import type { DiskLog, LogEntry } from './logs.ts'
import { foldsOf } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { trials } from '../common/trials.ts'
import { withSort } from '../common/words.ts'

/** An entry as first observed. `previousTerm` is the term of the previous entry, or 0 if there is none. */
interface Seen {
  command: Json
  before: number
  node: NodeId
  fact: FactNo
}
interface State {
  written: { [node: NodeId]: number }
  entries: { [indexAndTerm: string]: Seen }
}

/**
 * Checks Raft's Log Matching: if two logs contain an entry with the same index and term, they are identical up to that
 * index (Ongaro and Ousterhout, 2014, Figure 3). Each entry is checked on its own: its index and term must determine
 * its command and the term of the previous entry. The full property follows by induction. Past logs are compared as
 * well as current ones. `disks` extracts the persisted logs. O(1) per persisted entry.
 */
export const logMatching = (disks: Shows<DiskLog>, own: TextOverrides = {}): Invariant<State> => ({
  statement: 'Two logs that have an entry of the same index and term are the same up to there.',
  severity: 'severe',
  concept: 'replicated log',
  prevention:
    'Take entries only if your log has the one right before them, with the same term; and a leader writes one entry a place.',
  ...own,
  init: () => ({ written: {}, entries: {} }),
  folds: foldsOf<State, DiskLog>(disks, (state, { node, entries }, fact, judge) => {
    const seen = state.written[node] ?? 0
    for (let place = unchangedPrefixLength(entries, seen); place < entries.length; place++) {
      const { term, command } = entries[place] as LogEntry
      const before = entries[place - 1]?.term ?? 0
      const index = place + 1
      const first = (state.entries[`${index} ${term}`] ??= { command, before, node, fact: fact.n })
      if (first.before === before && sameJson(first.command, command)) continue
      judge.reportViolation(`entry ${index} term ${term} ${node}`, [first.fact, fact.n], {
        index,
        term,
        first: first.node,
        second: node,
        firstBefore: first.before,
        secondBefore: before,
        firstCommand: first.command,
        secondCommand: command,
      })
    }
    state.written[node] = entries.at(-1)?.written ?? 0
  }),
  // Exercised when a node persists an entry whose index and term have already appeared on some disk.
  coverage: trials<Pick<State, 'written'> & { seen: { [indexAndTerm: string]: true } }>({
    init: () => ({ written: {}, seen: {} }),
    folds: foldsOf(disks, (state, { node, entries }) => {
      for (let place = unchangedPrefixLength(entries, state.written[node] ?? 0); place < entries.length; place++) {
        const name = `${place + 1} ${(entries[place] as LogEntry).term}`
        if (state.seen[name] === true) state.exercisedCount++
        state.seen[name] = true
      }
      state.written[node] = entries.at(-1)?.written ?? 0
    }),
  }),
  sentence(v) {
    const both =
      v['first'] === v['second']
        ? `${v['first']} had entry ${v['index']} of term ${v['term']} twice`
        : `${v['first']} and ${v['second']} both had entry ${v['index']} of term ${v['term']}`
    return v['firstBefore'] === v['secondBefore']
      ? `${both}, but in one it is ${withSort('command', v['firstCommand'])} and in the other ${withSort('command', v['secondCommand'])}.`
      : `${both}, but the entry before it was of term ${v['firstBefore']} in one log and of term ${v['secondBefore']} in the other.`
  },
})
