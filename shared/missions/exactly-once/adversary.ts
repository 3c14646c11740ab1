// The network and the clients that look for mistakes in `exactly-once`. The network makes each of a till's three
// stories true in turn, so that no guess about a silence is safe. Clients often buy the same item twice, so that only
// the key tells a duplicate, and they ask the bank for a statement just when it contradicts what they were told.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import { delayBy, leastBusyOf, observeNode } from '../kit/stages.ts'
import { awaitsAdmission, bankId, chargedKeys, pendingPayments } from './protocol.ts'
import type { ExactlyOnceTypes, Operation } from './state.ts'
import { chooseItem, findDiscrepancy, workload } from './workload.ts'

type Arrival = AdversaryContext<ExactlyOnceTypes>
type Context = ScriptContext<ExactlyOnceTypes>

/** With more charges than this, the bank is behind. It then gets no new purchases, and no first attempt fails. */
const BANK_LOAD_MAX = 2

const bankOf = ({ cluster }: Arrival | Context) => observeNode(cluster, bankId(cluster.nodes[0]?.self.roles))

function isBankBehind(context: Arrival | Context): boolean {
  const { isUp, self } = bankOf(context)
  return isUp && self.memory.queue.length > BANK_LOAD_MAX
}

// The network

/** What can happen to the first attempt to charge for a purchase. */
const FATES = ['charge-lost', 'charge-lost', 'response-lost', 'response-lost', 'slow', 'none', 'none'] as const
const SLOW_RESPONSE_MS = 3_000
/** In the challenge, every response takes this much longer, and one first charge in three is lost. */
const DISTANT_BANK_MS = 8_000
const PURCHASES_PER_LOSS = 3

/** Loses or delays the first attempt for some purchases. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { from, to, body, copy, cluster, stage, rng } = arrival
  if (stage === 'challenge' && body.kind !== 'charge') return delayBy(arrival, DISTANT_BANK_MS)
  // Another charge with this key would replace the one that a student is deciding whether to queue.
  const { self: bank } = bankOf(arrival)
  if (to === bank.id && bank.inbox.some(message => message.body.key === body.key && awaitsAdmission(bank, message)))
    return 'drop'
  const till = observeNode(cluster, body.kind === 'charge' ? from : to)
  const first = (till.isUp ? pendingPayments(till.self) : []).find(
    ({ attempts: { keys } }) => keys.length === 1 && keys[0] === body.key,
  )
  if (first === undefined || copy > 0) return 'deliver'
  const { client, purchaseNumber } = first.request.operation
  if (stage === 'challenge') return (client + purchaseNumber) % PURCHASES_PER_LOSS === 0 ? 'drop' : 'deliver'
  if (isBankBehind(arrival)) return 'deliver'
  const fate = FATES[rng.between('fate', body.key, 0, FATES.length - 1)]
  if (fate === (body.kind === 'charge' ? 'charge-lost' : 'response-lost')) return 'drop'
  return fate === 'slow' && body.kind === 'booked' ? delayBy(arrival, SLOW_RESPONSE_MS) : 'deliver'
}

// The clients

/** How often a client without a request looks for something to do. */
const LOOK_INTERVAL_MS = 1_500
const REST_MS = [8_000, 16_000] as const
/** The time between the first purchases of two clients. */
const ARRIVAL_INTERVAL_MS = 3_000
const REPEAT_PERCENT = 55

/** Returns the purchase that got no reply, or else the next one. */
function nextPurchase(context: Context): Operation {
  const { client, n, history, rng } = context
  const last = history.findLast(({ operation }) => operation.kind === 'pay')
  if (last?.reply === null) return last.operation
  const purchaseNumber = (last?.operation.purchaseNumber ?? 0) + 1
  const isRepeated = last !== undefined && rng.between('repeat', String(n), 1, 100) <= REPEAT_PERCENT
  const item = isRepeated ? last.operation.item : chooseItem(client, purchaseNumber, rng)
  return { kind: 'pay', client: client + 1, purchaseNumber, item, bank: bankOf(context).self.id }
}

/** Each client buys something and rests. It asks for a statement if that would show a mistake. */
export const probingClients: StageClients<ExactlyOnceTypes> = {
  clientCount: (nodes, level) => workload.clientCount(nodes, level),
  script(context) {
    const { client, n, nowMs, previous, history, cluster, stage, rng } = context
    const bank = bankOf(context)
    const wrong =
      bank.isUp && previous?.reply ? findDiscrepancy(history, chargedKeys(bank.self, client + 1)) : undefined
    if (wrong !== undefined)
      return { atMs: nowMs, node: bank.self.id, operation: { ...wrong.harmed.operation, kind: 'get-statement' } }
    const tills = cluster.nodes.filter(node => node !== bank)
    const students = tills.filter(({ playedBy }) => playedBy === 'student')
    // A bank among bots starts with all clients at once, which fills its queue.
    const firstAtMs = students.length === 0 ? 0 : client * ARRIVAL_INTERVAL_MS
    const dueMs = previous === null ? firstAtMs : previous.endedMs + rng.between('rest', String(n), ...REST_MS)
    if (nowMs < dueMs || isBankBehind(context)) return { decideAtMs: nowMs + LOOK_INTERVAL_MS }
    // The outcome of the challenge must not depend on the timeouts of bots.
    const candidates = (stage === 'challenge' && students.length > 0 ? students : tills).map(({ self }) => self.id)
    return { atMs: nowMs, node: leastBusyOf(context, candidates), operation: nextPurchase(context) }
  },
}
