// The network and the clients that look for mistakes in `cap`. Each node has one client, who updates the account or the
// chat at a distant node and then reads at its own, while the network delays the update. When a node has paid more than
// its share, further clients withdraw what the other nodes hold, so that the account is in fact overdrawn.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { observeNode, pickOne } from '../kit/stages.ts'
import { heardAndSilentShares } from './protocol.ts'
import { COIN_VALUE, INITIAL_SHARE, ledgerOf, localShare, shareOf } from './state.ts'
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

// The clients of the challenge

/** How much of the silent peers' last known shares each purchase needs, in percent. About half of them is left. */
const PURCHASES = [-10, 90, 20, 0, 55, 100, 15]
/** A client moves money once, and then makes three purchases of two requests each. */
const REQUESTS_PER_VISIT = 7
const SHOPPING_REST_MS = 3_000

/** Sets the node's share to between a quarter and three quarters of what it was before the partition. */
function moveMoney(context: Context, self: Self): NextStep {
  const changes = [1, 2, 3].map(coins => coins * COIN_VALUE - localShare(self)).filter(change => change !== 0)
  const change = pickOne(context, 'change', changes) ?? COIN_VALUE
  return send(context, self.id, { kind: change > 0 ? 'deposit' : 'withdraw', amount: Math.abs(change) })
}

/**
 * Each student's client asks for the balance before a purchase, and then gets a statement on the other side of the
 * partition. The price depends only on what the student's node knows, and so reveals nothing to it.
 */
export const shoppingClients: Clients = {
  clientCount: nodes => nodes,
  script(context) {
    const { client, n, nowMs, previous, cluster, nodes, timings, rng } = context
    const { self, playedBy, isUp } = observeNode(cluster, nodes[client] ?? 'A')
    if (!isUp) return { decideAtMs: nowMs + POLL_MS }
    if (previous === null) return moveMoney(context, self)
    if (previous.operation.kind === 'balance')
      return send(context, distantNode(context, self.id), { kind: 'statement' })
    const restMs = playedBy === 'bot' ? BOT_REST_MS : SHOPPING_REST_MS
    const dueMs = Math.max(previous.endedMs + restMs, timings.silenceTimeoutMs + POLL_MS)
    if (nowMs < dueMs) return { decideAtMs: dueMs }
    if (playedBy === 'bot' || n % REQUESTS_PER_VISIT === 1) return moveMoney(context, self)
    const purchaseCount = (n - Math.ceil(n / REQUESTS_PER_VISIT)) >> 1
    const offset = rng.between(
      'first purchase',
      String(Math.floor(purchaseCount / PURCHASES.length)),
      1,
      PURCHASES.length,
    )
    const percent = PURCHASES[(purchaseCount + offset) % PURCHASES.length] ?? 0
    const { heard, silent } = heardAndSilentShares(self)
    const price = Math.max(COIN_VALUE, heard + COIN_VALUE * Math.round((silent * percent) / 100 / COIN_VALUE))
    return send(context, self.id, { kind: 'balance', price })
  },
}
