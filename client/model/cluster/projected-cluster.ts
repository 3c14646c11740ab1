// What an instructor view tells a projector view about a cluster. This module alone decides that, and passes on no
// name, no student's decision, and no mark of a bot or an idle student.

import { firstUnsafeOrAny, isUnsafe } from '#shared/analysis/root-cause.ts'
import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { isAnsweredLate, isUntested } from '#shared/sim/model/incident.ts'
import type { Highlight } from '#shared/sim/model/incident.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import type { FaultCounts, Verdict } from '#shared/sim/model/results.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { ManualDrop, ObservedCluster } from './instructor-model.ts'
import { lastEventOf } from './last-event.ts'

/** What the page that projects a cluster says about it. */
export interface ClusterCaption {
  /** Only this class's projector view follows. Null lets any follow. */
  classCode: string | null
  /** Whether students play the cluster. A violation then names no node. */
  isClassRound: boolean
  /** Whether the stage draws fewer frames, as it does in a large class. */
  sparesProcessor?: boolean
  title?: string
  /** Added to the nodes' labels, such as "traitor". */
  notes?: { readonly [node: NodeId]: string }
}

/** What stays the same for as long as a cluster is projected. */
export interface ClusterSetup {
  missionId: string
  nodes: readonly NodeId[]
  clockOffsetsMs: readonly number[]
}

/** A violated invariant. For bots it has the violation itself. For a class it has the cause, but names no node. */
export interface ProjectedViolation {
  invariant: string
  /** The violation. It names nodes, so a class round leaves it out. */
  fact?: FactOf<'violated'>
  /** Whether its incident begins with a node's departure from the protocol. */
  isDeparture: boolean
  /** What the incident cites: the fact that started a fault, or a drop by hand. Null if nothing, or not yet tested. */
  fault: FactNo | ManualDrop | null
}

export interface SafetyStatus {
  verdict: Verdict
  heldCount: number
  untestedCount: number
  /** One for each violated invariant: safety before liveness, and then the newest. */
  violations: readonly ProjectedViolation[]
}

export interface ClusterState {
  caption: ClusterCaption
  nowMs: SimMs
  /** Simulated ms per wall-clock ms; 0 while paused. */
  speed: number
  badges: readonly NodeBadge[]
  safety: SafetyStatus
  /** The newest running fault, or else the one that ended last. */
  latestFault: { start: FactNo; counts: FaultCounts } | null
  /** The last message that was dropped by hand, unless a fault has started since. */
  latestDrop: ManualDrop | null
  /** What happened last, while time is stopped. */
  lastEvent: Fact | null
}

/** A cluster on the projector. An update appends to `facts`, and replaces this object and its `state`. */
export interface ProjectedCluster {
  setup: ClusterSetup
  facts: Fact[]
  state: ClusterState
}

/** These facts tell who plays a node, what they did, or in which role. A violation is told by `SafetyStatus`. */
const WITHHELD_KINDS: ReadonlySet<Fact['kind']> = new Set([
  'acted',
  'refused',
  'stored',
  'seat-changed',
  'secret-roles',
  'violated',
])

/** Returns the facts from number `from` on that a projector view may have. */
export const projectedFactsOf = (cluster: ObservedCluster, from: FactNo): Fact[] =>
  cluster.factsFrom(from).filter(({ kind }) => !WITHHELD_KINDS.has(kind))

/** Sums up a cluster's invariants. The verdict ignores risky answers and absent students, which point at people. */
export function safetyStatusOf(cluster: ObservedCluster, nowMs: SimMs, { isClassRound }: ClusterCaption): SafetyStatus {
  const { isLucky: _lucky, isUnattended: _unattended, isTooShort: _short, ...safety } = cluster.result.safety
  const states = cluster.invariantStatuses(nowMs).map(({ status }) => status.state)
  const violations = [...groupBy(cluster.observer.violations, ({ invariant }) => invariant).values()]
    .flatMap(all => firstUnsafeOrAny(all) ?? [])
    .toSorted((a, b) => Number(isUnsafe(b)) - Number(isUnsafe(a)) || b.n - a.n)
  return {
    verdict: verdictOf({ safety }),
    heldCount: states.filter(state => state === 'kept').length,
    untestedCount: states.filter(state => state === 'untried' || state === 'due').length,
    violations: violations.map(fact => projectViolation(cluster, fact, isClassRound)),
  }
}

function projectViolation(
  cluster: ObservedCluster,
  first: FactOf<'violated'>,
  isClassRound: boolean,
): ProjectedViolation {
  const { invariant } = first
  if (!isClassRound) return { invariant, fact: first, isDeparture: false, fault: null }
  const incident = cluster.incidents.find(({ invariants }) => invariants.includes(invariant))
  return {
    invariant,
    isDeparture: incident !== undefined && incident.mistake !== null && !isAnsweredLate(incident),
    fault: incident === undefined || isUntested(incident) ? null : citedFaultOf(cluster, incident),
  }
}

function citedFaultOf({ drops }: ObservedCluster, { fault }: Highlight): ProjectedViolation['fault'] {
  if (fault === null) return null
  if (fault.start !== null) return fault.start.n
  return drops.find(({ message }) => 'message' in fault && message.n === fault.message.n) ?? null
}

/** Returns the fault that the projector view reports on. A plan's adversary fills the round, and is left out. */
function latestFaultOf({ observer, faultEffects }: ObservedCluster): ClusterState['latestFault'] {
  const faults = observer.faults.filter(fault => !isPlannedAdversary(fault))
  const latest =
    faults.findLast(({ endedMs }) => endedMs === null) ??
    faults.toSorted((a, b) => (a.endedMs ?? 0) - (b.endedMs ?? 0)).at(-1)
  return latest === undefined ? null : { start: latest.fact, counts: faultEffects.countsOf(latest.fact) }
}

/** Returns what the footer reports. In a class round, the last event is one that the stage draws. */
export function newsOf(
  cluster: ObservedCluster,
  speed: number,
  { isClassRound }: ClusterCaption,
): Pick<ClusterState, 'latestFault' | 'latestDrop' | 'lastEvent'> {
  const drop = cluster.drops.at(-1)
  const isLatest = drop !== undefined && cluster.observer.faults.every(({ fact }) => fact < drop.fact)
  return {
    latestFault: latestFaultOf(cluster),
    latestDrop: isLatest ? drop : null,
    lastEvent: speed === 0 ? lastEventOf(cluster, isClassRound ? 'drawn' : 'all') : null,
  }
}
