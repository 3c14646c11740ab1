// Measures decision quality: the share of a student's decisions, including doing nothing, that a correct node with the
// same knowledge could have made, regardless of the outcome. The mission's `allows` defines which those are, and they
// are called sound. An event is an offer (a chance to decide) if a rule that is not automated at this help level would
// act on it, and some response would be wrong. The decision is the student's first action on it. After ten seconds of
// the node's running time, if a rule would still act, the decision is to do nothing. An unprompted action is also a
// decision, about the latest event of the kind that triggers its rule. Changes to one parameter within ten seconds
// count once, as the last. Actions taken while a pause or a slow machine hid messages never count against the student.
// `offers.ts` finds the offers, `evaluate-decision.ts` evaluates one decision, and this module aggregates them.

import { faults } from '../../faults/index.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { runToCompletion } from '../../recording/run-to-completion.ts'
import { AssertionFailed } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { startSimulation } from '../../sim/simulation.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { ClockMs, NodeId, SimMs } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { evaluateAction, evaluateInaction } from './evaluate-decision.ts'
import type { Decision } from './evaluate-decision.ts'
import { findAnsweredOffer, DECISION_TIMEOUT_MS, nodeEventOf, offerOf, answersOffer } from './offers.ts'
import type { ObservedEvent, DecisionOffer } from './offers.ts'
import { MISTAKES_LISTED_MAX } from '../public-results.ts'
import type { QualitySummary } from '../public-results.ts'

export interface SeatDecisionQuality {
  seat: number
  node: NodeId
  offered: number
  agreed: number
  decisions: readonly Decision[]
}

export interface DecisionQualityWatcher {
  /** Call from the simulation's sink with each fact, in order. */
  onFact(fact: Fact): void
  /** Returns the results so far for each seat that a student has played. Open offers are not counted. */
  result(): SeatDecisionQuality[]
}

/** Per-seat state, which the functions below mutate. */
interface SeatState {
  decisions: Decision[]
  /** Offers that await the student, without duplicate keys. */
  open: DecisionOffer[]
  /** Events of the current millisecond, which automated rules may still handle. */
  newEvents: ObservedEvent[]
  /** The offer answered last. One answer may take several actions. */
  lastAnswered: DecisionOffer | null
  /** The node's total running time up to `lastMs`. */
  runningMs: number
  lastMs: SimMs
  isRunning: boolean
  /** Since when the node has been running without a processing delay. Null while it is not. */
  responsiveSinceMs: SimMs | null
  hadStudent: boolean
}

const newSeat = (): SeatState => ({
  decisions: [],
  open: [],
  newEvents: [],
  lastAnswered: null,
  runningMs: 0,
  lastMs: 0,
  isRunning: true,
  responsiveSinceMs: -1,
  hadStudent: false,
})

const isStudentPlaying = (node: NodeWorld): boolean => node.playedBy === 'student' && node.isUp

/** Turns new events into offers. A repeated offer replaces the earlier one but retains its start time. */
function openOffers(mission: Mission, seat: SeatState, node: NodeWorld): void {
  for (const nodeEvent of seat.newEvents.splice(0)) {
    const offer = offerOf(mission, node, nodeEvent, seat.runningMs)
    if (offer === null) continue
    const before = seat.open.find(({ key }) => key === offer.key)
    if (before !== undefined) offer.openedAtRunningMs = before.openedAtRunningMs
    seat.open = [...seat.open.filter(other => other !== before), offer]
  }
}

/**
 * Advances the seat to `nowMs`, and records offers open for `DECISION_TIMEOUT_MS` as decisions to do nothing. `clockMs`
 * reads the node's clock.
 */
function advanceTime(mission: Mission, seat: SeatState, node: NodeWorld, nowMs: SimMs, clockMs: () => ClockMs): void {
  if (seat.newEvents.length > 0 && nowMs > seat.lastMs) openOffers(mission, seat, node)
  if (seat.isRunning) seat.runningMs += nowMs - seat.lastMs
  seat.lastMs = nowMs
  const overdueMs = ({ openedAtRunningMs }: DecisionOffer): number =>
    seat.runningMs - openedAtRunningMs - DECISION_TIMEOUT_MS
  if (!seat.open.some(other => overdueMs(other) >= 0)) return
  const due = seat.open.filter(other => overdueMs(other) >= 0)
  seat.open = seat.open.filter(other => overdueMs(other) < 0)
  for (const offer of due) {
    const self = { ...node.self, clockMs: clockMs() - overdueMs(offer) }
    const decision = evaluateInaction(mission, node, self, offer, nowMs - overdueMs(offer))
    if (decision !== null) seat.decisions.push(decision)
  }
}

function updateMachineState(seat: SeatState, node: NodeWorld, nowMs: SimMs): void {
  seat.isRunning = node.isUp && node.pausedAtMs === null
  if (!seat.isRunning || node.processingMs > 0) seat.responsiveSinceMs = null
  else seat.responsiveSinceMs ??= nowMs
}

/** Records a student's action as a decision. */
function recordAction(mission: Mission, seat: SeatState, node: NodeWorld, fact: FactOf<'acted'>): void {
  openOffers(mission, seat, node)
  const answeredOffer = findAnsweredOffer(mission, node.self, seat.open, fact.action)
  if (answeredOffer !== undefined) seat.open = seat.open.filter(({ key }) => key !== answeredOffer.key)
  // A late reply may have changed what a request needs, so one action closes all offers about that request.
  const { request } = fact.action
  if (request !== undefined)
    seat.open = seat.open.filter(
      ({ ruleActions }) => ruleActions.length === 0 || ruleActions.some(other => other.request !== request),
    )
  const isPartOfLast =
    answeredOffer === undefined && seat.lastAnswered !== null && answersOffer(fact.action, seat.lastAnswered)
  const decision = evaluateAction(mission, node, fact, answeredOffer)
  seat.lastAnswered = answeredOffer ?? seat.lastAnswered
  if (decision === null || (isPartOfLast && decision.isSound)) return
  const { about, choice, isSound, atMs } = decision
  // Quick successive changes to a parameter count as one decision, the last.
  if (about === 'start')
    seat.decisions = seat.decisions.filter(
      other => other.about !== about || other.choice !== choice || atMs - other.atMs >= DECISION_TIMEOUT_MS,
    )
  // A delayed action was queued behind messages that the student could not see, so it is not held against them.
  const wasDelayed = seat.responsiveSinceMs === null || seat.responsiveSinceMs === atMs
  if (isSound || !wasDelayed) seat.decisions.push(decision)
}

/**
 * Measures decision quality in a live simulation, without modifying it. `getSim` is first called when a fact arrives.
 */
export function watchDecisionQuality(mission: Mission, getSim: () => Simulation): DecisionQualityWatcher {
  const seats: SeatState[] = []
  return {
    onFact(fact) {
      const sim = getSim()
      // A latecomer is not accountable for the seat's previous student.
      if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') seats[sim.ids.indexOf(fact.node)] = newSeat()
      for (const [index, node] of sim.world.nodes.entries()) {
        const seat = (seats[index] ??= newSeat())
        if (isStudentPlaying(node)) seat.hadStudent = true
        else {
          seat.open = []
          seat.newEvents = []
        }
        advanceTime(mission, seat, node, fact.atMs, () => sim.self(index).clockMs)
        updateMachineState(seat, node, fact.atMs)
        if (fact.node !== node.self.id || !isStudentPlaying(node)) continue
        if (fact.kind === 'acted' && fact.rule === null) recordAction(mission, seat, node, fact)
        const event = nodeEventOf(node.self, fact)
        if (event !== null) seat.newEvents.push({ event, fact: fact.n })
      }
    },
    result: () =>
      seats.flatMap(({ hadStudent, decisions }, seat) => {
        const soundCount = decisions.filter(other => other.isSound).length
        return hadStudent
          ? [{ seat, node: getSim().ids[seat] ?? '', offered: decisions.length, agreed: soundCount, decisions }]
          : []
      }),
  }
}

/** Simulated time between yields. */
const SLICE_MS = 1_000

/**
 * Computes decision quality up to `endMs` by replaying a recording, at most one simulated second per `next()`. For a
 * damaged recording, it covers the part before the damage.
 */
export function* computeDecisionQualityInSteps(
  recording: Recording,
  mission: Mission,
  endMs: SimMs,
): Generator<void, SeatDecisionQuality[], void> {
  const { header, entries } = recording
  const watch = watchDecisionQuality(mission, () => sim)
  const sim: Simulation = startSimulation(
    { mission, faults, sink: fact => watch.onFact(fact) },
    header.seed,
    header.settings,
  )
  function* runTo(atMs: SimMs): Generator<void, void, void> {
    while (sim.world.nowMs < atMs && !sim.world.ended) {
      sim.runUntil(Math.min(atMs, sim.world.nowMs + SLICE_MS))
      yield
    }
  }
  try {
    for (const entry of entries)
      if (entry.t === 'input') {
        yield* runTo(entry.input.atMs)
        sim.submit(entry.input)
      }
    yield* runTo(endMs)
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
  }
  return watch.result()
}

/** Computes decision quality for a whole recording synchronously. */
export const computeDecisionQuality = (recording: Recording, mission: Mission): SeatDecisionQuality[] =>
  runToCompletion(computeDecisionQualityInSteps(recording, mission, recordingEndMs(recording)))

/** Returns a seat's counts and its first few unsound decisions. */
export const summarizeQuality = ({
  offered: decisionCount,
  agreed: soundCount,
  decisions,
}: SeatDecisionQuality): QualitySummary => ({
  decisionCount,
  soundCount,
  mistakes: decisions.filter(other => !other.isSound).slice(0, MISTAKES_LISTED_MAX),
})

/** Returns the summary so far for one seat, or null if no student has played it. */
export function qualitySummaryForSeat(watch: DecisionQualityWatcher, seat: number): QualitySummary | null {
  const own = watch.result().find(other => other.seat === seat)
  return own === undefined ? null : summarizeQuality(own)
}

/** Returns the share of sound decisions in whole percent, or null if there were no decisions. */
export const qualityPercent = ({
  offered: decisionCount,
  agreed: soundCount,
}: Pick<SeatDecisionQuality, 'offered' | 'agreed'>): number | null =>
  decisionCount === 0 ? null : Math.round((100 * soundCount) / decisionCount)
