// The network and the clients that look for mistakes in `cap`. Each node has one client, who updates the account or the
// chat at a distant node and then reads at its own, while the network delays the update. When a node has paid more than
// its share, further clients withdraw what the other nodes hold, so that the account is in fact overdrawn.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import { fail } from '../../sim/model/assert.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { observeNode, pickOne } from '../kit/stages.ts'
import { balanceOf, COIN_VALUE, INITIAL_SHARE, ledgerOf, shareOf } from './state.ts'
import type { CapTypes, Operation, Self } from './state.ts'
import { composePost } from './workload.ts'

type Context = ScriptContext<CapTypes>
type Clients = StageClients<CapTypes>
type NextStep = ReturnType<Clients['script']>

// The network

/** For how long into a client's read its latest updates stay away. A balance can still be confirmed afterwards. */
const HIDDEN_MS: { readonly [Kind in Operation['kind']]?: number } = { balance: 6_000, read: 10_000 }

/** Holds every message that would bring a client's latest updates to the node at which that client is reading. */
export function adversary({ to, body, cluster, nowMs }: AdversaryContext<CapTypes>): AdversaryVerdict {
  if (!('ledgers' in body)) return 'deliver'
  const { ledgers } = observeNode(cluster, to).self.disk
  const isNews = (node: NodeId, entry: number): boolean =>
    ledgerOf(ledgers, node).version < entry && entry <= ledgerOf(body.ledgers, node).version
  // While a node is down, no balance can be confirmed anyway.
  const hiddenMs = cluster.nodes.every(({ isUp }) => isUp) ? HIDDEN_MS : { ...HIDDEN_MS, balance: Infinity }
  const isAwaited = cluster.clients.some(
    ({ pending, history }) =>
      pending?.contacted === to &&
      nowMs - pending.startedMs < (hiddenMs[pending.operation.kind] ?? 0) &&
      history.slice(-2).some(({ node, reply }) => reply !== null && 'entry' in reply && isNews(node, reply.entry)),
  )
  return isAwaited ? 'hold' : 'deliver'
}

// The clients of the first two stages

const POLL_MS = 1_000
const REST_MS = [3_000, 8_000] as const
/** A bot answers at once. Its client rests this much longer, or the balance would change too often to be confirmed. */
const BOT_REST_MS = 14_000
/** The longest that a bank run waits for the account to be overdrawn. */
const BANK_RUN_MS = 25_000
/** The requests at its own node, with one of which each errand of a client ends. */
const ERRANDS = ['withdraw', 'balance', 'read'] as const

const send = ({ nowMs }: Context, node: NodeId, operation: Operation): NextStep => ({ atMs: nowMs, node, operation })

const drawCoins = ({ rng, n }: Context, min: number, max: number): number =>
  COIN_VALUE * rng.between('coins', String(n), min, max)

const trueShare = ({ id, disk }: Self): number => shareOf(disk.ledgers, id)

const sumOfShares = ({ nodes }: ObservedCluster<CapTypes>): number => sumBy(nodes, ({ self }) => trueShare(self))

/** Returns the poorest running peer of `home`, across a partition if there is one. Deposits there level the shares. */
function distantNode({ cluster, reachableFrom }: Context, home: NodeId): NodeId {
  const near = reachableFrom(home)
  const peers = cluster.nodes.flatMap(({ self, isUp }) => (isUp && self.id !== home ? self : []))
  const far = peers.filter(({ id }) => !near.includes(id))
  return (far.length > 0 ? far : peers).toSorted((a, b) => trueShare(a) - trueShare(b))[0]?.id ?? home
}

const hasDebtor = ({ nodes }: ObservedCluster<CapTypes>): boolean =>
  nodes.some(({ self, isUp }) => isUp && trueShare(self) < 0)

/** Empties the node's share while another node is in debt. */
function joinBankRun(context: Context, self: Self): NextStep {
  const { previous, cluster, nowMs } = context
  const amount = hasDebtor(cluster) && previous?.endedMs !== nowMs ? trueShare(self) : 0
  const isFree = self.requests.every(({ operation }) => operation.kind !== 'withdraw')
  return amount > 0 && isFree ? send(context, self.id, { kind: 'withdraw', amount }) : { decideAtMs: nowMs + POLL_MS }
}

/** Once the account is overdrawn, collects a statement from every node, the debtor last. Then settles the debt. */
function auditDebt(context: Context, debtor: Self, idleMs: number): NextStep {
  const { previous, cluster, nowMs } = context
  const route = [...debtor.peers, debtor.id]
  const visited = previous?.operation.kind === 'statement' ? route.indexOf(previous.node) + 1 : 0
  const next = route[visited]
  if (next === undefined || idleMs >= BANK_RUN_MS)
    return send(context, debtor.id, { kind: 'deposit', amount: INITIAL_SHARE - trueShare(debtor) })
  return visited > 0 || sumOfShares(cluster) < 0
    ? send(context, next, { kind: 'statement' })
    : { decideAtMs: nowMs + POLL_MS }
}

function startErrand(context: Context, home: NodeId): NextStep {
  const { client, n, previous, cluster, nodes, rng } = context
  const last = ERRANDS.findIndex(kind => kind === previous?.operation.kind)
  const errand = ERRANDS[(last < 0 ? client : last + 1) % ERRANDS.length]
  const distant = distantNode(context, home)
  if (errand === 'withdraw')
    return send(context, home, { kind: 'withdraw', amount: drawCoins(context, previous === null ? 5 : 2, 7) })
  if (errand === 'balance') {
    const isLow = sumOfShares(cluster) < (INITIAL_SHARE - COIN_VALUE) * nodes.length
    return send(context, distant, {
      kind: 'deposit',
      amount: isLow ? drawCoins(context, 5, 8) : drawCoins(context, 1, 2),
    })
  }
  const node = pickOne(context, 'first post', [home, distant]) ?? home
  return send(context, node, { kind: 'post', post: composePost(client, n, rng, null) })
}

/**
 * A node's first client in turn withdraws, deposits and reads the balance, and posts, replies and reads the chat. Its
 * second only joins bank runs.
 */
export const probingClients: Clients = {
  clientCount: nodes => 2 * nodes,
  script(context) {
    const { client, n, nowMs, previous, cluster, nodes, level, rng } = context
    const home = nodes[client % nodes.length] ?? 'A'
    const { self, playedBy, isUp } = observeNode(cluster, home)
    if (client >= nodes.length) return joinBankRun(context, self)
    // At time 0, a partition with which the round begins is not in place yet.
    if (previous === null) return nowMs === 0 ? { decideAtMs: 1 } : startErrand(context, home)
    const { operation, reply, endedMs } = previous
    if (!isUp || (reply === null && nowMs === endedMs)) return { decideAtMs: nowMs + POLL_MS }
    if (trueShare(self) < 0) return auditDebt(context, self, nowMs - endedMs)
    if (hasDebtor(cluster)) return { decideAtMs: nowMs + POLL_MS }
    if (operation.kind === 'deposit') return send(context, home, { kind: 'balance' })
    if (operation.kind === 'post') {
      const isReplyDue = operation.post.parent === null && reply?.kind === 'posted'
      return send(
        context,
        home,
        isReplyDue ? { kind: 'post', post: composePost(client, n, rng, operation.post) } : { kind: 'read' },
      )
    }
    const restMs = rng.between('rest', String(n), ...REST_MS) + (playedBy === 'student' ? 0 : BOT_REST_MS)
    return nowMs - endedMs < restMs * (level === 'L0' ? 3 : 1)
      ? { decideAtMs: nowMs + POLL_MS }
      : startErrand(context, home)
  },
}

// The clients of the challenge. The first node is cut off, and the account changes only at the second.

/** A range of amounts, and the percentage of draws that fall into it. */
type AmountRange = { min: number; max: number; percent: number }

/** The true balance. It is usually well below the last one that the first node knows, and at times just its share. */
const BALANCES: readonly AmountRange[] = [
  { min: 60, max: 75, percent: 88 },
  { min: INITIAL_SHARE, max: 35, percent: 12 },
]
const PRICES: readonly AmountRange[] = [
  { min: 10, max: 30, percent: 30 },
  { min: 50, max: 60, percent: 42 },
  { min: 65, max: 100, percent: 28 },
]
/** In each turn the balance changes, and half a turn later a buyer comes. */
const TURN_MS = 2_000

function drawAmount({ rng, n }: Context, ranges: readonly AmountRange[]): number {
  let rest = rng.between('range', String(n), 1, 100)
  const { min, max } = ranges.find(({ percent }) => (rest -= percent) <= 0) ?? fail('the ranges lack a percentage')
  return COIN_VALUE * rng.between('amount', String(n), min / COIN_VALUE, max / COIN_VALUE)
}

/** Withdraws or deposits so that the account has a newly drawn balance. If it has that already, deposits a coin. */
function changeBalance(context: Context, { id, disk }: Self): NextStep {
  const change = drawAmount(context, BALANCES) - balanceOf(disk.ledgers)
  return send(context, id, { kind: change < 0 ? 'withdraw' : 'deposit', amount: Math.abs(change) || COIN_VALUE })
}

/**
 * The first client stands for the buyers. It asks the isolated node for the balance before each purchase, and then gets
 * a statement across the partition. The second keeps changing the balance there. Prices and balances are drawn
 * independently, so a price reveals nothing to the node.
 */
export const shoppingClients: Clients = {
  clientCount: () => 2,
  script(context) {
    const { client, nowMs, previous, cluster, nodes, timings } = context
    const [isolated = 'A', distant = 'B'] = nodes
    if (previous?.operation.kind === 'balance') return send(context, distant, { kind: 'statement' })
    const isBuyer = client === 0
    const turnMs = (nowMs + (isBuyer ? TURN_MS / 2 : 0)) % TURN_MS
    // A withdrawal that waits for a loan could be paid between a buyer's two requests.
    const isBusy = cluster.clients.some(({ pending }) => pending !== null)
    if (turnMs > 0 || isBusy || nowMs < timings.silenceTimeoutMs + TURN_MS)
      return { decideAtMs: nowMs + TURN_MS - turnMs }
    return isBuyer
      ? send(context, isolated, { kind: 'balance', price: drawAmount(context, PRICES) })
      : changeBalance(context, observeNode(cluster, distant).self)
  },
}
