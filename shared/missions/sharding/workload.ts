import type { Workload } from '../../sim/model/mission.ts'
import { RANGES } from './state.ts'
import type { Sharding } from './types.ts'

/** So many of a hundred requests are for the range that is hot, beside its share of the others. */
const HOT_PERCENT = 20
/** After so many requests of each customer, about a minute and a half, the crowd turns to another range. */
const REQUESTS_A_FASHION = 8
/** The second digits of the keys in use. They are few, so that operations meet. */
const KEY_ENDS = [4, 7]

/** More customers than the busiest desk of the first split can serve, and fewer than all desks together. */
export const workload: Workload<Sharding> = {
  clientCount: (nodes, level) => (level === 'L0' ? nodes : Math.min(2 * nodes, nodes + 5)),
  thinkTimeMs: level => (level === 'L0' ? [10_000, 20_000] : [4_000, 8_000]),
  deadlineMs: 20_000,
  operation(client, n, rng, _carried, _round, _roles, crowd) {
    const about = String(n)
    const last = RANGES.length - 1
    const range =
      rng.between('hot', about, 1, 100) <= HOT_PERCENT
        ? crowd.between('hot range', String(Math.floor(n / REQUESTS_A_FASHION)), 0, last)
        : rng.between('range', about, 0, last)
    const key = `${range}${KEY_ENDS[rng.between('key', about, 0, KEY_ENDS.length - 1)]}`
    // No two writes of a round write the same value.
    return rng.between('write', about, 0, 2) === 0
      ? { kind: 'write', key, value: 100 * n + client + 1 }
      : { kind: 'read', key }
  },
}
