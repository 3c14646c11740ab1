import type { Table } from '../../../invariants/common/table.ts'
import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../../sim/model/types.ts'
import type { Message } from '../types.ts'
import { english } from '../words/claims-en.ts'

interface State {
  /** By worker and the time that the ask names. */
  asks: Table<{ fact: FactNo; atMs: SimMs }>
  /** By token: the ask and the grant, and the true time at which the holder's lease ends. */
  leases: Table<{ facts: FactNo[]; endsMs: SimMs }>
}

/**
 * A holder acts only within its lease, which it counts from its ask (Gray and Cheriton, “Leases”, 1989). That keeps
 * nothing safe by itself, since a write that leaves in time may arrive at any time: the file's token is for that.
 */
export const leaseKept: Invariant<State> = {
  ...english['lease-kept'],
  severity: 'severe',
  concept: 'lease',
  init: () => ({ asks: {}, leases: {} }),
  folds: {
    sent({ asks, leases }, { n, node, to, atMs, body }, judge) {
      const message = body as Message
      if (message.kind === 'ask') asks[`${node} ${message.askedMs}`] ??= { fact: n, atMs }
      if (message.kind === 'granted') {
        const ask = asks[`${to} ${message.askedMs}`]
        if (ask !== undefined) leases[message.token] ??= { facts: [ask.fact, n], endsMs: ask.atMs + message.leaseMs }
      }
      if (message.kind !== 'write') return
      const { token } = message
      const lease = leases[token]
      if (lease !== undefined && atMs >= lease.endsMs)
        judge.reportViolation(String(token), [...lease.facts, n], { node, token, atMs, endsMs: lease.endsMs })
    },
  },
  coverage: exercisedByEach({ sent: ({ body }) => (body.kind === 'write' ? body : null) }),
}
