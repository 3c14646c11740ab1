import { combineFolds } from '../../../invariants/common/extractors.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo } from '../../../sim/model/types.ts'
import { isNewer } from '../state.ts'
import type { Operation } from '../types.ts'
import { acknowledged, copyFolds, newCopies } from './copies.ts'
import type { Copies } from './copies.ts'

/** `asked`: by request, the W with which it came, and the fact that shows it. */
interface State {
  copies: Copies
  asked: { [request: string]: { write: number; fact: FactNo } }
}

/**
 * A write is acknowledged to a customer only after as many disks took it, or a newer one, as W was when the customer
 * asked (Gifford, "Weighted voting for replicated data", 1979). A disk counts once its write was done.
 */
export const quorumBeforeAck: Invariant<State> = {
  statement: 'A write is answered only after as many disks took it as W says.',
  severity: 'minor',
  concept: 'quorum',
  prevention: 'Count acknowledgements, your own disk among them, and answer at W, not before.',
  init: () => ({ copies: newCopies(), asked: {} }),
  folds: combineFolds<State>(copyFolds, {
    requested(state, fact) {
      state.asked[fact.request] ??= { write: (fact.operation as Operation).write, fact: fact.n }
    },
    expired(state, fact) {
      delete state.asked[fact.request]
    },
    replied(state, fact, judge, cluster) {
      const write = acknowledged(fact.reply)
      const asked = state.asked[fact.request]
      delete state.asked[fact.request]
      if (write === null || asked === undefined) return
      const having = Object.entries(state.copies.durable).flatMap(([node, kept]) => {
        const held = kept[write.key]
        return held === undefined || isNewer(write.version, held.version) ? [] : [{ node, fact: held.fact }]
      })
      if (having.length >= asked.write) return
      judge.reportViolation(
        `${fact.node} ${write.version.join(' ')}`,
        sortWitness(asked.fact, ...having.map(one => one.fact), fact.n),
        {
          node: fact.node,
          key: write.key,
          version: write.version[0],
          count: having.length,
          wanted: asked.write,
          nodes: cluster.nodes.length,
        },
      )
    },
  }),
  coverage: defineCoverage({
    init: () => ({}),
    folds: {
      replied(state, fact) {
        if (acknowledged(fact.reply) !== null) state.exercisedCount++
      },
    },
  }),
  sentence: v =>
    `${v['node']} told a client that version ${v['version']} of ${v['key']} was stored, when ${v['count']} of ${v['nodes']} disks had it. W was ${v['wanted']}.`,
}
