// Computes the points that a cluster has earned, which reward neither refusing to answer nor guessing. Each client
// served correctly and in time is worth one point, and each wrong answer costs a mission-defined penalty. A mission may
// also penalise refusals or, if it has no clients, name a metric to score instead. If bots stood in for idle or absent
// students for some share of the seats' total time, the cluster forfeits that share of its points.

import { WRONG_ANSWER_PENALTY_KEY } from '../sim/model/limits.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { FactNo, NodeId, RoundStart, Settings, SimMs } from '../sim/model/types.ts'
import { createMetricFold } from './mission-metrics.ts'
import { isServed } from './score.ts'
import { clusterInfoOf } from '../sim/create-world.ts'

/** Number of recent replies that are remembered, so that a later violation can mark one of them as wrong. */
const RECENT_REPLIES_MAX = 64

/** The breakdown of a cluster's points. */
interface EarnedBreakdown {
  /** The number of clients served correctly, or the value of the mission's scoring metric. */
  right: number
  /** The number of wrong answers, plus severe violations that involve no answer. */
  wrong: number
  /** The penalty for each wrong answer. */
  wrongCosts: number
  /** The total penalty for refusals and other degraded answers. Absent if the mission does not penalise them. */
  degraded?: number
  /** The part of `right` attributed to bots that stood in for idle or absent students. */
  forfeited: number
}

export interface Earned extends EarnedBreakdown {
  /** `right`, minus penalties and the forfeited share. */
  total: number
  /** The total of each seat. They need not add up, because a violation may belong to no seat and a reply to two. */
  seats: readonly number[]
}

export interface EarnedWatcher {
  /** Call with every fact, in order. */
  onFact(fact: Fact): void
  result(nowMs: SimMs): Earned
}

/** Returns the penalty for a wrong answer: the class's setting, or else the mission's default. */
export const wrongAnswerPenaltyOf = (mission: Pick<Mission, 'scoring'>, { chosen }: Pick<Settings, 'chosen'>): number =>
  chosen?.[WRONG_ANSWER_PENALTY_KEY] ?? mission.scoring.pay.wrongCosts

interface Seat {
  right: number
  wrong: number
  degraded: number
  /** Total length of past stand-in periods, and the start of the current one. */
  idleMs: number
  idleSinceMs: SimMs | null
}
const newSeat = (): Seat => ({ right: 0, wrong: 0, degraded: 0, idleMs: 0, idleSinceMs: null })
const idleMsOf = ({ idleMs, idleSinceMs }: Seat, nowMs: SimMs): number => idleMs + nowMs - (idleSinceMs ?? nowMs)

function forfeitedBy(seats: readonly Seat[], right: number, nowMs: SimMs): number {
  const idleMs = seats.reduce((sum, seat) => sum + idleMsOf(seat, nowMs), 0)
  return idleMs <= 0 ? 0 : Math.round((right * idleMs) / (seats.length * nowMs))
}

export function watchEarned(mission: Mission, round: RoundStart): EarnedWatcher {
  const wrongCosts = wrongAnswerPenaltyOf(mission, round.settings)
  const id = mission.scoring.pay.metric
  const metric = id === undefined ? undefined : mission.scoring.metrics[id]
  const paidMetric = id === undefined || metric === undefined ? null : createMetricFold(mission, id, metric, round)
  const replies: { fact: FactNo; node: NodeId; isWrong: boolean }[] = []
  const cluster = { right: 0, wrong: 0, degraded: 0 }
  const { priceOf } = mission.scoring.pay
  const { nodes, timings, roles = {} } = clusterInfoOf(mission, round)
  const seats = new Map(nodes.map(node => [node, newSeat()]))
  const partners = [...seats].filter(([node]) => mission.scoring.pay.partners?.includes(roles[node] ?? '') === true)
  const count = (counter: keyof typeof cluster, delta: number, node: NodeId | undefined): void => {
    cluster[counter] += delta
    const seat = node === undefined ? undefined : seats.get(node)
    if (seat !== undefined) seat[counter] += delta
    if (counter === 'right') for (const [, partner] of partners) partner.right += delta
  }
  let paidUntilMs = -Infinity
  const charge = (atMs: SimMs, node: NodeId | undefined): void => {
    if (atMs < paidUntilMs) return
    paidUntilMs = atMs + (mission.scoring.pay.cascadeMs ?? 0)
    count('wrong', 1, node)
  }
  return {
    onFact(fact) {
      paidMetric?.metric.fold(paidMetric.state, fact)
      if (fact.kind === 'seat-changed') {
        const seat = seats.get(fact.node) ?? newSeat()
        seat.idleMs = idleMsOf(seat, fact.atMs)
        seat.idleSinceMs = fact.reason === 'idle' || fact.reason === 'absent' ? fact.atMs : null
      }
      if (priceOf !== undefined && (fact.kind === 'replied' || fact.kind === 'expired'))
        count('degraded', priceOf(fact.kind === 'replied' ? fact.reply : null, timings), fact.node ?? undefined)
      if (fact.kind === 'replied' && isServed(mission, fact)) {
        count('right', 1, fact.node)
        replies.push({ fact: fact.n, node: fact.node, isWrong: false })
        if (replies.length > RECENT_REPLIES_MAX) replies.shift()
      }
      if (fact.kind !== 'violated' || fact.severity !== 'severe') return
      // Blame the last reply that the violation cites. It is penalised once, even if it violates several invariants.
      const reply = replies.findLast(({ fact: n }) => fact.before.includes(n) || fact.because.includes(n))
      if (reply === undefined) charge(fact.atMs, mission.scoring.pay.payer?.(fact))
      else if (!reply.isWrong) {
        reply.isWrong = true
        count('right', -1, reply.node)
        charge(fact.atMs, mission.scoring.pay.payer?.(fact) ?? reply.node)
      }
    },
    result(nowMs) {
      const right = paidMetric?.metric.value(paidMetric.state, nowMs) ?? cluster.right
      const forfeited = forfeitedBy([...seats.values()], right, nowMs)
      const { wrong, degraded } = cluster
      return {
        right,
        wrong,
        wrongCosts,
        ...(priceOf === undefined ? {} : { degraded }),
        forfeited,
        total: right - degraded - forfeited - wrongCosts * wrong,
        seats: [...seats].map(([node, seat]) => {
          const seatValue = paidMetric?.metric.valueForNode?.(paidMetric.state, nowMs, node) ?? seat.right
          return seatValue - seat.degraded - forfeitedBy([seat], seatValue, nowMs) - wrongCosts * seat.wrong
        }),
      }
    },
  }
}

/** Number of evenly spaced samples in a score timeline. The last is at the end of the round. */
export const TIMELINE_STEPS = 60

/** Samples the total over a round that ends at `endMs`. Call `result` only at the end. */
export function watchScoreTimeline(
  mission: Mission,
  round: RoundStart,
  endMs: SimMs,
): { onFact(fact: Fact): void; result(): Earned & { timeline: number[] } } {
  const earned = watchEarned(mission, round)
  const timeline: number[] = []
  const nextMs = (): SimMs => Math.round(((timeline.length + 1) * endMs) / TIMELINE_STEPS)
  const sampleBefore = (atMs: SimMs): void => {
    while (timeline.length < TIMELINE_STEPS && nextMs() < atMs) timeline.push(earned.result(nextMs()).total)
  }
  return {
    onFact(fact) {
      sampleBefore(fact.atMs)
      earned.onFact(fact)
    },
    result() {
      sampleBefore(Infinity)
      return { ...earned.result(endMs), timeline }
    },
  }
}
