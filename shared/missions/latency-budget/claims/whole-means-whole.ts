import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { PARTS } from '../types.ts'
import type { Message, Part, Reply } from '../types.ts'

interface State {
  /** The last request of each customer, with the fact by which each of its parts first came. */
  asked: { [client: string]: { fact: FactNo; node: NodeId; local: number; came: { [P in Part]?: FactNo } } }
}

/** A page that is called whole has all its parts: each has reached the node, for this very request. */
export const wholeMeansWhole: Invariant<State> = {
  statement: 'A page that is called whole has all three parts.',
  severity: 'severe',
  concept: 'graceful degradation',
  prevention: 'If a part is missing, wait for it, or answer without it and say so.',
  init: () => ({ asked: {} }),
  folds: {
    requested(state, { customer: client, n, node, local }) {
      state.asked[client] = { fact: n, node, local, came: {} }
    },
    delivered(state, fact) {
      const { kind, request, part } = fact.body as Message
      if (kind !== 'part') return
      const asked = Object.values(state.asked).find(({ node, local }) => node === fact.node && local === request)
      if (asked !== undefined) asked.came[part] ??= fact.n
    },
    replied(state, fact, judge) {
      const asked = state.asked[fact.customer]
      const { kind, page } = fact.reply as Reply
      if (asked === undefined || kind !== 'whole') return
      const came = Object.values(asked.came)
      if (came.length < PARTS.length)
        judge.reportViolation(fact.request, sortWitness(asked.fact, ...came, fact.n), {
          node: fact.node,
          page,
          had: came.length,
        })
    },
  },
  coverage: exercisedByEach({ replied: ({ node }) => node }),
  sentence: v => `${v['node']} told a client that page ${v['page']} was whole. It had ${v['had']} of the 3 parts.`,
}
