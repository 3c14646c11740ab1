import type { ClusterInfo } from '../../sim/model/invariant.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { LeaderTracker } from '../../sim/model/mission.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { summed } from '../summed.ts'
import { foldLease, leasedUntilMs, watchLeases } from './claims/lease-watch.ts'
import type { LeaseWatch } from './claims/lease-watch.ts'
import { foldRole } from './claims/roles.ts'
import type { Roles } from './claims/roles.ts'
import { bodyOf } from './claims/shown.ts'
import { recovery } from './recovery.ts'
import { english } from './words/en.ts'

interface Leaderless {
  leases: LeaseWatch
  cluster: ClusterInfo
  coveredMs: number
  sinceMs: SimMs
  untilMs: SimMs
}

/** Time under a lease up to `nowMs`. */
const covered = (own: Leaderless, nowMs: SimMs): number =>
  own.coveredMs + Math.max(0, Math.min(nowMs, own.untilMs) - own.sinceMs)

/** Every round begins without a leader: a share of less time than this, in ms, would blame the class for it. */
const JUDGED_FROM_MS = 60_000

/**
 * Share of the time in which no leader held a lease. Under the default plan well-playing bots come to about 45% of a
 * long round and 65% of three minutes; the objective leaves room for bad luck, not for endless split votes.
 */
const leaderless: Metric = {
  title: english.metrics.leaderless,
  unit: 'percent',
  init: (cluster): Leaderless => ({ leases: watchLeases(), cluster, coveredMs: 0, sinceMs: 0, untilMs: -1 }),
  fold(state, fact) {
    const own = state as Leaderless
    if (!foldLease(own.leases, fact, own.cluster)) return
    own.coveredMs = covered(own, fact.atMs)
    own.sinceMs = fact.atMs
    own.untilMs = leasedUntilMs(own.leases)
  },
  ...summed(
    (own: Leaderless, nowMs) => ({ withoutMs: nowMs - covered(own, nowMs), allMs: nowMs }),
    ({ withoutMs, allMs }) => (allMs < JUDGED_FROM_MS ? null : Math.round((100 * withoutMs) / allMs)),
  ),
  objective: { atMost: 80 },
}

/** Who leads, from the first heartbeat on; of several the one of the highest term first. */
export const leading: LeaderTracker = {
  leaderlessMetric: 'leaderless',
  init: (): Roles => ({}),
  fold(state, fact) {
    foldRole(state as Roles, fact)
  },
  expectedRecoveryMs: timings => timings['timeoutMostMs'] ?? 0,
  leaders: state =>
    Object.entries(state as Roles)
      .flatMap(([node, { leads }]) => (leads === null ? [] : [{ node, term: leads }]))
      .toSorted((a, b) => b.term - a.term || (a.node < b.node ? -1 : 1))
      .map(({ node }) => node),
}

interface Splits {
  stood: { [term: string]: NodeId[] }
  led: { [term: string]: true }
}

/** Terms in which two or more stood and nobody led. */
const splitVotes: Metric = {
  title: english.metrics['split-votes'],
  unit: 'count',
  init: (): Splits => ({ stood: {}, led: {} }),
  fold(state, fact) {
    if (fact.kind !== 'sent') return
    const own = state as Splits
    const body = bodyOf(fact)
    if (body.kind === 'beat') own.led[body.term] = true
    if (body.kind === 'ask-vote' && own.stood[body.term]?.includes(fact.node) !== true)
      (own.stood[body.term] ??= []).push(fact.node)
  },
  ...summed(
    ({ stood, led }: Splits) => ({
      terms: Object.keys(stood).filter(term => (stood[term] ?? []).length > 1 && led[term] === undefined).length,
    }),
    // A term that was open when a stretch began may have found its leader since.
    ({ terms }) => Math.max(0, terms),
  ),
  objective: null,
}

interface Believers {
  roles: Roles
  since: SimMs
  twoMs: number
  leads: NodeId[]
}

function change(state: Believers, atMs: SimMs, leads: NodeId[]): void {
  if (state.leads.length > 1) state.twoMs += atMs - state.since
  state.since = atMs
  state.leads = leads
}

/** Time in which two or more nodes believed that they led. */
const believers: Metric = {
  title: english.metrics['two-believe'],
  unit: 'ms',
  init: (): Believers => ({ roles: {}, since: 0, twoMs: 0, leads: [] }),
  fold(state, fact: Fact) {
    const own = state as Believers
    const role = foldRole(own.roles, fact)
    if (role === null) return
    const others = own.leads.filter(one => one !== role.node)
    change(own, fact.atMs, role.change === 'led' ? [...others, role.node] : others)
  },
  ...summed(
    (own: Believers, nowMs) => ({ twoMs: own.twoMs + (own.leads.length > 1 ? nowMs - own.since : 0) }),
    ({ twoMs }) => twoMs,
  ),
  objective: null,
}

export const metrics = {
  leaderless,
  recovery,
  'split-votes': splitVotes,
  'two-believe': believers,
} as const satisfies { [id: string]: Metric }
