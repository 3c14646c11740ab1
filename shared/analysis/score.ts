import { addTime, newSteps, percentileMs } from '../missions/percentiles.ts'
import type { Steps } from '../missions/percentiles.ts'
import { closes, linkEffectOf } from '../faults/effects.ts'
import type { Fact, FactOf, Severity } from '../sim/model/facts.ts'
import type { Need, Scenario } from '../sim/model/scenario.ts'
import type { NodeId, RequestId, SimMs } from '../sim/model/types.ts'
import type { EarnedSum, Score as PublicScore } from './public-figures.ts'

/**
 * The score of a cluster: safety, availability and latency, as one fold over its facts. Plain JSON state, and each fact
 * costs no more than the cluster's nodes and links, so that it runs live, in a replay and in a report alike.
 */

/** What a breach costs of the 100 points of safety. A claim reports each breach once for each witness. */
export const SAFETY_COST: { readonly [S in Severity]: number } = { severe: 12, liveness: 6, minor: 3 }
/**
 * A request that was not served counts against the cluster only if the node that the customer asked could reach whom it
 * needed, mostly a majority, without a break, for this share of the time the request had. No cluster can serve a
 * customer whose node is cut off (Gilbert and Lynch, 2002); a served request counts in any case.
 */
const REACHABLE_SHARE = 0.5
/** Of fewer answers the 99th percentile is the slowest, and is called that. */
export const P99_ANSWERS_LEAST = 100

interface Waiting {
  request: RequestId
  node: NodeId
  startedMs: SimMs
  deadlineMs: SimMs
  needs: Need
  /** Since when the node asked has been able to serve it; null while it is not. */
  ableSinceMs: SimMs | null
  /** Longest unbroken such time so far, of what has ended. */
  ableMs: number
}

export interface ScoreState {
  nodes: readonly NodeId[]
  /** Nodes that are crashed or paused. */
  down: { [node: NodeId]: true }
  /** Directions of links that each active fault cuts, as `A>B`. */
  cuts: { [fault: string]: readonly string[] }
  /** By customer: each waits for one answer at a time. */
  waiting: { [customer: string]: Waiting }
  served: number
  missed: number
  excused: number
  /** How long answers took. */
  took: Steps
  breaches: { [S in Severity]: number }
}

export interface Score {
  /** 100 without a breach, never below 0; null while nothing has tried it (`watchTrials`). */
  safety: number | null
  /** Percent of the requests that counted which were served in time; null before the first. */
  inTime: number | null
  /** 99th percentile by nearest rank of the time to an answer, in ms; null before the first. */
  p99Ms: number | null
  served: number
  missed: number
  /** Not served, and nobody could have: the node asked was cut off, crashed or paused. */
  excused: number
  breaches: number
}

export function newScore(nodes: readonly NodeId[]): ScoreState {
  return {
    nodes,
    down: {},
    cuts: {},
    waiting: {},
    served: 0,
    missed: 0,
    excused: 0,
    took: newSteps(),
    breaches: { severe: 0, minor: 0, liveness: 0 },
  }
}

/** Whether an answer gave its customer what it came for. `mission`: the one whose answer it is. */
export const serves = ({ outcome }: Pick<Scenario, 'outcome'>, { reply }: FactOf<'replied'>): boolean =>
  outcome === undefined || outcome(reply) === 'served'

/** Takes one fact; facts come in order. */
export function foldScore(state: ScoreState, fact: Fact, mission: Pick<Scenario, 'outcome' | 'needs'>): void {
  switch (fact.kind) {
    case 'asked':
      wait(state, fact, fact.to, mission)
      return
    // A request that was sent on still belongs to the node that was asked first.
    case 'requested':
      if (fact.hop === 0) wait(state, fact, fact.node, mission)
      return
    case 'replied': {
      if (!serves(mission, fact)) {
        const one = state.waiting[fact.customer]
        delete state.waiting[fact.customer]
        // Who turns a customer away has had no more time than until then.
        if (one !== undefined) giveUp(state, one, fact.atMs, fact.atMs)
        return
      }
      state.served++
      addTime(state.took, fact.tookMs)
      delete state.waiting[fact.customer]
      return
    }
    case 'unreached':
    case 'expired': {
      const one = state.waiting[fact.customer]
      delete state.waiting[fact.customer]
      if (one?.request === fact.request) giveUp(state, one, fact.atMs)
      // It never reached a node that could note it: a crashed or paused one, or one without room, which is the
      // cluster's own doing.
      else if (fact.kind === 'unreached' && isAble(state, fact.to, 'majority')) state.missed++
      else state.excused++
      return
    }
    case 'crashed':
    case 'paused':
      state.down[fact.node] = true
      reckon(state, fact.atMs)
      return
    case 'restarted':
    case 'resumed':
      delete state.down[fact.node]
      reckon(state, fact.atMs)
      return
    case 'fault-started':
    case 'fault-turned': {
      const cuts = cutsOf(fact, state.nodes)
      if (cuts.length > 0) state.cuts[fact.fault] = cuts
      else if (state.cuts[fact.fault] !== undefined) delete state.cuts[fact.fault]
      else return
      reckon(state, fact.atMs)
      return
    }
    case 'fault-ended': {
      if (state.cuts[fact.fault] !== undefined) {
        delete state.cuts[fact.fault]
        reckon(state, fact.atMs)
      }
      return
    }
    case 'breached':
      state.breaches[fact.severity]++
      return
    default:
  }
}

/** A customer's time begins when it asks, though the node may take its request up later. */
function wait(
  state: ScoreState,
  { request, customer, operation, atMs, deadlineAtMs }: FactOf<'asked' | 'requested'>,
  node: NodeId,
  mission: Pick<Scenario, 'needs'>,
): void {
  const before = state.waiting[customer]
  if (before?.request === request) return
  // Sent round in circles until it gave up: nothing says so but its next request.
  if (before !== undefined) giveUp(state, before, atMs)
  const needs = mission.needs?.(operation) ?? 'majority'
  state.waiting[customer] = {
    request,
    node,
    startedMs: atMs,
    deadlineMs: deadlineAtMs,
    needs,
    ableSinceMs: isAble(state, node, needs) ? atMs : null,
    ableMs: 0,
  }
}

/** The directions that a fault closes; a link that loses or holds everything is closed too. */
function cutsOf(fact: FactOf<'fault-started'> | FactOf<'fault-turned'>, ids: readonly NodeId[]): string[] {
  const phase = fact.kind === 'fault-turned' ? fact.phase : 0
  return fact.links
    .filter(([from, to]) => closes(linkEffectOf(fact, from, to, { ids, phase })))
    .map(([from, to]) => `${from}>${to}`)
}

/** Whether a node is up and running, and hears and is heard by whom a request needs. */
function isAble({ nodes, down, cuts }: ScoreState, id: NodeId, needs: Need): boolean {
  const closed = new Set(Object.values(cuts).flat())
  const reaches = (peer: NodeId): boolean =>
    peer === id || (down[peer] === undefined && !closed.has(`${id}>${peer}`) && !closed.has(`${peer}>${id}`))
  if (down[id] !== undefined) return false
  if (needs === 'itself') return true
  return needs === 'majority' ? nodes.filter(reaches).length > nodes.length / 2 : needs.nodes.every(reaches)
}

/** Who can be served now, after a change of nodes or links; notes the stretches that end here. */
function reckon(state: ScoreState, nowMs: SimMs): void {
  for (const one of Object.values(state.waiting)) {
    const able = isAble(state, one.node, one.needs)
    if (able && one.ableSinceMs === null) one.ableSinceMs = nowMs
    if (able || one.ableSinceMs === null) continue
    one.ableMs = Math.max(one.ableMs, nowMs - one.ableSinceMs)
    one.ableSinceMs = null
  }
}

/** A request ends without an answer. `untilMs`: when its time was over. */
function giveUp(state: ScoreState, one: Waiting, nowMs: SimMs, untilMs = one.deadlineMs): void {
  const since = one.ableSinceMs
  const ableMs = since === null ? one.ableMs : Math.max(one.ableMs, nowMs - since)
  const hadMs = untilMs - one.startedMs
  if (hadMs === 0 ? since !== null : ableMs >= REACHABLE_SHARE * hadMs) state.missed++
  else state.excused++
}

/** Of the requests that counted, the share that was served in time; null before the first. */
export const inTimeShare = (served: number, missed: number): number | null =>
  served + missed === 0 ? null : served / (served + missed)
/** The same as it is told everywhere: whole percent, and 100 only if none was missed. */
export const inTimePercent = (share: number | null): number | null =>
  share === null ? null : Math.min(share === 1 ? 100 : 99, Math.round(100 * share))

/** The score so far. `isTried`: whether anything could have made the cluster unsafe. */
export function scoreOf(state: ScoreState, isTried: boolean): Score {
  const { served, missed, excused, breaches } = state
  const cost = (Object.keys(SAFETY_COST) as Severity[]).reduce(
    (sum, severity) => sum + breaches[severity] * SAFETY_COST[severity],
    0,
  )
  return {
    safety: isTried ? Math.max(0, 100 - cost) : null,
    inTime: inTimePercent(inTimeShare(served, missed)),
    p99Ms: percentileMs(state.took, 99),
    served,
    missed,
    excused,
    breaches: breaches.severe + breaches.minor + breaches.liveness,
  }
}

/** What of the score so far all may see, when they may. */
export function publicScoreOf(
  state: ScoreState,
  { total, right, wrong, wrongCosts, degraded, forfeited }: EarnedSum & { total: number },
  isTried: boolean,
): PublicScore {
  const { safety, inTime, p99Ms, served } = scoreOf(state, isTried)
  return {
    earned: total,
    ...(total === right
      ? {}
      : { sum: { right, wrong, wrongCosts, forfeited, ...(degraded === undefined ? {} : { degraded }) } }),
    safety,
    inTime,
    p99Ms,
    few: served < P99_ANSWERS_LEAST,
  }
}
