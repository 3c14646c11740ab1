import { isByHand } from '../by-hand.ts'
import type { Rng, Workload } from '../../sim/model/mission.ts'
import { DEADLINE_MS, bankIn, nodesIn } from './state.ts'
import { PRICES } from './types.ts'
import type { ExactlyOnce, Item } from './types.ts'

const ITEMS = Object.keys(PRICES) as Item[]
/** So often a customer buys what they always buy: then two purchases look alike to the bank. */
const HABIT_PERCENT = 40

function itemOf(client: number, number: number, rng: Rng): Item {
  const isHabit = rng.between('habit', String(number), 1, 100) <= HABIT_PERCENT
  return ITEMS[isHabit ? client % ITEMS.length : rng.between('item', String(number), 0, ITEMS.length - 1)] as Item
}

/** Customers go from till to till. One who got no answer asks the next till for the same purchase. */
export const workload: Workload<ExactlyOnce> = {
  // More than six would be too many for the one bank.
  clientCount: (nodes, level) => (isByHand(level) ? Math.min(nodes, 5) : Math.min(nodes + 1, 6)),
  thinkTimeMs: level => (isByHand(level) ? [14_000, 26_000] : [16_000, 28_000]),
  deadlineMs: DEADLINE_MS,
  contactNodes: roles => nodesIn(roles, 'till'),
  operation(client, _n, rng, carried, _round, roles) {
    const number = Number(carried ?? 0) + 1
    return { kind: 'pay', customer: client + 1, number, item: itemOf(client, number, rng), bank: bankIn(roles) }
  },
  sessionFrom: ({ number }) => number,
}
