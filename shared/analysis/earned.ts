import { WRONG_COSTS } from '../sim/model/limits.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { FactNo, NodeId, RoundStart, Settings, SimMs } from '../sim/model/types.ts'
import { figureFold } from './figures.ts'
import { serves } from './score.ts'
import { clusterOf } from '../sim/create.ts'
import type { EarnedSum } from './public-figures.ts'

/**
 * What a cluster earned: one number that neither silence nor gambling wins. Each customer who was served right in time
 * is worth one, and a wrong answer costs as many as the mission says. It may set a price on refusing too. Where nobody
 * asks for anything, the mission names a figure of its own that is paid instead. What bots earn for idle or absent
 * students is not the cluster's: it forfeits the share of its seats' time in which they did.
 */

/** Answers remembered, by which a breach can say that one was wrong. */
const ANSWERS_KEPT = 64

export interface Earned extends EarnedSum {
  /** `right`, less what wrong and poorer answers cost and what was forfeited. */
  total: number
  /** The same of each seat. They need not add up: a breach may be nobody's alone, an answer that of two. */
  seats: readonly number[]
}

export interface EarnedWatch {
  /** Facts come in order, from the first. */
  take(fact: Fact): void
  result(nowMs: SimMs): Earned
}

/** What a wrong answer costs in a round: the class may have chosen another price than the mission's. */
export const wrongCostsIn = (mission: Pick<Scenario, 'pay'>, { chosen }: Pick<Settings, 'chosen'>): number =>
  chosen?.[WRONG_COSTS] ?? mission.pay.wrongCosts

interface Seat {
  right: number
  wrong: number
  degraded: number
  /** How long a bot stood in for its student, of what is over; and since when one does now. */
  idleMs: number
  idleSinceMs: SimMs | null
}
const newSeat = (): Seat => ({ right: 0, wrong: 0, degraded: 0, idleMs: 0, idleSinceMs: null })
const idleMsOf = ({ idleMs, idleSinceMs }: Seat, nowMs: SimMs): number => idleMs + nowMs - (idleSinceMs ?? nowMs)

function forfeitedBy(seats: readonly Seat[], right: number, nowMs: SimMs): number {
  const idleMs = seats.reduce((sum, seat) => sum + idleMsOf(seat, nowMs), 0)
  return idleMs <= 0 ? 0 : Math.round((right * idleMs) / (seats.length * nowMs))
}

/** Watches a round from its beginning. */
export function watchEarned(mission: Scenario, round: RoundStart): EarnedWatch {
  const wrongCosts = wrongCostsIn(mission, round.settings)
  const id = mission.pay.figure
  const figure = id === undefined ? undefined : mission.figures[id]
  const own = id === undefined || figure === undefined ? null : figureFold(mission, id, figure, round)
  const answers: { fact: FactNo; node: NodeId; isWrong: boolean }[] = []
  const cluster = { right: 0, wrong: 0, degraded: 0 }
  const { priceOf } = mission.pay
  const { nodes, timings, roles = {} } = clusterOf(mission, round)
  const seats = new Map(nodes.map(node => [node, newSeat()]))
  const partners = [...seats].filter(([node]) => mission.pay.partners?.includes(roles[node] ?? '') === true)
  const count = (what: keyof typeof cluster, by: number, node: NodeId | undefined): void => {
    cluster[what] += by
    const seat = node === undefined ? undefined : seats.get(node)
    if (seat !== undefined) seat[what] += by
    if (what === 'right') for (const [, partner] of partners) partner.right += by
  }
  let paidUntilMs = -Infinity
  const charge = (atMs: SimMs, node: NodeId | undefined): void => {
    if (atMs < paidUntilMs) return
    paidUntilMs = atMs + (mission.pay.cascadeMs ?? 0)
    count('wrong', 1, node)
  }
  return {
    take(fact) {
      own?.figure.fold(own.state, fact)
      if (fact.kind === 'seat-changed') {
        const seat = seats.get(fact.node) ?? newSeat()
        seat.idleMs = idleMsOf(seat, fact.atMs)
        seat.idleSinceMs = fact.reason === 'idle' || fact.reason === 'absent' ? fact.atMs : null
      }
      if (priceOf !== undefined && (fact.kind === 'replied' || fact.kind === 'expired'))
        count('degraded', priceOf(fact.kind === 'replied' ? fact.reply : null, timings), fact.node ?? undefined)
      if (fact.kind === 'replied' && serves(mission, fact)) {
        count('right', 1, fact.node)
        answers.push({ fact: fact.n, node: fact.node, isWrong: false })
        if (answers.length > ANSWERS_KEPT) answers.shift()
      }
      if (fact.kind !== 'breached' || fact.severity !== 'severe') return
      // Of the answers that a breach names the last one broke it. One stale read may break three claims: it costs once.
      const answer = answers.findLast(({ fact: n }) => fact.before.includes(n) || fact.because.includes(n))
      if (answer === undefined) charge(fact.atMs, mission.pay.payer?.(fact))
      else if (!answer.isWrong) {
        answer.isWrong = true
        count('right', -1, answer.node)
        charge(fact.atMs, mission.pay.payer?.(fact) ?? answer.node)
      }
    },
    result(nowMs) {
      const right = own?.figure.value(own.state, nowMs) ?? cluster.right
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
          const here = own?.figure.valueAt?.(own.state, nowMs, node) ?? seat.right
          return here - seat.degraded - forfeitedBy([seat], here, nowMs) - wrongCosts * seat.wrong
        }),
      }
    },
  }
}

/** The course of a round is told at so many even steps, of which the last is its end. */
export const COURSE_STEPS = 60

/** Watches how the total grows over a round that ends at `endMs`. `result` is asked at the end. */
export function watchCourse(
  mission: Scenario,
  round: RoundStart,
  endMs: SimMs,
): { take(fact: Fact): void; result(): Earned & { course: number[] } } {
  const earned = watchEarned(mission, round)
  const course: number[] = []
  const nextMs = (): SimMs => Math.round(((course.length + 1) * endMs) / COURSE_STEPS)
  const noteBefore = (atMs: SimMs): void => {
    while (course.length < COURSE_STEPS && nextMs() < atMs) course.push(earned.result(nextMs()).total)
  }
  return {
    take(fact) {
      noteBefore(fact.atMs)
      earned.take(fact)
    },
    result() {
      noteBefore(Infinity)
      return { ...earned.result(endMs), course }
    },
  }
}
