import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import type { Disk } from '../types.ts'
import { eachMove } from './moves.ts'

interface State {
  /** The first disk that held a range under an epoch, by both. */
  first: { [rangeAndEpoch: string]: { node: NodeId; fact: FactNo } }
}

/** No two disks ever hold a range under the same epoch: else no map could tell which of them is its owner. */
export const oneOwner: Invariant<State> = {
  statement: 'A range has one owner in each epoch.',
  severity: 'severe',
  concept: 'sharding',
  prevention: 'Give away only what you own, and take over only an epoch that you never had.',
  init: () => ({ first: {} }),
  folds: {
    stored(state, { n, node, disk }, judge) {
      for (const { range, epoch } of (disk as Disk).held) {
        const name = `${range} ${epoch}`
        const first = (state.first[name] ??= { node, fact: n })
        if (first.node !== node)
          judge.reportViolation(`${name} ${node}`, [first.fact, n], { range, epoch, first: first.node, second: node })
      }
    },
  },
  coverage: eachMove,
  sentence: v => `${v['first']} and ${v['second']} both owned range ${v['range']} in epoch ${v['epoch']}.`,
}
