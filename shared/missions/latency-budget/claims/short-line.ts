import { defineCoverage } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant, ClusterInfo, FactHandlers, Checker, CoverageState } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { timingOf } from '../timings.ts'
import type { Action } from '../types.ts'

interface Lines {
  /** Each node's line, as the facts by which those in it were taken. */
  lines: { [node: NodeId]: FactNo[] }
  places: number
  /** The fact that set `places`; null while they are as the round began. */
  setBy: FactNo | null
}

const init = ({ timings }: ClusterInfo): Lines => ({ lines: {}, places: timingOf(timings, 'places'), setBy: null })

/** Follows the lines. `atFullDesk` is told of each peer who is taken or turned away while every place is taken. */
const following = <T extends Lines>(
  atFullDesk: (state: T, fact: FactOf<'acted'>, line: readonly FactNo[], judge: Checker) => void,
): FactHandlers<T> => ({
  acted(state, fact, judge, { timings }) {
    const action = fact.action as Action
    const line = (state.lines[fact.node] ??= [])
    if ((action.kind === 'take' || action.kind === 'busy') && line.length >= state.places)
      atFullDesk(state, fact, line, judge)
    if (action.kind === 'take') line.push(fact.n)
    if (action.kind === 'serve') line.shift()
    if (action.kind === 'set-line') {
      state.places = action.places
      state.setBy = action.places === timingOf(timings, 'places') ? null : fact.n
    }
  },
  crashed(state, { node }) {
    delete state.lines[node]
  },
})

/** Backpressure: nobody is taken into a line that is full. Who was in it when it was made shorter may stay. */
export const shortLine: Invariant<Lines> = {
  statement: 'No desk takes anybody into a line that is full.',
  severity: 'minor',
  concept: 'backpressure',
  prevention: 'When every place is taken, say "busy": the peer can then ask somebody else at once.',
  init,
  folds: following(({ places, setBy }, { n, node, action }, line, judge) => {
    if (action.kind === 'take')
      judge.reportViolation(String(n), sortWitness(...line, n, ...(setBy === null ? [] : [setBy])), {
        node,
        count: line.length + 1,
        places,
      })
  }),
  coverage: defineCoverage({
    init,
    folds: following<Lines & CoverageState>(state => {
      state.exercisedCount++
    }),
  }),
  sentence: v => `${v['node']} let its line grow to ${v['count']}. The limit was ${v['places']}.`,
}
