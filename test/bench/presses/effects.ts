// The effects that a press can promise. Each is a test on the facts that follow the press, most of them against the
// same round without it. Every test needs something to have happened, so that a harmless fault passes none.

import { trackClocks } from '#shared/analysis/clock-skew.ts'
import type { ClockTracker } from '#shared/analysis/clock-skew.ts'
import { isServed } from '#shared/analysis/served.ts'
import { toNodeList } from '#shared/faults/common.ts'
import type { CrdtTypes } from '#shared/missions/crdt/state.ts'
import type { LogicalClocksTypes } from '#shared/missions/logical-clocks/state.ts'
import type { ShardingTypes } from '#shared/missions/sharding/state.ts'
import type { TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { MissionTypes, NodeId, RequestId, SimMs } from '#shared/sim/model/types.ts'
import { sum } from '#shared/util/arithmetic.ts'
import type { PlayedRound } from './rounds.ts'

export interface Effect {
  text: string
  /** `params` are those of the press, with nodes in place of selectors. */
  shows(this: void, round: PlayedRound, calm: PlayedRound, params: FaultParams): boolean
}

type Measure = (round: PlayedRound) => number

/** A wait or a count must grow by this factor to be noticed. */
const GROWTH_MIN = 1.25
/** A client who has waited this long counts as stuck. */
const STUCK_MS = 30_000
/** A delay or a clock's error must be this large to be noticed. */
const NOTICEABLE_MS = 5_000

const both = (first: Effect, second: Effect): Effect => ({
  text: `${first.text}, and ${second.text}`,
  shows: (...args) => first.shows(...args) && second.shows(...args),
})

export const either = (first: Effect, second: Effect): Effect => ({
  text: `${first.text}, or ${second.text}`,
  shows: (...args) => first.shows(...args) || second.shows(...args),
})

/** The measure grows by a quarter, and by at least `marginMin`. */
const grows = (text: string, measure: Measure, marginMin = 1): Effect => ({
  text,
  shows: (round, calm) => measure(round) >= Math.max(GROWTH_MIN * measure(calm), measure(calm) + marginMin),
})

const mean = (values: readonly number[]): number => sum(values) / Math.max(1, values.length)

const ofKind = <K extends FactKind, S extends MissionTypes = MissionTypes>(facts: readonly Fact[], kind: K) =>
  facts.filter(fact => fact.kind === kind) as FactOf<K, S>[]

/** Reads a field that only one mission's actions, messages or replies have. */
const fieldOf = (value: object, name: string): unknown => Reflect.get(value, name)

const actionsOf = (facts: readonly Fact[], ...kinds: string[]): FactOf<'acted'>[] =>
  ofKind(facts, 'acted').filter(({ action }) => kinds.includes(action.kind))

const actionCount =
  (...kinds: string[]): Measure =>
  ({ facts }) =>
    actionsOf(facts, ...kinds).length

// Clients

/** Returns the requests that were open after the press. One that is still open has waited until the end. */
function requestsOf({ mission, earlierFacts, facts, endMs }: PlayedRound) {
  const requests = new Map<RequestId, { startMs: SimMs; waitMs: SimMs; hasFailed: boolean }>()
  for (const fact of [...earlierFacts, ...facts]) {
    if ((fact.kind === 'asked' || fact.kind === 'requested') && !requests.has(fact.request)) {
      const { request, atMs } = fact
      requests.set(request, { startMs: atMs, waitMs: endMs - atMs, hasFailed: false })
    }
    if (fact.kind !== 'replied' && fact.kind !== 'expired' && fact.kind !== 'unreachable') continue
    const { startMs = fact.atMs } = requests.get(fact.request) ?? {}
    const hasFailed = fact.kind !== 'replied' || !isServed(mission, fact)
    if (fact.n <= (earlierFacts.at(-1)?.n ?? 0)) requests.delete(fact.request)
    else requests.set(fact.request, { startMs, waitMs: fact.atMs - startMs, hasFailed })
  }
  return [...requests.values()]
}

const servedCount: Measure = ({ mission, facts }) =>
  ofKind(facts, 'replied').filter(fact => isServed(mission, fact)).length

export const clientsHurt = grows(
  'more requests fail or wait 30 s',
  round => requestsOf(round).filter(({ hasFailed, waitMs }) => hasFailed || waitMs >= STUCK_MS).length,
)

export const longerWaits = grows(
  'clients wait longer',
  round => mean(requestsOf(round).flatMap(({ hasFailed, waitMs }) => (hasFailed ? [] : waitMs))),
  1_000,
)

export const stall: Effect = {
  text: 'at most half as many requests are served',
  shows: (round, calm) => servedCount(round) <= servedCount(calm) / 2,
}

// Faults that a protocol tolerates

const isSafe = ({ facts }: PlayedRound): boolean => ofKind(facts, 'violated').length === 0

/** Returns each delivery after the press, with the fact of its sending. */
function deliveriesOf({ earlierFacts, facts }: PlayedRound) {
  const sendings = new Map(ofKind([...earlierFacts, ...facts], 'sent').map(fact => [fact.message, fact]))
  return ofKind(facts, 'delivered').flatMap(delivered => {
    const sent = sendings.get(delivered.message)
    return sent === undefined ? [] : { sent, delivered }
  })
}

export const messagesLost = grows('messages are lost', ({ facts }) => ofKind(facts, 'lost').length)

export const messagesRepeated = grows(
  'messages arrive twice',
  ({ facts }) => ofKind(facts, 'delivered').filter(({ copy }) => copy > 0).length,
)

export const messagesLate = grows(
  'messages are handled late',
  round =>
    deliveriesOf(round).filter(
      ({ sent, delivered }) => delivered.atMs - sent.atMs - (sent.arrivals[delivered.copy] ?? 0) >= NOTICEABLE_MS / 2,
    ).length,
)

export const messagesOvertaken = grows(
  'messages overtake each other',
  round => {
    const latest = new Map<string, number>()
    return deliveriesOf(round).filter(({ sent: { node, to, n } }) => {
      latest.set(node + to, Math.max(n, latest.get(node + to) ?? 0))
      return latest.get(node + to) !== n
    }).length
  },
  10,
)

function clocksOf({ settings, facts }: PlayedRound): ClockTracker {
  const clocks = trackClocks(nodeIds(settings.nodes), settings.clockOffsetsMs)
  for (const fact of facts) clocks.add(fact)
  return clocks
}

/** By how much the receiver's clock is behind the sender's timestamp, at worst. */
export const timeContradictsCausality = grows(
  'by the clocks, messages arrive before they were sent',
  round => {
    const clocks = clocksOf(round)
    const clockAt = ({ node, atMs }: { node: NodeId; atMs: SimMs }): number => atMs + clocks.offsetMs(node, atMs)
    return Math.max(0, ...deliveriesOf(round).map(({ sent, delivered }) => clockAt(sent) - clockAt(delivered)))
  },
  NOTICEABLE_MS,
)

/** The fault strikes, and yet nothing is violated and at least half as many requests are served. */
export const masked = (strike: Effect): Effect =>
  both(strike, {
    text: 'service goes on',
    shows: (round, calm) => isSafe(round) && servedCount(round) >= servedCount(calm) / 2,
  })

/** A masked fault, after which no node takes this action either. */
export const maskedWithout = (strike: Effect, action: string): Effect =>
  both(masked(strike), { text: `no ${action}`, shows: ({ facts }) => actionsOf(facts, action).length === 0 })

const failureCount: Measure = round => requestsOf(round).filter(({ hasFailed }) => hasFailed).length

export const recovery = both(grows('requests fail', failureCount), {
  text: 'service resumes with nothing violated',
  shows: round => isSafe(round) && servedCount(round) > 0,
})

// Failure detection

/** Returns who suspected whom, as `A>B`, once for each time. */
const suspicionsOf = ({ facts }: PlayedRound): string[] =>
  actionsOf(facts, 'suspect').map(({ node, action }) => `${node}>${String(fieldOf(action, 'peer'))}`)

export const suspicion = grows('a node is suspected', actionCount('suspect'))

export const retractedSuspicion = both(suspicion, grows('trusted again', actionCount('trust')))

export const suspicionAcrossBridge = both(suspicion, {
  text: 'the bridge neither suspects nor is suspected',
  shows: (round, _calm, { bridge }) => suspicionsOf(round).every(pair => !pair.includes(String(bridge))),
})

// Replication

/** An update, and a test of whether a message carries it. */
type Update = { node: NodeId; atMs: SimMs; isIn(delivery: FactOf<'delivered'>): boolean }

/** Updates take longer to reach the other nodes. One that has not arrived counts until the end. */
const spreadsSlowly = (updatesOf: (facts: readonly Fact[]) => Update[]): Effect =>
  grows(
    'updates take longer to reach the other nodes',
    ({ facts, settings, endMs }) => {
      const deliveries = ofKind(facts, 'delivered')
      const lagMs = (update: Update, to: NodeId): SimMs =>
        (deliveries.find(fact => fact.node === to && update.isIn(fact))?.atMs ?? endMs) - update.atMs
      const ids = nodeIds(settings.nodes)
      return mean(updatesOf(facts).flatMap(update => ids.flatMap(to => (to === update.node ? [] : lagMs(update, to)))))
    },
    1_000,
  )

const entryOf = (fact: FactOf<'delivered'>) => {
  const { body } = fact as FactOf<'delivered', LogicalClocksTypes>
  return body.kind === 'operation' ? body.entry : undefined
}

export const operationsLate = spreadsSlowly(facts =>
  actionsOf(facts, 'create-operation').map(({ node, atMs, action }) => ({
    node,
    atMs,
    isIn: delivery => entryOf(delivery)?.id === fieldOf(action, 'id'),
  })),
)

export const operationsEarly = grows(
  'more operations arrive before their causes',
  ({ earlierFacts, facts, settings }) => {
    const ids = nodeIds(settings.nodes)
    const arrived = new Set<string>()
    const isEarly = (fact: FactOf<'delivered'>): boolean => {
      const entry = entryOf(fact)
      if (entry === undefined || arrived.has(`${entry.id}@${fact.node}`)) return false
      arrived.add(`${entry.id}@${fact.node}`)
      return entry.dependencies.some(
        (count, seat) => count > 0 && ids[seat] !== fact.node && !arrived.has(`${ids[seat]}${count}@${fact.node}`),
      )
    }
    ofKind(earlierFacts, 'delivered').forEach(isEarly)
    return ofKind(facts, 'delivered').filter(isEarly).length
  },
  5,
)

export const addsLate = spreadsSlowly(facts =>
  ofKind<'replied', CrdtTypes>(facts, 'replied').flatMap(({ node, atMs, reply }) => {
    if (reply.kind !== 'added') return []
    const isIn = (delivery: FactOf<'delivered'>): boolean => {
      const { item, state } = (delivery as FactOf<'delivered', CrdtTypes>).body
      return item === reply.item && (state.seen[reply.tag.origin] ?? 0) >= reply.tag.count
    }
    return { node, atMs, isIn }
  }),
)

export const staleAnswers = grows(
  'a larger share of balances is marked as stale',
  round => actionCount('reply-marked')(round) / Math.max(1, actionCount('reply-marked', 'reply-consistent')(round)),
  0.3,
)

export const shardMovesStall = grows('moving shards are sent again more often', actionCount('resend-move'), 3)

export const shardMapsLate = spreadsSlowly(facts =>
  actionsOf(facts, 'install-shard').map(({ node, atMs, action }) => {
    const isIn = (delivery: FactOf<'delivered'>): boolean => {
      const { body } = delivery as FactOf<'delivered', ShardingTypes>
      const epoch = body.kind === 'shard-map' ? body.map.epochs[Number(fieldOf(action, 'shardId'))] : undefined
      return (epoch ?? 0) >= Number(fieldOf(action, 'epoch'))
    }
    return { node, atMs, isIn }
  }),
)

// Consensus

export const election = grows('an election begins', actionCount('start-election'))

export const newLeader = grows('another leader is elected', actionCount('become-leader'))

export const leaderStays = both(election, {
  text: 'the leader stays',
  shows: ({ facts }) => actionsOf(facts, 'become-leader', 'step-down').length === 0,
})

export const entriesRejected = grows('followers reject AppendEntries', actionCount('reject'))

export const ballotRetried = grows('a proposer needs another ballot', actionCount('retry'))

export const votesMissing = grows('generals decide without some votes', ({ facts }) =>
  sum(ofKind(facts, 'replied').map(({ reply }) => toNodeList(fieldOf(reply, 'missed')).length)),
)

// Leases

export const lockTakenAway = grows('the lock passes on without a release', ({ earlierFacts, facts }) => {
  const changes = actionsOf([...earlierFacts, ...facts], 'grant', 'grant-next', 'free-lock')
  const isGrant = (fact?: FactOf<'acted'>): boolean => fact !== undefined && fact.action.kind !== 'free-lock'
  return changes.filter((fact, index) => isGrant(fact) && isGrant(changes[index - 1])).length
})

export const lockStalls = either(lockTakenAway, {
  text: 'fewer writes are stored',
  shows: (round, calm) => actionCount('accept-write')(round) < actionCount('accept-write')(calm),
})

// Timeouts

export const moreRetries = grows('shops retry more often', actionCount('retry'), 3)

export const retriesRecognised = both(grows('the bank recognises more retries', actionCount('ack-duplicate'), 3), {
  text: 'charges nobody twice',
  shows: isSafe,
})

export const moreHedges = grows('more requests are hedged', actionCount('hedge'), 3)

export const partialPages = grows('pages are partial', actionCount('reply-partial'))

// TrueTime

/** Returns the uncertainty that each late write waited out. It grows only once a poll has failed. */
const uncertaintiesMs = ({ facts, endMs }: PlayedRound): number[] =>
  ofKind<'replied', TrueTimeTypes>(facts, 'replied').flatMap(({ reply, tookMs, atMs }) =>
    reply.kind === 'committed' && atMs >= endMs - 40_000
      ? tookMs + 1_000 * (reply.latestOnArrival - (reply.version.earliestAtCommit ?? 0))
      : [],
  )

export const uncertaintyGrows = either(
  {
    text: 'clocks become a second more uncertain',
    shows: (round, calm) => mean(uncertaintiesMs(round)) >= mean(uncertaintiesMs(calm)) + 1_000,
  },
  grows('the worst by a quarter', round => Math.max(0, ...uncertaintiesMs(round))),
)

export const clockDrifts = grows(
  'a clock drifts by a second',
  round => {
    const clocks = clocksOf(round)
    return Math.max(...nodeIds(round.settings.nodes).map(node => Math.abs(clocks.faultOffsetMs(node, round.endMs))))
  },
  1_000,
)

export const orderViolated: Effect = { text: 'timestamps contradict real time', shows: round => !isSafe(round) }
