import { faults } from '../../faults/index.ts'
import { endOf } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { runThrough } from '../../recording/run-steps.ts'
import { AssertionFailed } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/scenario.ts'
import { startSimulation } from '../../sim/simulation.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { ClockMs, NodeId, SimMs } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { judgeAction, judgePassed } from './judge-decision.ts'
import type { Decision } from './judge-decision.ts'
import { answeredBy, DECIDE_MS, eventOf, offerOf, isAbout } from './offers.ts'
import type { ObservedEvent, Offer } from './offers.ts'
import { MISTAKES_LISTED_MAX } from '../public-figures.ts'
import type { QualitySummary } from '../public-figures.ts'

/**
 * Measures decision quality: the share of a student's decisions, including doing nothing, that a correct node with the
 * same knowledge could have made, regardless of the outcome. The mission's `allows` defines which those are.  An event
 * offers a decision if a rule that is not automated at this help level would act on it, and some response would be
 * wrong. The decision is the student's first action on it. After ten seconds of the node's running time, if a rule
 * would still act, the decision is to do nothing. An unprompted action is also a decision, about the latest event of
 * the kind that triggers its rule. Changes to one parameter within ten seconds count once, as the last. Actions taken
 * while a pause or a slow machine hid messages never count against the student.  `offers.ts` finds the offers,
 * `evaluate-decision.ts` evaluates one decision, and this module aggregates them.
 */

export interface SeatQuality {
  seat: number
  node: NodeId
  offered: number
  agreed: number
  decisions: readonly Decision[]
}

export interface QualityWatch {
  /** Call from the simulation's sink with each fact, in order. */
  onFact(fact: Fact): void
  /** Returns the results so far for each seat that a student has played. Open offers are not counted. */
  result(): SeatQuality[]
}

/** Per-seat state, which the functions below mutate. */
interface Seat {
  decisions: Decision[]
  /** Offers that await the student, without duplicate keys. */
  open: Offer[]
  /** Events of the current millisecond, which automated rules may still handle. */
  fresh: ObservedEvent[]
  /** The offer answered last. One answer may take several actions. */
  answered: Offer | null
  /** The node's total running time up to `lastMs`. */
  ranMs: number
  lastMs: SimMs
  runs: boolean
  /** Since when the node has been running without a processing delay. Null while it is not. */
  freeSinceMs: SimMs | null
  isHeld: boolean
}

const newSeat = (): Seat => ({
  decisions: [],
  open: [],
  fresh: [],
  answered: null,
  ranMs: 0,
  lastMs: 0,
  runs: true,
  freeSinceMs: -1,
  isHeld: false,
})

const isPlayed = (node: NodeWorld): boolean => node.playedBy === 'student' && node.isUp

/** Turns new events into offers. A repeated offer replaces the earlier one but retains its start time. */
function openOffers(mission: Mission, seat: Seat, node: NodeWorld): void {
  for (const nodeEvent of seat.fresh.splice(0)) {
    const offer = offerOf(mission, node, nodeEvent, seat.ranMs)
    if (offer === null) continue
    const before = seat.open.find(({ key }) => key === offer.key)
    if (before !== undefined) offer.sinceRanMs = before.sinceRanMs
    seat.open = [...seat.open.filter(one => one !== before), offer]
  }
}

/**
 * Advances the seat to `nowMs`, and records offers open for `DECIDE_MS` as decisions to do nothing. `clockMs` reads the
 * node's clock.
 */
function passTime(mission: Mission, seat: Seat, node: NodeWorld, nowMs: SimMs, clockMs: () => ClockMs): void {
  if (seat.fresh.length > 0 && nowMs > seat.lastMs) openOffers(mission, seat, node)
  if (seat.runs) seat.ranMs += nowMs - seat.lastMs
  seat.lastMs = nowMs
  const lateMs = ({ sinceRanMs }: Offer): number => seat.ranMs - sinceRanMs - DECIDE_MS
  if (!seat.open.some(one => lateMs(one) >= 0)) return
  const due = seat.open.filter(one => lateMs(one) >= 0)
  seat.open = seat.open.filter(one => lateMs(one) < 0)
  for (const offer of due) {
    const self = { ...node.self, clockMs: clockMs() - lateMs(offer) }
    const decision = judgePassed(mission, node, self, offer, nowMs - lateMs(offer))
    if (decision !== null) seat.decisions.push(decision)
  }
}

function noteMachine(seat: Seat, node: NodeWorld, nowMs: SimMs): void {
  seat.runs = node.isUp && node.pausedAtMs === null
  if (!seat.runs || node.processingMs > 0) seat.freeSinceMs = null
  else seat.freeSinceMs ??= nowMs
}

/** Records a student's action as a decision. */
function decide(mission: Mission, seat: Seat, node: NodeWorld, fact: FactOf<'acted'>): void {
  openOffers(mission, seat, node)
  const answeredOffer = answeredBy(mission, node.self, seat.open, fact.action)
  if (answeredOffer !== undefined) seat.open = seat.open.filter(({ key }) => key !== answeredOffer.key)
  // A late reply may have changed what a request needs, so one action closes all offers about that request.
  const { request } = fact.action
  if (request !== undefined)
    seat.open = seat.open.filter(({ acts }) => acts.length === 0 || acts.some(one => one.request !== request))
  const isPartOfLast = answeredOffer === undefined && seat.answered !== null && isAbout(fact.action, seat.answered)
  const decision = judgeAction(mission, node, fact, answeredOffer)
  seat.answered = answeredOffer ?? seat.answered
  if (decision === null || (isPartOfLast && decision.agreed)) return
  const { about, choice, agreed, atMs } = decision
  // Quick successive changes to a parameter count as one decision, the last.
  if (about === 'start')
    seat.decisions = seat.decisions.filter(
      one => one.about !== about || one.choice !== choice || atMs - one.atMs >= DECIDE_MS,
    )
  // A delayed action was queued behind messages that the student could not see, so it is not held against them.
  const isBelated = seat.freeSinceMs === null || seat.freeSinceMs === atMs
  if (agreed || !isBelated) seat.decisions.push(decision)
}

/**
 * Measures decision quality in a live simulation, without modifying it. `getSim` is first called when a fact arrives.
 */
export function watchQuality(mission: Mission, simOf: () => Simulation): QualityWatch {
  const seats: Seat[] = []
  return {
    onFact(fact) {
      const sim = simOf()
      // A latecomer is not accountable for the seat's previous student.
      if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') seats[sim.ids.indexOf(fact.node)] = newSeat()
      for (const [at, node] of sim.world.nodes.entries()) {
        const seat = (seats[at] ??= newSeat())
        if (isPlayed(node)) seat.isHeld = true
        else {
          seat.open = []
          seat.fresh = []
        }
        passTime(mission, seat, node, fact.atMs, () => sim.self(at).clockMs)
        noteMachine(seat, node, fact.atMs)
        if (fact.node !== node.self.id || !isPlayed(node)) continue
        if (fact.kind === 'acted' && fact.rule === null) decide(mission, seat, node, fact)
        const event = eventOf(node.self, fact)
        if (event !== null) seat.fresh.push({ event, fact: fact.n })
      }
    },
    result: () =>
      seats.flatMap(({ isHeld, decisions }, seat) => {
        const agreed = decisions.filter(one => one.agreed).length
        return isHeld ? [{ seat, node: simOf().ids[seat] ?? '', offered: decisions.length, agreed, decisions }] : []
      }),
  }
}

/** Simulated time between yields. */
const SLICE_MS = 1_000

/**
 * Computes decision quality up to `endMs` by replaying a recording, at most one simulated second per `next()`. For a
 * damaged recording, it covers the part before the damage.
 */
export function* qualitySteps(
  recording: Recording,
  mission: Mission,
  endMs: SimMs,
): Generator<void, SeatQuality[], void> {
  const { header, entries } = recording
  const watch = watchQuality(mission, () => sim)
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
export const qualityOf = (recording: Recording, mission: Mission): SeatQuality[] =>
  runThrough(qualitySteps(recording, mission, endOf(recording)))

/** Returns a seat's counts and its first few unsound decisions. */
export const summarizeQuality = ({ offered, agreed, decisions }: SeatQuality): QualitySummary => ({
  offered,
  agreed,
  missed: decisions.filter(one => !one.agreed).slice(0, MISTAKES_LISTED_MAX),
})

/** Returns the summary so far for one seat, or null if no student has played it. */
export function qualitySummaryAt(watch: QualityWatch, seat: number): QualitySummary | null {
  const own = watch.result().find(one => one.seat === seat)
  return own === undefined ? null : summarizeQuality(own)
}

/** Returns the share of sound decisions in whole percent, or null if there were no decisions. */
export const qualityShare = ({ offered, agreed }: Pick<SeatQuality, 'offered' | 'agreed'>): number | null =>
  offered === 0 ? null : Math.round((100 * agreed) / offered)
