import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { ClusterInfo } from '../../sim/model/invariant.ts'
import { INBOX_MAX } from '../../sim/model/limits.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { highestAckedByMajority } from '../kit/raft.ts'
import { RECENT_HEARTBEATS_MAX } from './protocol.ts'
import type { Election } from './state.ts'

/** What the facts say of one node's role. */
interface Role {
  /** The term it leads, which it shows by beating; null while it does not. */
  leads: number | null
  /** The highest term that it has spoken of or taken over since it woke up. */
  known: number
  /** Letters in its inbox whose terms are higher than that, oldest first: few, and mostly none. */
  messages: { letter: number; term: number }[]
}

/** Who leads, as far as facts can say: from the first heartbeat until an action, or a crash, lays the role down. */
export interface Roles {
  [node: NodeId]: Role
}

/** `led`: the node has begun to lead the term. `laid-down`: it leads no more. */
export type RoleChange = { change: 'led'; node: NodeId; term: number } | { change: 'laid-down'; node: NodeId } | null

const learn = (role: Role, term: number): void => {
  if (term <= role.known) return
  role.known = term
  if (role.messages.length > 0) role.messages = role.messages.filter(one => one.term > term)
}

const layDown = (role: Role, node: NodeId): RoleChange => {
  if (role.leads === null) return null
  role.leads = null
  return { change: 'laid-down', node }
}

const roleOf = (roles: Roles, node: NodeId): Role => (roles[node] ??= { leads: null, known: 0, messages: [] })

/**
 * One fold for each kind of fact, in constant time: a function that meets one kind only reads it several times faster
 * than one that meets all. A letter lays a role down only if its term is higher: old cards can be answered too.
 */
export const roleFolds = {
  sent(roles: Roles, fact: FactOf<'sent', Election>): RoleChange {
    const { body } = fact
    const role = roleOf(roles, fact.node)
    learn(role, body.term)
    // A beat that waited for the disk may leave after the role was laid down: it is of a term below the known one.
    if (body.kind !== 'beat' || body.term < role.known || (role.leads !== null && role.leads >= body.term)) return null
    role.leads = body.term
    return { change: 'led', node: fact.node, term: body.term }
  },
  /** Hearing of a higher term changes no role by itself. */
  delivered(roles: Roles, fact: FactOf<'delivered', Election>): null {
    const { term } = fact.body
    const role = roleOf(roles, fact.node)
    const { messages } = role
    // What fell out of the inbox lays nothing down any more.
    if (messages.length > 0 && messages[0]?.letter === fact.letter - INBOX_MAX) messages.shift()
    if (term > role.known) messages.push({ letter: fact.letter, term })
    return null
  },
  acted(roles: Roles, fact: FactOf<'acted', Election>): RoleChange {
    const { action } = fact
    if (
      action.kind !== 'step-down' &&
      action.kind !== 'stand' &&
      action.kind !== 'adopt-term' &&
      action.kind !== 'grant'
    )
      return null
    const role = roles[fact.node]
    if (role === undefined) return null
    if (action.kind === 'step-down' || action.kind === 'stand') return layDown(role, fact.node)
    const term = role.messages.find(one => one.letter === action.letter)?.term
    if (term === undefined) return null
    learn(role, term)
    return layDown(role, fact.node)
  },
  crashed(roles: Roles, fact: FactOf<'crashed', Election>): RoleChange {
    const role = roles[fact.node]
    if (role === undefined) return null
    role.known = 0
    role.messages = []
    return layDown(role, fact.node)
  },
}

/** Folds a fact of any kind. */
export function foldRole(roles: Roles, fact: Fact<Election>): RoleChange {
  switch (fact.kind) {
    case 'sent':
      return roleFolds.sent(roles, fact)
    case 'delivered':
      return roleFolds.delivered(roles, fact)
    case 'acted':
      return roleFolds.acted(roles, fact)
    case 'crashed':
      return roleFolds.crashed(roles, fact)
    default:
      return null
  }
}

interface Leading {
  term: number
  /** Number of its latest beat; -1 before the first. */
  latest: number
  /** When each of the latest beats was sent, oldest first. */
  beats: { beat: number; atMs: SimMs }[]
  /** The latest beat that each peer has acknowledged, by when it was sent. */
  acks: { [peer: NodeId]: SimMs }
  /** When its lease ends; -1 before the first. */
  untilMs: SimMs
}

/** Until when each leader holds a lease, seen from above: from heartbeats sent and acknowledgements delivered. */
export interface LeaseWatch {
  roles: Roles
  leading: { [node: NodeId]: Leading | null }
}

export const watchLeases = (): LeaseWatch => ({ roles: {}, leading: {} })

/** The latest end of a lease that a leader still holds; -1 for none. */
export function leasedUntilMs(watch: LeaseWatch): SimMs {
  let best = -1
  for (const node in watch.leading) best = Math.max(best, watch.leading[node]?.untilMs ?? -1)
  return best
}

/** Takes note of a node that begins or ceases to lead; returns true when a lease ended by it. */
function foldChange(watch: LeaseWatch, role: RoleChange, atMs: SimMs): boolean {
  if (role === null) return false
  const held = (watch.leading[role.node]?.untilMs ?? -1) > atMs
  watch.leading[role.node] =
    role.change === 'led' ? { term: role.term, latest: -1, beats: [], acks: {}, untilMs: -1 } : null
  return role.change === 'laid-down' && held
}

/**
 * One fold for each kind of fact; each returns true when leases changed by it. Constant time for a cluster of fixed
 * size.
 */
export const leaseFolds = {
  sent(watch: LeaseWatch, fact: FactOf<'sent', Election>): boolean {
    foldChange(watch, roleFolds.sent(watch.roles, fact), fact.atMs)
    const { body } = fact
    if (body.kind !== 'beat') return false
    const own = watch.leading[fact.node] ?? null
    if (own === null || own.term !== body.term || own.latest === body.beat) return false
    own.latest = body.beat
    own.beats.push({ beat: body.beat, atMs: fact.atMs })
    if (own.beats.length > RECENT_HEARTBEATS_MAX) own.beats.shift()
    return false
  },
  delivered(watch: LeaseWatch, fact: FactOf<'delivered', Election>, cluster: ClusterInfo<Election>): boolean {
    roleFolds.delivered(watch.roles, fact)
    const { body } = fact
    if (body.kind !== 'beat-ack') return false
    const own = watch.leading[fact.node] ?? null
    if (own === null || own.term !== body.term || body.of !== undefined) return false
    const sentMs = own.beats.find(one => one.beat === body.beat)?.atMs
    if (sentMs === undefined) return false
    own.acks[fact.from] = Math.max(own.acks[fact.from] ?? sentMs, sentMs)
    const sinceMs = highestAckedByMajority(own.acks, cluster.majority)
    if (sinceMs === null) return false
    const untilMs = sinceMs + cluster.timings.leaseMs
    if (untilMs <= fact.atMs || untilMs <= own.untilMs) return false
    own.untilMs = untilMs
    return true
  },
  acted: (watch: LeaseWatch, fact: FactOf<'acted', Election>): boolean =>
    foldChange(watch, roleFolds.acted(watch.roles, fact), fact.atMs),
  crashed: (watch: LeaseWatch, fact: FactOf<'crashed', Election>): boolean =>
    foldChange(watch, roleFolds.crashed(watch.roles, fact), fact.atMs),
}

/** Folds a fact of any kind; returns true when leases changed by it. */
export function foldLease(watch: LeaseWatch, fact: Fact<Election>, cluster: ClusterInfo<Election>): boolean {
  switch (fact.kind) {
    case 'sent':
      return leaseFolds.sent(watch, fact)
    case 'delivered':
      return leaseFolds.delivered(watch, fact, cluster)
    case 'acted':
      return leaseFolds.acted(watch, fact)
    case 'crashed':
      return leaseFolds.crashed(watch, fact)
    default:
      return false
  }
}

/** How long a cluster that is whole again needs until somebody leads under a lease. Plain JSON. */
export interface RecoveryWatch {
  leases: LeaseWatch
  /** Faults that act. */
  active: string[]
  /** Arrival of the last message sent so far, and the fact that says so; null before the first. */
  lastArrivalMs: SimMs
  lastArrival: FactNo | null
  /** When nothing is broken any more and all that was sent before has arrived; null while a fault acts. */
  calmMs: SimMs | null
  /** The facts from which the calm follows: the heal, and what arrived last; none at the start of the round. */
  calmed: FactNo[]
  /** The first time from then on at which a leader held a lease; null while none has. */
  backMs: SimMs | null
}

export const watchRecovery = (): RecoveryWatch => ({
  leases: watchLeases(),
  active: [],
  lastArrivalMs: 0,
  lastArrival: null,
  calmMs: 0,
  calmed: [],
  backMs: null,
})

/** Whether the calm lasts and nobody is back yet. */
function waits(watch: RecoveryWatch, atMs: SimMs): boolean {
  if (watch.calmMs === null || watch.backMs !== null || atMs < watch.calmMs) return false
  // A lease from before counts if it was still held when the calm began.
  if (leasedUntilMs(watch.leases) <= watch.calmMs) return true
  watch.backMs = watch.calmMs
  return false
}

function noteArrival(watch: RecoveryWatch, fact: FactNo, atMs: SimMs): void {
  if (atMs <= watch.lastArrivalMs) return
  watch.lastArrivalMs = atMs
  watch.lastArrival = fact
}

function noteLease(watch: RecoveryWatch, waited: boolean, changed: boolean, atMs: SimMs): void {
  if (waited && changed && leasedUntilMs(watch.leases) > atMs) watch.backMs = atMs
}

/** One fold for each kind of fact, in constant time. */
export const recoveryFolds = {
  sent(watch: RecoveryWatch, fact: FactOf<'sent', Election>): void {
    const waited = waits(watch, fact.atMs)
    noteLease(watch, waited, leaseFolds.sent(watch.leases, fact), fact.atMs)
    for (const ms of fact.arrivals) noteArrival(watch, fact.n, fact.atMs + ms)
  },
  delivered(
    watch: RecoveryWatch,
    fact: FactOf<'delivered', Election>,
    _judge: unknown,
    cluster: ClusterInfo<Election>,
  ): void {
    const waited = waits(watch, fact.atMs)
    noteLease(watch, waited, leaseFolds.delivered(watch.leases, fact, cluster), fact.atMs)
  },
  acted(watch: RecoveryWatch, fact: FactOf<'acted', Election>): void {
    const waited = waits(watch, fact.atMs)
    noteLease(watch, waited, leaseFolds.acted(watch.leases, fact), fact.atMs)
  },
  crashed(watch: RecoveryWatch, fact: FactOf<'crashed', Election>): void {
    const waited = waits(watch, fact.atMs)
    noteLease(watch, waited, leaseFolds.crashed(watch.leases, fact), fact.atMs)
  },
  /**
   * What a fault or a hand kept back is under way only now: the calm begins when it has arrived. Returns true when
   * it begins later by it.
   */
  released(watch: RecoveryWatch, fact: FactOf<'released' | 'caught', Election>): boolean {
    noteArrival(watch, fact.n, fact.atMs + fact.inMs)
    if (watch.calmMs === null || watch.backMs !== null || watch.lastArrivalMs <= watch.calmMs) return false
    watch.calmMs = watch.lastArrivalMs
    // What is released late puts the calm off by itself, whenever the heal was.
    watch.calmed = watch.lastArrival === null || watch.lastArrival === fact.n ? [fact.n] : [watch.lastArrival, fact.n]
    return true
  },
  'fault-started'(watch: RecoveryWatch, fact: FactOf<'fault-started', Election>): void {
    watch.active.push(fact.fault)
    watch.calmMs = null
    watch.backMs = null
  },
  /** Returns true when a calm began by it. */
  'fault-ended'(watch: RecoveryWatch, fact: FactOf<'fault-ended', Election>): boolean {
    watch.active = watch.active.filter(one => one !== fact.fault)
    if (watch.active.length > 0) return false
    watch.calmMs = Math.max(fact.atMs, watch.lastArrivalMs)
    watch.calmed =
      watch.lastArrival !== null && watch.lastArrivalMs > fact.atMs ? [watch.lastArrival, fact.n] : [fact.n]
    watch.backMs = null
    return true
  },
}

/** Folds a fact of any kind. */
export function foldRecovery(watch: RecoveryWatch, fact: Fact<Election>, cluster: ClusterInfo<Election>): void {
  switch (fact.kind) {
    case 'sent':
      recoveryFolds.sent(watch, fact)
      return
    case 'delivered':
      recoveryFolds.delivered(watch, fact, null, cluster)
      return
    case 'acted':
      recoveryFolds.acted(watch, fact)
      return
    case 'crashed':
      recoveryFolds.crashed(watch, fact)
      return
    case 'released':
    case 'caught':
      recoveryFolds.released(watch, fact)
      return
    case 'fault-started':
      recoveryFolds['fault-started'](watch, fact)
      return
    case 'fault-ended':
      recoveryFolds['fault-ended'](watch, fact)
      return
    default:
      waits(watch, fact.atMs)
  }
}

/** How long it took from the calm on, in ms; null while nobody is back, or something is broken. */
export function recoveredInMs(watch: RecoveryWatch): SimMs | null {
  return watch.backMs === null || watch.calmMs === null ? null : watch.backMs - watch.calmMs
}
