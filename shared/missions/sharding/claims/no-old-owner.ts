import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { rangeOf } from '../state.ts'
import type { Range, Reply } from '../types.ts'
import { answersAfterMoves } from './moves.ts'

interface State {
  /** The first answer under the highest epoch of each range. */
  latest: { [range: Range]: { epoch: number; node: NodeId; fact: FactNo } }
}

/** The epoch is a fencing token: the answers about a range never go back to a lower one. */
export const noOldOwner: Invariant<State> = {
  statement: 'Once the new owner of a range has answered, no earlier owner does.',
  severity: 'severe',
  concept: 'fencing',
  prevention: 'Stop serving a range before you send it, and never take an old copy over.',
  init: () => ({ latest: {} }),
  folds: {
    replied(state, { n, node, request, reply }, judge) {
      const { epoch } = reply as Reply
      const range = rangeOf(reply as Reply)
      const latest = state.latest[range]
      if (latest === undefined || epoch > latest.epoch) state.latest[range] = { epoch, node, fact: n }
      else if (epoch < latest.epoch)
        judge.reportViolation(request, [latest.fact, n], {
          range,
          node,
          epoch,
          newer: latest.node,
          newerEpoch: latest.epoch,
        })
    },
  },
  coverage: answersAfterMoves,
  sentence: v =>
    `${v['node']} answered for range ${v['range']} in epoch ${v['epoch']}, after ${v['newer']} had answered for it in epoch ${v['newerEpoch']}.`,
}
