import type { Workload } from '../../sim/model/mission.ts'
import { isByHand } from '../by-hand.ts'
import type { ReplicatedLog } from './types.ts'

const READ_PERCENT = 40

/** Every operation is an entry, and every entry a decision of every node: so there are as many at any size. */
export const workload: Workload<ReplicatedLog> = {
  clientCount: (_nodes, level) => (isByHand(level) ? 2 : 3),
  thinkTimeMs: () => [22_000, 34_000],
  deadlineMs: 40_000,
  operation(client, number, rng) {
    const draw = (purpose: string, min: number, max: number): number => rng.between(purpose, String(number), min, max)
    const named = { customer: client + 1, number, key: draw('key', 0, 2) === 0 ? 'y' : 'x' }
    return draw('read', 1, 100) <= READ_PERCENT
      ? { kind: 'read', ...named }
      : { kind: 'write', ...named, value: draw('value', 1, 99) }
  },
}
