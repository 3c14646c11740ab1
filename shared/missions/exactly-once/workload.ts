// The clients of `exactly-once` in a run without a stage, and what clients complain about. The clients of the stages
// are in adversary.ts.

import { fail } from '../../sim/model/assert.ts'
import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { Rng } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { bankId, nodesWithRole, purchaseId } from './protocol.ts'
import { CLIENT_COUNT_MAX, CLIENT_DEADLINE_MS, ITEM_PRICES } from './state.ts'
import type { ExactlyOnceTypes, Item } from './state.ts'

const ITEMS = Object.keys(ITEM_PRICES).filter((name): name is Item => name in ITEM_PRICES)
/**
 * One purchase in this many repeats the client's previous item, so that the two differ only in their keys. The clients
 * take turns, which spreads the bank's decisions over the round.
 */
const REPEAT_INTERVAL = 4
/** The first few clients arrive early, so that a round starts with a decision. All at once would fill the queue. */
const EARLY_CLIENT_COUNT = 4
const EARLY_REQUEST_BY_MS = 10_000

/** Returns what a client, counted from 0, buys in one of its purchases. */
export function chooseItem(client: number, purchaseNumber: number, rng: Rng): Item {
  const repeatCount = Math.floor((purchaseNumber + client) / REPEAT_INTERVAL)
  const index =
    (rng.between('item', 'first', 0, ITEMS.length - 1) + client + purchaseNumber - repeatCount) % ITEMS.length
  return ITEMS[index] ?? fail(`there is no item ${index}`)
}

type History = readonly FinishedRequest<ExactlyOnceTypes>[]

/** Returns the first purchase without a complaint whose reply contradicts the keys on the client's statement. */
export function findDiscrepancy(history: History, statement: readonly string[]) {
  for (const harmed of history) {
    const { operation, reply, isHarmed } = harmed
    if (reply === null || reply.kind === 'statement' || isHarmed) continue
    const chargeCount = statement.filter(key => key === purchaseId(operation) || reply.keys.includes(key)).length
    if (chargeCount > 1) return { harmed, code: 'chargedTwice', invariant: 'no-double-charge' }
    if (chargeCount === 1 && reply.kind === 'not-charged')
      return { harmed, code: 'chargedAnyway', invariant: 'no-hidden-charge' }
    // A till that never replied may have charged under a key that the client does not know.
    const knowsAllKeys = history.every(
      other => other.reply !== null || other.operation.purchaseNumber !== operation.purchaseNumber,
    )
    if (chargeCount === 0 && reply.kind === 'paid')
      return { harmed, code: 'neverCharged', invariant: knowsAllKeys ? 'no-lost-payment' : null }
  }
  return undefined
}

function findAnomaly(history: History): Anomaly<ExactlyOnceTypes> | null {
  const check = history.at(-1)
  if (check?.reply?.kind !== 'statement') return null
  const discrepancy = findDiscrepancy(history, check.reply.keys)
  if (discrepancy === undefined) return null
  const { node, operation } = discrepancy.harmed
  const values = { till: node, purchase: purchaseId(operation), amount: ITEM_PRICES[operation.item] }
  return { ...discrepancy, values, evidence: [check] }
}

/**
 * Each client remembers (as its session) the number of its latest answered purchase, so it repeats a purchase until it
 * gets a reply.
 */
export const workload: MissionWorkload<ExactlyOnceTypes> = {
  clientCount: (nodes, level) =>
    handlesMessagesManually(level) ? Math.min(nodes, 5) : Math.min(nodes + 1, CLIENT_COUNT_MAX),
  thinkTimeMs: level => (handlesMessagesManually(level) ? [14_000, 26_000] : [20_000, 28_000]),
  deadlineMs: CLIENT_DEADLINE_MS,
  firstRequestMs: client => (client < EARLY_CLIENT_COUNT ? [1_000, EARLY_REQUEST_BY_MS] : null),
  contactNodes: roles => nodesWithRole(roles, 'till'),
  // At L2 each till has a regular client, so that no student is idle for long. The other clients go from till to till.
  homeSeat(client, _nodes, level, roles) {
    const till = level === 'L2' ? nodesWithRole(roles, 'till')[client] : undefined
    return till === undefined ? null : Object.keys(roles).indexOf(till)
  },
  operation(client, _n, rng, session, _timings, roles) {
    const purchaseNumber = Number(session ?? 0) + 1
    return {
      kind: 'pay',
      client: client + 1,
      purchaseNumber,
      item: chooseItem(client, purchaseNumber, rng),
      bank: bankId(roles),
    }
  },
  sessionFrom: ({ purchaseNumber }) => purchaseNumber,
  findAnomaly,
  outcome: ({ kind }) => (kind === 'not-charged' ? 'refused' : 'served'),
  // Clients read their account only after a mistake, so there is no object whose history could be checked.
  guarantee: {
    name: 'exactly-once processing',
    invariants: ['no-double-charge', 'no-lost-payment', 'no-hidden-charge'],
  },
}
