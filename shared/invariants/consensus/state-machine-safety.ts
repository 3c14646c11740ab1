import { sameJson } from '../../util/json.ts'
import type { InvariantCheck, FactHandlers, InvariantContext } from '../../sim/model/invariant.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import type { ApplyEvent } from './logs.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { defineCoverage } from '../common/coverage.ts'

interface State {
  first: { [index: string]: { command: Json; node: NodeId; fact: FactNo } }
}

/** One fact may report several applied commands, for example when a node replays its log after a crash. */
type ApplyExtractor = Extractor<ApplyEvent | ApplyEvent[]>

const foldApplied = <T>(
  applies: ApplyExtractor,
  handle: (state: T, event: ApplyEvent, fact: Fact, checker: InvariantContext) => void,
): FactHandlers<T> =>
  createEventHandlers(applies, (state, extracted, fact, checker) => {
    for (const event of Array.isArray(extracted) ? extracted : [extracted]) handle(state, event, fact, checker)
  })

/**
 * Checks Raft's State Machine Safety: no two nodes apply different commands at the same index (Ongaro and Ousterhout,
 * 2014, Figure 3), and neither does one node before and after a crash. O(1) per applied command.
 */
export const stateMachineSafety = (applies: ApplyExtractor): InvariantCheck<State> => ({
  severity: 'severe',
  init: () => ({ first: {} }),
  folds: foldApplied<State>(applies, (state, { node, index, command }, fact, checker) => {
    const first = (state.first[index] ??= { command, node, fact: fact.n })
    if (sameJson(first.command, command)) return
    checker.reportViolation(`entry ${index} ${node}`, [first.fact, fact.n], {
      index,
      first: first.node,
      firstCommand: first.command,
      second: node,
      secondCommand: command,
    })
  }),
  // Exercised when an index is applied again: by another node, or by the same node after a crash.
  coverage: defineCoverage<{ applied: { [index: string]: true } }>({
    init: () => ({ applied: {} }),
    folds: foldApplied(applies, (state, { index }) => {
      if (state.applied[index] === true) state.exercisedCount++
      state.applied[index] = true
    }),
  }),
})
