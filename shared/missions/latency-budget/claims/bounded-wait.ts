import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import type { Operation } from '../types.ts'

interface State {
  /** The last request of each customer, unless its node has been paused or slow since it came. */
  asked: { [client: string]: { fact: FactNo; request: string; node: NodeId; page: number } }
  /** The nodes that each active fault makes slow. */
  slow: { [fault: string]: readonly NodeId[] }
}

function excuse(state: State, nodes: readonly NodeId[]): void {
  for (const [client, { node }] of Object.entries(state.asked)) if (nodes.includes(node)) delete state.asked[client]
}

/**
 * No customer leaves a running node without an answer, whatever the network does: to answer in part needs nobody else.
 * A node that crashed, stood still or was slow meanwhile could not keep its deadline, and is excused.
 */
export const boundedWait: Invariant<State> = {
  statement: 'No client leaves a running node without an answer.',
  severity: 'severe',
  concept: 'bounded waits',
  prevention: 'Give every wait an end. Before the client leaves, answer with what you have.',
  init: () => ({ asked: {}, slow: {} }),
  folds: {
    requested(state, { customer: client, n, request, node, operation }) {
      if (Object.values(state.slow).some(nodes => nodes.includes(node))) return
      state.asked[client] = { fact: n, request, node, page: (operation as Operation).page }
    },
    paused: (state, { node }) => excuse(state, [node]),
    'fault-started'(state, { fault, type, nodes }) {
      if (type !== 'slow-node') return
      state.slow[fault] = nodes
      excuse(state, nodes)
    },
    'fault-ended'(state, { fault }) {
      delete state.slow[fault]
    },
    expired(state, fact, judge) {
      const asked = state.asked[fact.customer]
      // After a crash the request waits nowhere, and its end has no node.
      if (asked?.request === fact.request && fact.node !== null)
        judge.reportViolation(fact.request, [asked.fact, fact.n], { node: asked.node, page: asked.page })
    },
  },
  coverage: exercisedByEach({ replied: ({ node }) => node, expired: ({ node }) => node }),
  sentence: v => `${v['node']} was running, and let the client of page ${v['page']} leave without any answer.`,
}
