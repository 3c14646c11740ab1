import { medianWait } from '../usual/median-wait.ts'
import { recovery, whileAsked } from '../recovery.ts'
import { summed } from '../summed.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { Message } from './types.ts'
import { english } from './words/en.ts'

type Leases = { granted: number; used: number; lastUsed: number }

/** What a short lease or a wide margin costs: the share of leases under which nothing was stored. */
const unused: Metric = {
  title: english.metrics.unused,
  unit: 'percent',
  init: (): Leases => ({ granted: 0, used: 0, lastUsed: 0 }),
  fold(state: Leases, fact) {
    const message = fact.kind === 'sent' ? (fact.body as Message) : null
    if (message?.kind === 'granted') state.granted = message.token
    if (message?.kind !== 'stored' || message.token <= state.lastUsed) return
    state.lastUsed = message.token
    state.used++
  },
  ...summed(
    // The latest lease may be used yet.
    ({ granted, used, lastUsed }: Leases) => ({ over: Math.max(granted - 1, lastUsed), used }),
    ({ over, used }) => (over === 0 ? null : Math.round((100 * (over - used)) / over)),
  ),
  objective: { atMost: 50 },
}

type Late = { fence: number; count: number }

/** Writes with a token below the file's highest that it has stored all the same. */
const letIn: Metric = {
  title: english.metrics['let-in'],
  unit: 'count',
  init: (): Late => ({ fence: 0, count: 0 }),
  fold(state: Late, fact) {
    const message = fact.kind === 'sent' ? (fact.body as Message) : null
    if (message?.kind !== 'stored' && message?.kind !== 'copy' && message?.kind !== 'too-old') return
    if (message.kind === 'stored' && message.token < state.fence) state.count++
    state.fence = Math.max(state.fence, message.token)
  },
  ...summed(
    ({ count }: Late) => ({ count }),
    ({ count }) => count,
  ),
  objective: { atMost: 0 },
}

export const metrics = {
  'add-time': medianWait(english.metrics['add-time'], 'added', 60_000),
  unused,
  'let-in': letIn,
  recovery: whileAsked(
    recovery(english.metrics.recovery, () => true, [
      { percent: 90, atMost: 60_000 },
      { percent: 100, atMost: 150_000 },
    ]),
    { onlyKnown: true },
  ),
} as const satisfies { [id: string]: Metric }
