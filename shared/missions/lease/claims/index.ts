import { oneHolder, writesApart } from '../../../invariants/locks/mutual-exclusion.ts'
import { fencingMonotonic } from '../../../invariants/locks/fencing-monotonic.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { Message } from '../types.ts'
import { leaseKept } from './lease-kept.ts'
import { noLostUpdate } from './no-lost-update.ts'

/** From the lock's decision on, by its own clock. A grant that is said again is no new one. */
const oneLease = oneHolder({
  sent({ node, to, body }) {
    const message = body as Message
    if (message.kind === 'free') return { change: 'left', lock: to, holder: node, grant: message.token }
    if (message.kind !== 'granted' || message.isRepeated) return null
    const { token, ask, fromMs, leaseMs } = message
    return {
      change: 'taken',
      lock: node,
      holder: to,
      grant: token,
      requestNumber: ask,
      clockMs: fromMs,
      untilMs: fromMs + leaseMs,
    }
  },
})

/** The file has seen the token of all that it has answered, reads included. */
const fenced = fencingMonotonic({
  sent({ node, body }) {
    const message = body as Message
    return message.kind === 'stored' || message.kind === 'copy' || message.kind === 'too-old'
      ? { store: node, token: message.token, accepted: message.kind === 'stored' }
      : null
  },
})

const apart = writesApart({
  sent({ node, to, body }) {
    const message = body as Message
    return message.kind === 'stored' ? { resource: node, holder: to, grant: message.token } : null
  },
})

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'no-lost-update': noLostUpdate as unknown as Invariant,
  'fencing-monotonic': fenced as unknown as Invariant,
  'one-holder': oneLease as unknown as Invariant,
  'lease-kept': leaseKept as unknown as Invariant,
  // It never breaks without `fencing-monotonic`, and one mistake is paid for once.
  'writes-apart': { ...apart, severity: 'minor' } as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
