import type { Table } from '../../../invariants/common/table.ts'
import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import { nodeIn } from '../state.ts'
import type { Lease } from '../types.ts'
import { english } from '../words/claims-en.ts'

/** By count: who first told it to a customer. */
type State = { told: Table<{ fact: FactNo; node: NodeId; atMs: SimMs }> }

/**
 * What the lock is for: each add builds on all before it. Two that end at one count have written over each other (the
 * lost update, Berenson and others, 1995). A file that keeps its fence prevents it whatever the others do, so it pays.
 */
export const noLostUpdate: Invariant<State> = {
  ...english['no-lost-update'],
  severity: 'severe',
  concept: 'fencing token',
  init: () => ({ told: {} }),
  folds: {
    replied({ told }, { n, node, atMs, reply }, judge, { roles }) {
      const { count } = reply as Lease['reply']
      const first = (told[count] ??= { fact: n, node, atMs })
      if (first.fact === n) return
      const values = { count, first: first.node, firstMs: first.atMs, second: node, atMs, store: nodeIn('file', roles) }
      judge.reportViolation(String(n), [first.fact, n], values)
    },
  },
  coverage: exercisedByEach({ replied: ({ reply }) => reply }),
}
