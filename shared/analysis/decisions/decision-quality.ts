// Collects the decisions of a cluster's students. A decision is judged by what the node knew, regardless of the
// outcome. `seat-decisions.ts` says which presses count, and `../student-score.ts` turns the counts into a score.

import { isAnsweredLate } from '../../sim/model/incident.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { MoveCounts } from '../../sim/model/results.ts'
import { isAdversary } from '../../sim/model/secret-roles.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { FactNo, NodeId, Self } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { MISTAKES_LISTED_MAX } from '../public-results.ts'
import type { QualitySummary } from '../public-results.ts'
import { wasAway } from '../student-score.ts'
import type { Attendance } from './attendance.ts'
import type { NodeDecision } from './decision.ts'
import { stateBefore } from './events.ts'
import { judgeUnprompted } from './judge-move.ts'
import { DECISION_TIMEOUT_MS, SeatDecisions } from './seat-decisions.ts'

export interface SeatDecisionQuality {
  seat: number
  node: NodeId
  /** Every press and every late card of the seat's last student, in order. */
  decisions: readonly NodeDecision[]
  attendance: Attendance
}

/** The codes of one student's mistakes in a round. */
export interface StudentMistakes {
  /** For each decision, the mistakes that were possible in it. */
  met: readonly (readonly string[])[]
  /** One for each answer that counted against the student. */
  made: readonly string[]
}

export interface DecisionQualityWatcher {
  /** Call from the simulation's sink with each fact, in order. */
  onFact(fact: Fact): void
  /** Returns the results so far for each seat that a student has played. */
  result(): SeatDecisionQuality[]
  /** Returns the decisions of all students so far, including those who have since lost their seat to a latecomer. */
  decisions(): NodeDecision[]
  /** Returns the decision of a seat's press if it counts as right or wrong, and otherwise null. */
  answerAt(seat: number, press: FactNo): NodeDecision | null
  /** Returns the total attendance of the same students, or null if the cluster never had one. */
  attendance(): Attendance | null
  /**
   * Returns whether a seat's last student answered no card, although answers were due or a bot had to stand in. A
   * student whom a fault leaves with nothing to do but wait is not idle.
   */
  wasIdle(seat: number): boolean
  /** Returns the mistakes of each of the same students. */
  studentMistakes(): StudentMistakes[]
  /** Returns the mistakes that can explain a violation but are not scored, including those of bots' misconceptions. */
  excusedMistakes(): NodeDecision[]
}

export interface QualityOptions {
  /** Whether each decision gets a copy of its state and card, which a review shows. A running class needs none. */
  retainsCards?: boolean
  /** Limits those copies to one seat's decisions. Default: all seats. */
  reviewedSeat?: number | undefined
}

/** Returns the decision behind a wrong action of a misconception's rule. It has its state only with `takeSnapshot`. */
function findBotMistake(
  mission: Mission,
  { self, misconception, level }: NodeWorld,
  fact: FactOf<'acted'>,
  takeSnapshot: (() => Self) | null,
): NodeDecision[] {
  const { action, atMs, n, node, rule } = fact
  const { misconceptions, rules } = mission.protocol
  const replacedRules = misconceptions[misconception ?? '']?.replaces ?? {}
  if (rule === null || !(rule in replacedRules) || isAdversary(mission, self)) return []
  const before = stateBefore(self, action)
  const { event, mistake } = judgeUnprompted(mission, before, action)
  if (mistake === null || (event === undefined && rules[action.kind] !== undefined)) return []
  const about = event === undefined ? 'start' : triggerOf(event)
  const move = {
    kind: 'move',
    atMs,
    fact: n,
    node,
    about,
    choice: action.kind,
    mistake,
    request: fact.request ?? undefined,
  } as const
  const copy = takeSnapshot && {
    judged: { self: stateBefore(takeSnapshot(), action), situation: null, action, level, atMs },
  }
  return [{ ...move, applicableRules: [], isCounted: false, card: null, label: '', ...copy }]
}

/** Judges the decisions in a live simulation, without modifying it. `getSim` is first called when a fact arrives. */
export function watchDecisionQuality(
  mission: Mission,
  getSim: () => Simulation,
  { retainsCards = false, reviewedSeat }: QualityOptions = {},
): DecisionQualityWatcher {
  const seats: SeatDecisions[] = []
  const everyone: SeatDecisions[] = []
  const botMistakes: NodeDecision[] = []
  return {
    onFact(fact) {
      const sim = getSim()
      for (const [index, node] of sim.world.nodes.entries()) {
        const isOwn = fact.node === node.self.id
        let seat = seats[index]
        // A latecomer is not accountable for the seat's previous student.
        if (seat === undefined || (isOwn && fact.kind === 'seat-changed' && fact.reason === 'latecomer')) {
          seat = seats[index] = new SeatDecisions(
            mission,
            sim,
            index,
            node,
            retainsCards && index === (reviewedSeat ?? index),
          )
          everyone.push(seat)
        }
        seat.onFact(fact, sim, node)
        if (isOwn && fact.kind === 'acted' && node.misconception !== null)
          botMistakes.push(...findBotMistake(mission, node, fact, retainsCards ? () => sim.snapshot(index) : null))
      }
    },
    result: () =>
      seats.flatMap(({ hadStudent, decisions, attendance }, seat) =>
        hadStudent
          ? [{ seat, node: getSim().ids[seat] ?? '', decisions: [...decisions], attendance: attendance.result() }]
          : [],
      ),
    decisions: () => everyone.flatMap(({ decisions }) => decisions),
    answerAt: (seat, press) =>
      seats[seat]?.decisions.findLast(({ fact, isCounted }) => fact === press && isCounted) ?? null,
    attendance() {
      const all = everyone.map(({ attendance }) => attendance.result())
      const total = (field: keyof Attendance): number => sumBy(all, one => one[field])
      const hadStudent = total('seatedMs') > 0 || everyone.some(seat => seat.hadStudent)
      return hadStudent ? { seatedMs: total('seatedMs'), awayMs: total('awayMs') } : null
    },
    wasIdle(seat) {
      const own = seats[seat]
      if (own === undefined || own.participation.hasAnswered) return false
      // A student who leaves at once is offered no card, because the bot that stands in gets them.
      return own.participation.dueMs > DECISION_TIMEOUT_MS || wasAway(own.attendance.result())
    },
    studentMistakes: () =>
      everyone
        .filter(({ hadStudent }) => hadStudent)
        .map(({ metCodes, decisions }) => ({
          met: [...metCodes],
          made: decisions.flatMap(({ isCounted, mistake }) => (isCounted && mistake !== null ? [mistake.code] : [])),
        })),
    excusedMistakes: () => [...botMistakes, ...everyone.flatMap(({ excusedMistakes }) => excusedMistakes)],
  }
}

/** Returns whether the node did nothing when something had to be done, because its student waited or did not answer. */
export const isLate = ({ kind, mistake }: NodeDecision): boolean =>
  mistake !== null && (kind === 'wait' || kind === 'late')

/** Returns whether the node performed an action that a correct node could not have. */
export const isWrongMove = ({ kind, mistake }: NodeDecision): boolean => mistake !== null && kind === 'move'

/** Counts the answers and the late cards among decisions. */
export const countMoves = (decisions: readonly NodeDecision[]): MoveCounts => ({
  right: decisions.filter(({ isCounted, mistake }) => isCounted && mistake === null).length,
  wrong: decisions.filter(({ isCounted, mistake }) => isCounted && mistake !== null).length,
  unsafe: decisions.filter(({ isCounted, mistake }) => isCounted && mistake?.severity === 'unsafe').length,
  late: decisions.filter(({ kind }) => kind === 'late').length,
})

/** Returns a seat's counts and its first few unsound decisions. */
export const summarizeQuality = ({ decisions }: SeatDecisionQuality): QualitySummary => ({
  moves: countMoves(decisions),
  mistakes: decisions
    .filter(decision => decision.mistake !== null && !isAnsweredLate(decision))
    .slice(0, MISTAKES_LISTED_MAX)
    // A summary is part of a report's JSON, so it holds no text.
    .map(({ atMs, fact, about, choice, mistake, applicableRules }) => ({
      atMs,
      fact,
      about,
      choice,
      mistake,
      applicableRules,
    })),
})
