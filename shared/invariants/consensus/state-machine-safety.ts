import { sameJson } from '../../consistency/json.ts'
import type { Invariant, FactHandlers, Checker } from '../../sim/model/claim.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import type { Applied } from './logs.ts'
import { foldsOf } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { trials } from '../common/trials.ts'
import { withSort } from '../common/words.ts'

interface State {
  first: { [index: string]: { command: Json; node: NodeId; fact: FactNo } }
}

/** One fact may report several applied commands, for example when a node replays its log after a crash. */
type Applies = Shows<Applied | Applied[]>

const eachOf = <T>(
  applies: Applies,
  take: (state: T, one: Applied, fact: Fact, judge: Checker) => void,
): FactHandlers<T> =>
  foldsOf(applies, (state, shown, fact, judge) => {
    for (const one of Array.isArray(shown) ? shown : [shown]) take(state, one, fact, judge)
  })

/**
 * Checks Raft's State Machine Safety: no two nodes apply different commands at the same index (Ongaro and Ousterhout,
 * 2014, Figure 3), and neither does one node before and after a crash. O(1) per applied command.
 */
export const stateMachineSafety = (applies: Applies, own: TextOverrides = {}): Invariant<State> => ({
  statement: 'All nodes apply the same command at the same index.',
  severity: 'severe',
  concept: 'replicated state machine',
  prevention: 'Apply only what is committed, in the order of the log.',
  ...own,
  init: () => ({ first: {} }),
  folds: eachOf<State>(applies, (state, { node, index, command }, fact, judge) => {
    const first = (state.first[index] ??= { command, node, fact: fact.n })
    if (sameJson(first.command, command)) return
    judge.reportViolation(`entry ${index} ${node}`, [first.fact, fact.n], {
      index,
      first: first.node,
      firstCommand: first.command,
      second: node,
      secondCommand: command,
    })
  }),
  // Exercised when an index is applied again: by another node, or by the same node after a crash.
  coverage: trials<{ applied: { [index: string]: true } }>({
    init: () => ({ applied: {} }),
    folds: eachOf(applies, (state, { index }) => {
      if (state.applied[index] === true) state.exercisedCount++
      state.applied[index] = true
    }),
  }),
  sentence(v) {
    const first = `At index ${v['index']}, ${v['first']} applied ${withSort('command', v['firstCommand'])}`
    const second = withSort('command', v['secondCommand'])
    return v['first'] === v['second']
      ? `${first}, and later ${second}.`
      : `${first}, and ${v['second']} applied ${second}.`
  },
})
