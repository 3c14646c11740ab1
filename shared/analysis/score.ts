// Computes a cluster's score from its facts, one fact at a time: safety, availability and latency. The state is plain
// JSON and the cost per fact is bounded by the numbers of nodes and links, so the same code runs live, in replays and
// in reports.

import { recordDuration, createHistogram, percentileMs } from '../missions/kit/histogram.ts'
import type { Histogram } from '../missions/kit/histogram.ts'
import { blocksLink, linkEffectOf } from '../faults/effects.ts'
import type { Fact, FactOf, Severity } from '../sim/model/facts.ts'
import type { RequestDependency, Mission } from '../sim/model/mission.ts'
import type { NodeId, RequestId, SimMs } from '../sim/model/types.ts'

/**
 * Points deducted from a safety score of 100 for each violation. An invariant reports one violation per witness, the
 * set of facts that proves it.
 */
export const SAFETY_COST: { readonly [S in Severity]: number } = { severe: 12, liveness: 6, minor: 3 }
/**
 * An unserved request counts against the cluster only if the contacted node could reach the nodes that it needed,
 * usually a majority, continuously for this share of the request's time. No cluster can serve a client whose node is
 * partitioned away (Gilbert and Lynch, 2002). A served request always counts.
 */
const REACHABLE_SHARE = 0.5
/** With fewer replies, the 99th percentile is the slowest reply and is labelled as such. */
export const P99_SAMPLES_MIN = 100

interface PendingRequest {
  request: RequestId
  node: NodeId
  startedMs: SimMs
  deadlineMs: SimMs
  needs: RequestDependency
  /** Since when the contacted node has been able to serve the request. Null while it is not. */
  servableSinceMs: SimMs | null
  /** The longest such period that has ended. */
  longestServableMs: number
}

export interface ScoreState {
  nodes: readonly NodeId[]
  /** Nodes that are crashed or paused. */
  down: { [node: NodeId]: true }
  /** The directed links that each active fault blocks, as `A>B`. */
  blockedLinks: { [fault: string]: readonly string[] }
  /** By client. Each client has at most one outstanding request. */
  waiting: { [client: string]: PendingRequest }
  served: number
  missed: number
  excused: number
  /** Histogram of reply latencies. */
  latencies: Histogram
  violations: { [S in Severity]: number }
}

export interface Score {
  /** From 100 (no violations) down to 0. Null until a safety invariant is exercised (see `watchCoverage`). */
  safety: number | null
  /** The percentage of counted requests that were served on time. Null if there are none. */
  onTimePercent: number | null
  /** The 99th percentile of reply latency, by nearest rank. Null if there are no replies. */
  p99Ms: number | null
  served: number
  missed: number
  /** Unserved requests that do not count, because the contacted node was partitioned, crashed or paused. */
  excused: number
  violations: number
}

export function createScoreState(nodes: readonly NodeId[]): ScoreState {
  return {
    nodes,
    down: {},
    blockedLinks: {},
    waiting: {},
    served: 0,
    missed: 0,
    excused: 0,
    latencies: createHistogram(),
    violations: { severe: 0, minor: 0, liveness: 0 },
  }
}

/** Returns true if the mission counts the reply as a success. */
export const isServed = ({ workload: { outcome } }: Pick<Mission, 'workload'>, { reply }: FactOf<'replied'>): boolean =>
  outcome === undefined || outcome(reply) === 'served'

/** Updates `state` with the next fact. */
export function foldScore(state: ScoreState, fact: Fact, mission: Pick<Mission, 'workload'>): void {
  switch (fact.kind) {
    case 'asked':
      trackRequest(state, fact, fact.to, mission)
      return
    // A redirected request is still attributed to the node that was contacted first.
    case 'requested':
      if (fact.hop === 0) trackRequest(state, fact, fact.node, mission)
      return
    case 'replied': {
      if (!isServed(mission, fact)) {
        const pending = state.waiting[fact.client]
        delete state.waiting[fact.client]
        // A refusal ends the request's time early.
        if (pending !== undefined) countUnserved(state, pending, fact.atMs, fact.atMs)
        return
      }
      state.served++
      recordDuration(state.latencies, fact.tookMs)
      delete state.waiting[fact.client]
      return
    }
    case 'unreachable':
    case 'expired': {
      const pending = state.waiting[fact.client]
      delete state.waiting[fact.client]
      if (pending?.request === fact.request) countUnserved(state, pending, fact.atMs)
      // No node registered the request. The target was crashed or paused, or its queue was full, which is the cluster's
      // own fault.
      else if (fact.kind === 'unreachable' && canServe(state, fact.to, 'majority')) state.missed++
      else state.excused++
      return
    }
    case 'crashed':
    case 'paused':
      state.down[fact.node] = true
      updateServability(state, fact.atMs)
      return
    case 'restarted':
    case 'resumed':
      delete state.down[fact.node]
      updateServability(state, fact.atMs)
      return
    case 'fault-started':
    case 'fault-toggled': {
      const blockedLinks = blockedLinksOf(fact, state.nodes)
      if (blockedLinks.length > 0) state.blockedLinks[fact.fault] = blockedLinks
      else if (state.blockedLinks[fact.fault] !== undefined) delete state.blockedLinks[fact.fault]
      else return
      updateServability(state, fact.atMs)
      return
    }
    case 'fault-ended': {
      if (state.blockedLinks[fact.fault] !== undefined) {
        delete state.blockedLinks[fact.fault]
        updateServability(state, fact.atMs)
      }
      return
    }
    case 'violated':
      state.violations[fact.severity]++
      return
    default:
  }
}

/** Starts tracking a request when the client sends it, even if the node receives it later. */
function trackRequest(
  state: ScoreState,
  { request, client, operation, atMs, deadlineAtMs }: FactOf<'asked' | 'requested'>,
  node: NodeId,
  mission: Pick<Mission, 'workload'>,
): void {
  const before = state.waiting[client]
  if (before?.request === request) return
  // The client gave up after a redirect loop. Its next request is the only sign of that.
  if (before !== undefined) countUnserved(state, before, atMs)
  const needs = mission.workload.dependencies?.(operation) ?? 'majority'
  state.waiting[client] = {
    request,
    node,
    startedMs: atMs,
    deadlineMs: deadlineAtMs,
    needs,
    servableSinceMs: canServe(state, node, needs) ? atMs : null,
    longestServableMs: 0,
  }
}

/** Returns the directed links that a fault blocks, including those that drop or hold every message. */
function blockedLinksOf(fact: FactOf<'fault-started'> | FactOf<'fault-toggled'>, ids: readonly NodeId[]): string[] {
  const phase = fact.kind === 'fault-toggled' ? fact.phase : 0
  return fact.links
    .filter(([from, to]) => blocksLink(linkEffectOf(fact, from, to, { ids, phase })))
    .map(([from, to]) => `${from}>${to}`)
}

/** Returns true if a node is running and has two-way links to the nodes that a request needs. */
function canServe({ nodes, down, blockedLinks }: ScoreState, id: NodeId, needs: RequestDependency): boolean {
  const closed = new Set(Object.values(blockedLinks).flat())
  const reaches = (peer: NodeId): boolean =>
    peer === id || (down[peer] === undefined && !closed.has(`${id}>${peer}`) && !closed.has(`${peer}>${id}`))
  if (down[id] !== undefined) return false
  if (needs === 'itself') return true
  return needs === 'majority' ? nodes.filter(reaches).length > nodes.length / 2 : needs.nodes.every(reaches)
}

/** Re-evaluates each pending request after a change to nodes or links, and closes the servable periods that end now. */
function updateServability(state: ScoreState, nowMs: SimMs): void {
  for (const pending of Object.values(state.waiting)) {
    const servable = canServe(state, pending.node, pending.needs)
    if (servable && pending.servableSinceMs === null) pending.servableSinceMs = nowMs
    if (servable || pending.servableSinceMs === null) continue
    pending.longestServableMs = Math.max(pending.longestServableMs, nowMs - pending.servableSinceMs)
    pending.servableSinceMs = null
  }
}

/** Counts an unserved request as missed or excused. `untilMs` is when its time ran out. */
function countUnserved(state: ScoreState, pending: PendingRequest, nowMs: SimMs, untilMs = pending.deadlineMs): void {
  const since = pending.servableSinceMs
  const longestServableMs =
    since === null ? pending.longestServableMs : Math.max(pending.longestServableMs, nowMs - since)
  const allowedMs = untilMs - pending.startedMs
  if (allowedMs === 0 ? since !== null : longestServableMs >= REACHABLE_SHARE * allowedMs) state.missed++
  else state.excused++
}

/** Returns the share of counted requests that were served on time, or null if there are none. */
export const computeOnTimeShare = (served: number, missed: number): number | null =>
  served + missed === 0 ? null : served / (served + missed)
/** Converts a share to whole percent for display. The result is 100 only if no request was missed. */
export const toOnTimePercent = (share: number | null): number | null =>
  share === null ? null : Math.min(share === 1 ? 100 : 99, Math.round(100 * share))

/** Returns the score so far. `isExercised` says whether any safety invariant was exercised. */
export function scoreOf(state: ScoreState, isExercised: boolean): Score {
  const { served, missed, excused, violations } = state
  const cost = (Object.keys(SAFETY_COST) as Severity[]).reduce(
    (sum, severity) => sum + violations[severity] * SAFETY_COST[severity],
    0,
  )
  return {
    safety: isExercised ? Math.max(0, 100 - cost) : null,
    onTimePercent: toOnTimePercent(computeOnTimeShare(served, missed)),
    p99Ms: percentileMs(state.latencies, 99),
    served,
    missed,
    excused,
    violations: violations.severe + violations.minor + violations.liveness,
  }
}
