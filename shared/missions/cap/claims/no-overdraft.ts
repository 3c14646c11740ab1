import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import { formatSeconds } from '../../../invariants/common/format.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { FIRST_PART, listOf, partOf } from '../account.ts'
import type { Cap } from '../types.ts'

/** What a node's own disk says of its money, and the write that first said so. */
interface Books {
  node: NodeId
  deposited: number
  paid: number
  part: number
  fact: FactNo
}

/**
 * The account is never overdrawn. Judged at each payment that reaches a disk, by what every node's own disk says. Who
 * pays last may have kept to its part: `debtor` is the node that is deepest below zero, and it pays for the breach.
 */
export const noOverdraft: Invariant<{ books: { [node: NodeId]: Books } }> = {
  statement: 'All nodes together never pay out more than the account holds.',
  severity: 'severe',
  concept: 'consistency',
  prevention: 'Pay only from your own part, and take what you lend out of it.',
  init: () => ({ books: {} }),
  folds: {
    stored({ books }, { node, disk, n, atMs }, judge, cluster) {
      const { lists } = disk as Cap['disk']
      const { deposited, paid } = listOf(lists, node)
      const part = partOf(lists, node)
      const before = books[node]
      if (before?.deposited === deposited && before.paid === paid && before.part === part) return
      const own = (books[node] = { node, deposited, paid, part, fact: n })
      if (paid === (before?.paid ?? 0)) return
      const all = cluster.nodes.flatMap(id => books[id] ?? [])
      const paidOut = all.reduce((sum, one) => sum + one.paid, 0)
      const paidIn = all.reduce((sum, one) => sum + one.deposited, FIRST_PART * cluster.nodes.length)
      if (paidOut <= paidIn) return
      const debtor = all.reduce((worst, one) => (one.part < worst.part ? one : worst), own)
      const counted = all.filter(one => one === debtor || one.paid + one.deposited > 0)
      judge.reportViolation(`${node} ${paid}`, sortWitness(...counted.map(({ fact }) => fact)), {
        node,
        atMs,
        paidOut,
        paidIn,
        debtor: debtor.node,
        debt: -debtor.part,
      })
    },
  },
  coverage: exercisedByEach<NodeId>({ acted: ({ node, action }) => (action.kind === 'pay' ? node : null) }),
  sentence: v =>
    `${v['node']} paid at ${formatSeconds(v['atMs'])}. By then ${v['paidOut']} had left the account, and only ${v['paidIn']} had come in. ${v['debtor']} was ${v['debt']} beyond its part.`,
}
