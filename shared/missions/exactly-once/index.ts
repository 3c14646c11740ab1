// The mission `exactly-once`: retries, idempotency keys and a bounded queue. Start reading at protocol.ts.

import { fail } from '../../sim/model/assert.ts'
import type { Workload, Mission, Rng } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, handlesMessagesManually, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { createButtons } from './play/buttons.ts'
import { createDebrief } from './play/bets.ts'
import { english } from './en.ts'
import type { ExactlyOnceText } from './en.ts'
import { couldCause, invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createPlay } from './play/index.ts'
import { bankId, nodesWithRole, protocol } from './protocol.ts'
import { CLIENT_COUNT_MAX, CLIENT_DEADLINE_MS, ITEM_PRICES, timings } from './state.ts'
import type { ExactlyOnceTypes, Item } from './state.ts'
import { createView } from './play/describe.ts'

const ITEMS = Object.keys(ITEM_PRICES).filter((name): name is Item => name in ITEM_PRICES)
/**
 * One purchase in this many repeats the client's previous item, so that the two differ only in their keys. The clients
 * take turns, which spreads the bank's decisions over the round.
 */
const REPEAT_INTERVAL = 4
/** The first few clients arrive early, so that a round starts with a decision. All at once would fill the queue. */
const EARLY_CLIENT_COUNT = 4
const EARLY_REQUEST_BY_MS = 10_000

function chooseItem(client: number, purchaseNumber: number, rng: Rng): Item {
  const repeatCount = Math.floor((purchaseNumber + client) / REPEAT_INTERVAL)
  const index =
    (rng.between('item', 'first', 0, ITEMS.length - 1) + client + purchaseNumber - repeatCount) % ITEMS.length
  return ITEMS[index] ?? fail(`there is no item ${index}`)
}

/**
 * Each client remembers (as its session) the number of its latest answered purchase, so it repeats a purchase until it
 * gets a reply.
 */
const workload: Workload<ExactlyOnceTypes> = {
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
  outcome: ({ kind }) => (kind === 'paid' ? 'served' : 'refused'),
  // Clients never read their account, so there is no object whose history could be checked.
  guarantee: {
    name: 'exactly-once processing',
    invariants: ['no-double-charge', 'no-lost-payment', 'no-hidden-charge'],
  },
}

/** The faults produce, one after another, each reason for which a till can time out. */
const faultPlan: readonly MissionStep[] = [
  // Some first charges are duplicated, and the first responses are lost, so nearly every till soon has a timeout.
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 2_000,
    type: 'duplicate',
    params: { from: ['all'], to: ['bank'], share: 40 },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 8_000,
    jitterMs: 2_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 14_000,
  },
  // Both charges and responses are lost.
  {
    do: 'fault',
    atMs: 24_000,
    jitterMs: 2_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 30 },
    durationMs: 42_000,
  },
  // Charges are held back, and then reach the bank all at once.
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'hold',
    params: { from: ['all'], to: ['bank'] },
    durationMs: 28_000,
  },
  // Responses are lost, and the bank crashes before the tills retry.
  {
    do: 'fault',
    atMs: 185_000,
    jitterMs: 5_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 15_000,
  },
  { do: 'fault', atMs: 196_000, jitterMs: 4_000, type: 'crash', params: { nodes: ['bank'] }, durationMs: 10_000 },
  // One till cannot reach the bank.
  {
    do: 'fault',
    atMs: 245_000,
    jitterMs: 10_000,
    type: 'one-way',
    params: { from: ['any-till'], to: ['bank'] },
    durationMs: 35_000,
  },
]

export const createMission = (t: ExactlyOnceText): Mission<ExactlyOnceTypes> =>
  defineMission<ExactlyOnceTypes>(t, {
    id: 'exactly-once',
    version: 3,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
      timings,
      assignRoles: (nodes, turn) => Object.fromEntries(nodes.map((id, seat) => [id, seat === turn ? 'bank' : 'till'])),
    },
    protocol,
    workload,
    faults: {
      plan: faultPlan,
      randomLimits: { ...DEFAULT_FAULT_LIMITS, loss: { ...DEFAULT_FAULT_LIMITS.loss, ...lastsUpTo(90_000) } },
      // A fast clock would shorten the bank's service time.
      allowsClockFaults: false,
    },
    scoring: { invariants, metrics, couldCause },
    buttons: createButtons(t.buttons),
    view: createView(t),
    play: createPlay(t.play),
    debrief: createDebrief(t.debrief),
  })

export const exactlyOnce = createMission(english)
export { exactlyOnce as mission }
