// The clients of `replicated-log`.

import type { Workload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { historySpec } from './invariants.ts'
import type { ReplicatedLogTypes } from './state.ts'

const READ_PERCENT = 40

export const workload: Workload<ReplicatedLogTypes> = {
  // Every node has to decide on every entry, so a larger cluster cannot serve more clients.
  clientCount: (_nodes, level) => (handlesMessagesManually(level) ? 2 : 3),
  thinkTimeMs: () => [14_000, 24_000],
  deadlineMs: 40_000,
  operation(client, seq, rng) {
    const draw = (purpose: string, min: number, max: number): number => rng.between(purpose, String(seq), min, max)
    const common = { client: client + 1, seq, key: draw('key', 0, 2) === 0 ? 'y' : 'x' }
    return draw('read', 1, 100) <= READ_PERCENT
      ? { kind: 'read', ...common }
      : { kind: 'write', ...common, value: draw('value', 1, 99) }
  },
  history: historySpec,
  guarantee: 'linearizable',
}
