// The network and the clients that look for mistakes in `exactly-once`. The network makes each of a till's three
// stories true in turn, so that no guess about a silence is safe. Clients often buy the same item twice, so that only
// the key tells a duplicate, and they ask the bank for a statement just when it contradicts what they were told.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { delayBy, idleStudentNodes, leastBusyOf, observeNode, sinceLastRequestMs, studentNodes } from '../kit/stages.ts'
import { awaitsAdmission, bankId, chargedKeys, hasKey, pendingPayments, waitingCount } from './protocol.ts'
import type { ExactlyOnceTypes, Operation } from './state.ts'
import { chooseItem, findDiscrepancy, workload } from './workload.ts'

type Arrival = AdversaryContext<ExactlyOnceTypes>
type Context = ScriptContext<ExactlyOnceTypes>

/** With more charges than this, the bank is behind. It then gets few purchases, and no first attempt fails. */
const BANK_LOAD_MAX = 2

const bankOf = ({ cluster }: Arrival | Context) => observeNode(cluster, bankId(cluster.nodes[0]?.self.roles))

/** Returns the number of charges in the bank's queue, including the one that it is processing. */
function bankLoad(context: Arrival | Context): number {
  const { isUp, self } = bankOf(context)
  return isUp ? self.memory.queue.length : 0
}

const isBankBehind = (context: Arrival | Context): boolean => bankLoad(context) > BANK_LOAD_MAX

// The network

/** What can happen to the first attempt to charge for a purchase. */
const FATES = ['charge-lost', 'charge-lost', 'response-lost', 'response-lost', 'slow', 'none', 'none'] as const
const SLOW_RESPONSE_MS = 3_000
/** In the challenge, every response takes this much longer, and one first charge in three is lost. */
const DISTANT_BANK_MS = 8_000
const PURCHASES_PER_LOSS = 3

/** A till that backs off sends no more attempts than this before its client leaves. */
const PATIENT_ATTEMPTS_MAX = 3

/**
 * Returns whether a student's retry would join its original in a queue that has a backlog. A slow bank cannot decide
 * all of those, and the clients of a faultless class would give up. An impatient till's further retries do arrive.
 */
function isSurplusRetry(arrival: Arrival): boolean {
  const { from, body, cluster } = arrival
  const [bank, till] = [bankOf(arrival), observeNode(cluster, from)]
  if (body.kind !== 'charge' || !bank.isUp || !till.isUp || till.playedBy !== 'student') return false
  const count = pendingPayments(till.self)
    .flatMap(({ attempts }) => attempts.keys)
    .filter(key => key === body.key).length
  return (
    count > 1 &&
    count <= PATIENT_ATTEMPTS_MAX &&
    waitingCount(bank.self) > 0 &&
    hasKey(bank.self.memory.queue, body.key)
  )
}

/** Loses or delays the first attempt for some purchases, and loses surplus retries. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { from, to, body, copy, cluster, stage, rng } = arrival
  if (stage === 'challenge' && body.kind !== 'charge') return delayBy(arrival, DISTANT_BANK_MS)
  // Another charge with this key would replace the one that a student is deciding whether to queue.
  const { self: bank } = bankOf(arrival)
  if (to === bank.id && bank.inbox.some(message => message.body.key === body.key && awaitsAdmission(bank, message)))
    return 'drop'
  if (stage !== 'challenge' && isSurplusRetry(arrival)) return 'drop'
  const till = observeNode(cluster, body.kind === 'charge' ? from : to)
  const first = (till.isUp ? pendingPayments(till.self) : []).find(
    ({ attempts: { keys } }) => keys.length === 1 && keys[0] === body.key,
  )
  if (first === undefined || copy > 0) return 'deliver'
  const { client, purchaseNumber } = first.request.operation
  if (stage === 'challenge') return (client + purchaseNumber) % PURCHASES_PER_LOSS === 0 ? 'drop' : 'deliver'
  if (isBankBehind(arrival)) return 'deliver'
  // The round opens with a lost response, which gives the till a timeout and the bank a duplicate.
  const fate =
    client === 1 && purchaseNumber === 1 ? 'response-lost' : FATES[rng.between('fate', body.key, 0, FATES.length - 1)]
  if (fate === (body.kind === 'charge' ? 'charge-lost' : 'response-lost')) return 'drop'
  return fate === 'slow' && body.kind === 'booked' ? delayBy(arrival, SLOW_RESPONSE_MS) : 'deliver'
}

// The clients

/** How often a client without a request looks for something to do. */
const LOOK_INTERVAL_MS = 1_500
const LOOK_OFFSET_MS = 7
const REST_MS = [8_000, 16_000] as const
/** The shortest time between the purchases of two clients. */
const ARRIVAL_INTERVAL_MS = 3_000
/** A student's till gets a client after this long without one, even if the bank is behind. */
const IDLE_MS_MAX = 22_000
/** The chance of buying the same item again, by the bank's load. Each such purchase is a decision for the bank. */
const REPEAT_PERCENTS = [85, 40, 20]

/** Returns the purchase that got no reply, or else the next one. */
function nextPurchase(context: Context): Operation {
  const { client, n, history, rng } = context
  const last = history.findLast(({ operation }) => operation.kind === 'pay')
  if (last?.reply === null) return last.operation
  const purchaseNumber = (last?.operation.purchaseNumber ?? 0) + 1
  const isRepeated =
    last !== undefined && rng.between('repeat', String(n), 1, 100) <= (REPEAT_PERCENTS[bankLoad(context)] ?? 0)
  const item = isRepeated ? last.operation.item : chooseItem(client, purchaseNumber, rng)
  return { kind: 'pay', client: client + 1, purchaseNumber, item, bank: bankOf(context).self.id }
}

const tillsAmong = (context: Context, nodes: readonly NodeId[]): NodeId[] =>
  nodes.filter(id => id !== bankOf(context).self.id)

const studentTills = (context: Context): NodeId[] => tillsAmong(context, studentNodes(context.cluster))

/** Returns the till for a purchase, or undefined if the client should stay away for now. */
function chooseTill(context: Context): NodeId | undefined {
  const students = studentTills(context)
  const leastBusy = (tills: NodeId[]) => (isBankBehind(context) ? undefined : leastBusyOf(context, tills))
  if (students.length === 0) return leastBusy(tillsAmong(context, context.nodes))
  // The outcome of the challenge must not depend on the timeouts of bots.
  if (context.stage === 'challenge') return leastBusy(students)
  // Clients that all returned as soon as the bank had caught up would put it behind again.
  if (sinceLastRequestMs(context) < ARRIVAL_INTERVAL_MS) return undefined
  const load = bankLoad(context)
  const [longestIdle] = tillsAmong(context, idleStudentNodes(context, load < BANK_LOAD_MAX ? 0 : IDLE_MS_MAX))
  return longestIdle ?? (load === 0 ? leastBusy(tillsAmong(context, context.nodes)) : undefined)
}

/** Returns whether the client's statement will show a mistake once the bank has processed its queue. */
function isMistakeQueued(context: Context): boolean {
  const { isUp, self } = bankOf(context)
  if (!isUp) return false
  const booked = chargedKeys(self, context.client + 1)
  const queued = self.memory.queue.flatMap(({ key, client }) =>
    client === context.client + 1 && !booked.includes(key) ? key : [],
  )
  return queued.length > 0 && findDiscrepancy(context.history, [...booked, ...new Set(queued)]) !== undefined
}

/** Each client buys something and rests. It asks for a statement if that would show a mistake. */
export const probingClients: StageClients<ExactlyOnceTypes> = {
  clientCount: (nodes, level) => workload.clientCount(nodes, level),
  script(context) {
    const { client, n, nowMs, previous, history, rng } = context
    const bank = bankOf(context)
    const wrong =
      bank.isUp && previous?.reply ? findDiscrepancy(history, chargedKeys(bank.self, client + 1)) : undefined
    if (wrong !== undefined)
      return { atMs: nowMs, node: bank.self.id, operation: { ...wrong.harmed.operation, kind: 'get-statement' } }
    // A bank among bots starts with all clients at once, which fills its queue.
    const firstAtMs = studentTills(context).length === 0 ? 0 : client * ARRIVAL_INTERVAL_MS
    const dueMs = previous === null ? firstAtMs : previous.endedMs + rng.between('rest', String(n), ...REST_MS)
    const node = nowMs < dueMs || isMistakeQueued(context) ? undefined : chooseTill(context)
    // Clients that looked at the same moment would all choose the same till.
    if (node === undefined) return { decideAtMs: nowMs + LOOK_INTERVAL_MS + LOOK_OFFSET_MS * client }
    return { atMs: nowMs, node, operation: nextPurchase(context) }
  },
}
