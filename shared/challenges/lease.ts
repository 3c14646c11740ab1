// Choose the length of a lease. One that ends before its holder can write wastes the work, and a paused holder blocks
// the other workers until it ends (Gray and Cheriton, 1989). The best one outlasts the short pauses and gives up on the
// long ones, which fencing tokens make safe.

import { texts as common } from '#text/common'
import { texts } from '#text/challenges/lease'
import { stages } from '../missions/lease/stages.ts'
import type { LeaseTypes } from '../missions/lease/state.ts'
import { fail } from '../sim/model/assert.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { ChallengeDefinition, Sample } from './challenge.ts'
import { percentOf, roundMs } from './statistics.ts'

const HELD_MS_MAX = 45_000
const WORK_MS = stages.challenge?.timings?.['workMs'] ?? fail('the stage does not set the length of a job')

/** What happened under one lease. */
interface TracedLease {
  /** When the holder sent the request that was granted, which is when its lease begins. */
  startedAtMs: SimMs
  grantedAtMs: SimMs
  /** When the holder could write, or could have with a longer lease. Null until it begins its work. */
  readyAtMs: SimMs | null
  isStored: boolean
  /** When the lock service received the release, or granted the lock again. Null if the run ended first. */
  freedAtMs: SimMs | null
  /** Whether the holder has released it. Its write may be stored until then. */
  isOver: boolean
}

/** Follows every lease, in the order of the tokens. */
function traceLeases(facts: readonly Fact<LeaseTypes>[]): TracedLease[] {
  const byToken = new Map<number, TracedLease>()
  const byHolder = new Map<NodeId, TracedLease>()
  // A grant names its request by a reading of the worker's clock.
  const requestTimesMs = new Map<string, SimMs>()
  for (const fact of facts) {
    const { kind, node, atMs } = fact
    const held = node === null ? undefined : byHolder.get(node)
    if (held && kind === 'acted' && fact.action.kind === 'begin-batch') held.readyAtMs ??= atMs + WORK_MS
    if (held && kind === 'resumed') held.readyAtMs = Math.max(held.readyAtMs ?? 0, atMs)
    if (kind === 'sent' && fact.body.kind === 'acquire') requestTimesMs.set(`${node} ${fact.body.sentAtMs}`, atMs)
    if ((kind !== 'sent' && kind !== 'delivered') || !('token' in fact.body)) continue
    const { body } = fact
    const lease = byToken.get(body.token)
    if (lease && body.kind === 'write-ack') lease.isStored = true
    if (lease && body.kind === 'release') lease.isOver = true
    if (lease && body.kind === 'release' && kind === 'delivered') lease.freedAtMs ??= atMs
    if (lease || kind !== 'sent' || body.kind !== 'granted') continue
    const previous = byToken.get(body.token - 1)
    if (previous) previous.freedAtMs ??= atMs
    const granted: TracedLease = {
      startedAtMs: requestTimesMs.get(`${fact.to} ${body.sentAtMs}`) ?? fail('the grant has no request'),
      grantedAtMs: atMs,
      readyAtMs: null,
      isStored: false,
      freedAtMs: null,
      isOver: false,
    }
    byToken.set(body.token, granted)
    byHolder.set(fact.to, granted)
  }
  return [...byToken.values()]
}

/** Returns how long a lease had to be for its work. Nothing if it had none, or the run ended before its outcome. */
const neededLength = ({ startedAtMs, readyAtMs, isStored, isOver }: TracedLease): Sample[] =>
  readyAtMs !== null && isOver ? [{ value: readyAtMs - startedAtMs, isMarked: !isStored }] : []

export const challenge: ChallengeDefinition<LeaseTypes, 'leaseMs'> = {
  version: 1,
  text: texts,
  seed: 7_401,
  durationMs: 1_200_000,
  sliders: {
    leaseMs: {
      label: texts.length,
      unit: 'ms',
      min: 14_000,
      max: 80_000,
      step: 2_000,
      ticks: [0, 20_000, 40_000, 60_000, 80_000],
    },
  },
  start: { leaseMs: 70_000 },
  solution: { leaseMs: 38_000 },
  goal: [
    {
      title: texts.longestHold,
      unit: 'ms',
      objective: { atMost: HELD_MS_MAX },
      harder: { atMost: 40_000 },
      ticks: [15_000, 30_000, 45_000, 60_000],
    },
    { title: texts.lostShare, unit: 'percent', objective: { atMost: 10 }, ticks: [0, 10, 20, 30] },
  ],
  describeSetting: ({ leaseMs }) => common.seconds.whole({ ms: leaseMs }),
  actions: setting => [{ kind: 'set-lease', ...setting }],
  measure(facts, { setting, endMs }) {
    const leases = traceLeases(facts)
    const jobs = leases.flatMap(neededLength)
    const count = jobs.filter(({ isMarked }) => isMarked).length
    const holdsMs = leases.map(({ grantedAtMs, freedAtMs }) => roundMs((freedAtMs ?? endMs) - grantedAtMs))
    const longestMs = Math.max(...holdsMs)
    const describeHold = longestMs > setting.leaseMs ? texts.blockedPastLease : texts.blocked
    return {
      metrics: [
        { value: longestMs, sentence: describeHold({ ms: longestMs }) },
        { value: percentOf(count, jobs.length), sentence: texts.lost({ count, total: jobs.length }) },
      ],
      evidence: [
        {
          slider: 'leaseMs',
          caption: texts.needed,
          describeMarked: texts.lostJobs,
          metric: 1,
          riskySide: 'above',
          samples: jobs,
        },
        {
          slider: 'leaseMs',
          caption: texts.holds,
          describeMarked: ({ count: longCount }) => texts.longHolds({ count: longCount, ms: HELD_MS_MAX }),
          metric: 0,
          riskySide: 'above',
          limit: HELD_MS_MAX,
          samples: holdsMs.map(value => ({ value, isMarked: value > HELD_MS_MAX })),
        },
      ],
    }
  },
}
