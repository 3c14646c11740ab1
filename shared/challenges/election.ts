// Choose the election timeout of all nodes. A follower cannot tell a paused leader from a crashed one, so a timeout
// that outlasts every pause is also the wait after every crash. The best one outlasts the short pauses and gives up on
// the long ones, which terms and leases make safe.

import { texts as common } from '#text/common'
import { texts } from '#text/challenges/election'
import type { ElectionTypes } from '../missions/election/state.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { ChallengeDefinition, Sample } from './challenge.ts'
import { meanMs, percentOf } from './statistics.ts'

const DETECTION_MS_MAX = 40_000

/** The time in which the followers hear nothing from a leader that has paused or crashed. */
interface Silence {
  cause: 'paused' | 'crashed'
  term: number
  /** When the leader's last heartbeat reached each follower. */
  sinceMs: ReadonlyMap<NodeId, SimMs>
  /** When its next one did. Empty if it sent no more in that term. */
  untilMs: Map<NodeId, SimMs>
  resumedAtMs: SimMs | null
  /** When the next election started, which may be long after the silence. */
  electionAtMs: SimMs | null
}

/** Returns a silence for each pause and crash. The fault plan stops only leaders, and loses no message. */
function silencesOf(facts: readonly Fact<ElectionTypes>[]): Silence[] {
  const silences: Silence[] = []
  // The latest heartbeats: their term, and when they reach each follower.
  let term = 0
  const arrivalsMs = new Map<NodeId, SimMs>()
  for (const fact of facts) {
    const current = silences.at(-1)
    if (fact.kind === 'paused' || fact.kind === 'crashed') {
      const sinceMs = new Map(arrivalsMs)
      silences.push({ cause: fact.kind, term, sinceMs, untilMs: new Map(), resumedAtMs: null, electionAtMs: null })
    }
    if (current && fact.kind === 'resumed') current.resumedAtMs = fact.atMs
    if (fact.kind === 'sent' && fact.body.kind === 'heartbeat' && fact.body.term >= term) {
      const arrivalMs = fact.atMs + (fact.arrivals[0] ?? 0)
      term = fact.body.term
      arrivalsMs.delete(fact.node)
      arrivalsMs.set(fact.to, arrivalMs)
      if (current?.term === term && !current.untilMs.has(fact.to)) current.untilMs.set(fact.to, arrivalMs)
    }
    if (fact.kind === 'acted' && fact.action.kind === 'start-election')
      for (const silence of silences) silence.electionAtMs ??= fact.atMs
  }
  return silences
}

/** Returns the longest that a follower waited for a paused leader, marked if an election started meanwhile. */
function pauseSample({ sinceMs, untilMs, resumedAtMs, electionAtMs }: Silence, endMs: SimMs): Sample {
  const gaps = [...sinceMs].map(([follower, fromMs]) => ({
    fromMs,
    toMs: untilMs.get(follower) ?? resumedAtMs ?? endMs,
  }))
  return {
    value: Math.max(...gaps.map(({ fromMs, toMs }) => toMs - fromMs)),
    isMarked: gaps.some(({ toMs }) => (electionAtMs ?? Infinity) <= toMs),
  }
}

export const challenge: ChallengeDefinition<ElectionTypes, 'timeoutMs'> = {
  version: 1,
  text: texts,
  seed: 7_401,
  durationMs: 1_800_000,
  sliders: {
    timeoutMs: {
      label: texts.timeout,
      unit: 'ms',
      min: 20_000,
      max: 60_000,
      step: 2_000,
      ticks: [10_000, 25_000, 40_000, 55_000, 70_000],
    },
  },
  start: { timeoutMs: 20_000 },
  solution: { timeoutMs: 32_000 },
  goal: [
    {
      title: texts.detection,
      unit: 'ms',
      objective: { atMost: DETECTION_MS_MAX },
      harder: { atMost: 32_000 },
      ticks: [20_000, 30_000, 40_000, 50_000, 60_000],
    },
    { title: texts.replacedShare, unit: 'percent', objective: { atMost: 30 }, ticks: [0, 15, 30, 50, 70] },
  ],
  describeSetting: ({ timeoutMs }) => common.seconds.whole({ ms: timeoutMs }),
  actions: setting => [{ kind: 'set-timeout', ...setting }],
  measure(facts, { endMs }) {
    const silences = silencesOf(facts)
    const pauses = silences.filter(({ cause }) => cause === 'paused').map(silence => pauseSample(silence, endMs))
    const waitsMs = silences
      .filter(({ cause }) => cause === 'crashed')
      .map(({ sinceMs, electionAtMs }) => (electionAtMs ?? endMs) - Math.min(...sinceMs.values()))
    const detectionMs = meanMs(waitsMs)
    const count = pauses.filter(({ isMarked }) => isMarked).length
    return {
      metrics: [
        { value: detectionMs, sentence: texts.slow({ count: waitsMs.length, ms: detectionMs ?? 0 }) },
        { value: percentOf(count, pauses.length), sentence: texts.replaced({ count, total: pauses.length }) },
      ],
      evidence: [
        {
          slider: 'timeoutMs',
          caption: texts.pauses,
          describeMarked: texts.needlessElections,
          metric: 1,
          riskySide: 'above',
          samples: pauses,
        },
        {
          slider: 'timeoutMs',
          caption: texts.crashes,
          describeMarked: ({ count: slowCount }) => texts.longWaits({ count: slowCount, ms: DETECTION_MS_MAX }),
          metric: 0,
          riskySide: 'above',
          limit: DETECTION_MS_MAX,
          samples: waitsMs.map(value => ({ value, isMarked: value > DETECTION_MS_MAX })),
        },
      ],
    }
  },
}
