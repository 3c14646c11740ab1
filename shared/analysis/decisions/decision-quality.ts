import { faults } from '../../faults/index.ts'
import { endOf } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { runThrough } from '../../recording/run-steps.ts'
import { AssertionFailed } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import { start } from '../../sim/simulation.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { ClockMs, NodeId, SimMs } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { judgeAction, judgePassed } from './judge-decision.ts'
import type { Decision } from './judge-decision.ts'
import { answeredBy, DECIDE_MS, eventOf, offerOf, isAbout } from './offers.ts'
import type { Asked, Offer } from './offers.ts'
import { MISSED_TOLD } from '../public-figures.ts'
import type { QualityTold } from '../public-figures.ts'

/**
 * Decision quality: of the decisions that a student was offered, doing nothing included, how many were among those that
 * a well-playing node with the same knowledge could have taken, whatever turned out to be true. `allows` of the mission
 * says which those are.
 *
 * An event at a node offers a decision when a rule that does not run by itself at this level would act on it, and
 * something that could be done about it would be wrong. The decision is the student's first action about it; after ten
 * seconds of the node's running time, if a rule would still act, it is to let it pass. What nobody asked for, a key
 * pressed unasked, is a decision as well, about the latest event of the kind that its rule acts on; a number that is
 * set again within ten seconds is one decision, the last. What was pressed while a pause or a slow machine kept letters
 * from the student is never held against them.
 *
 * What is asked is found in `offers.ts`, one decision is judged in `judge-decision.ts`; here they are folded up.
 */

export interface SeatQuality {
  seat: number
  node: NodeId
  offered: number
  agreed: number
  decisions: readonly Decision[]
}

export interface QualityWatch {
  /** A fact as it happens, in order, from the simulation's sink. */
  take(fact: Fact): void
  /** Of each seat that a student held, so far. What is open at the end is not counted. */
  result(): SeatQuality[]
}

/** What is known of a seat so far: plain data, which the functions below change in place. */
interface Seat {
  decisions: Decision[]
  /** What is asked of the student now; each question once. */
  open: Offer[]
  /** What came in this millisecond: rules that run by themselves may still take care of it. */
  fresh: Asked[]
  /** What the student answered last: the answer may take several actions. */
  answered: Offer | null
  /** For how long the node has run, counted up to `lastMs`. */
  ranMs: number
  lastMs: SimMs
  runs: boolean
  /** Since when its machine keeps up with what comes in; null while it does not. */
  freeSinceMs: SimMs | null
  /** Whether a student ever held it. */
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

const isPlayed = (node: NodeWorld): boolean => node.playedBy === 'student' && node.up

/** Asks the student what the fresh events ask. Said again, it is the same question, asked since the first time. */
function openOffers(scenario: Scenario, seat: Seat, node: NodeWorld): void {
  for (const asked of seat.fresh.splice(0)) {
    const offer = offerOf(scenario, node, asked, seat.ranMs)
    if (offer === null) continue
    const before = seat.open.find(({ key }) => key === offer.key)
    if (before !== undefined) offer.sinceRanMs = before.sinceRanMs
    seat.open = [...seat.open.filter(one => one !== before), offer]
  }
}

/** Time goes by at a seat. What has been open for ten seconds of it was let pass. `clockMs`: reads the node's clock. */
function passTime(scenario: Scenario, seat: Seat, node: NodeWorld, nowMs: SimMs, clockMs: () => ClockMs): void {
  if (seat.fresh.length > 0 && nowMs > seat.lastMs) openOffers(scenario, seat, node)
  if (seat.runs) seat.ranMs += nowMs - seat.lastMs
  seat.lastMs = nowMs
  const lateMs = ({ sinceRanMs }: Offer): number => seat.ranMs - sinceRanMs - DECIDE_MS
  if (!seat.open.some(one => lateMs(one) >= 0)) return
  const due = seat.open.filter(one => lateMs(one) >= 0)
  seat.open = seat.open.filter(one => lateMs(one) < 0)
  for (const offer of due) {
    const self = { ...node.self, clockMs: clockMs() - lateMs(offer) }
    const decision = judgePassed(scenario, node, self, offer, nowMs - lateMs(offer))
    if (decision !== null) seat.decisions.push(decision)
  }
}

/** Takes note of whether the node runs, and whether its machine keeps up. */
function noteMachine(seat: Seat, node: NodeWorld, nowMs: SimMs): void {
  seat.runs = node.up && node.pausedAtMs === null
  if (!seat.runs || node.workMs > 0) seat.freeSinceMs = null
  else seat.freeSinceMs ??= nowMs
}

/** The student acts. */
function decide(scenario: Scenario, seat: Seat, node: NodeWorld, fact: FactOf<'acted'>): void {
  openOffers(scenario, seat, node)
  const asked = answeredBy(scenario, node.self, seat.open, fact.action)
  if (asked !== undefined) seat.open = seat.open.filter(({ key }) => key !== asked.key)
  // A late answer may have changed what a request asks for: one step settles all that was asked about it.
  const { request } = fact.action
  if (request !== undefined)
    seat.open = seat.open.filter(({ acts }) => acts.length === 0 || acts.some(one => one.request !== request))
  const isPartOfLast = asked === undefined && seat.answered !== null && isAbout(fact.action, seat.answered)
  const decision = judgeAction(scenario, node, fact, asked)
  seat.answered = asked ?? seat.answered
  if (decision === null || (isPartOfLast && decision.agreed)) return
  const { about, choice, agreed, atMs } = decision
  // A number that is set again soon is one decision, the last.
  if (about === 'start')
    seat.decisions = seat.decisions.filter(
      one => one.about !== about || one.choice !== choice || atMs - one.atMs >= DECIDE_MS,
    )
  // A click that waited for the machine stands behind letters that the student could not see.
  const isBelated = seat.freeSinceMs === null || seat.freeSinceMs === atMs
  if (agreed || !isBelated) seat.decisions.push(decision)
}

/** Watches a simulation. `simOf`: it is asked for only when facts come. The world is read, never changed. */
export function watchQuality(scenario: Scenario, simOf: () => Simulation): QualityWatch {
  const seats: Seat[] = []
  return {
    take(fact) {
      const sim = simOf()
      // A latecomer does not answer for the student who had the seat before.
      if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') seats[sim.ids.indexOf(fact.node)] = newSeat()
      for (const [at, node] of sim.world.nodes.entries()) {
        const seat = (seats[at] ??= newSeat())
        if (isPlayed(node)) seat.isHeld = true
        else {
          seat.open = []
          seat.fresh = []
        }
        passTime(scenario, seat, node, fact.atMs, () => sim.self(at).clockMs)
        noteMachine(seat, node, fact.atMs)
        if (fact.node !== node.self.id || !isPlayed(node)) continue
        if (fact.kind === 'acted' && fact.rule === null) decide(scenario, seat, node, fact)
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

/** Simulated ms between two points at which it may stop. */
const SLICE_MS = 1_000

/**
 * Decision quality of the seats of a recording until `endMs`, by playing it again: each `next()` plays at most a
 * second. What precedes a damage is judged.
 */
export function* qualitySteps(
  recording: Recording,
  scenario: Scenario,
  endMs: SimMs,
): Generator<void, SeatQuality[], void> {
  const { header, entries } = recording
  const watch = watchQuality(scenario, () => sim)
  const sim: Simulation = start({ scenario, faults, sink: fact => watch.take(fact) }, header.seed, header.settings)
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

/** The same of a whole recording, in one go. */
export const qualityOf = (recording: Recording, scenario: Scenario): SeatQuality[] =>
  runThrough(qualitySteps(recording, scenario, endOf(recording)))

/** What is told of a seat's decisions. */
export const toldOf = ({ offered, agreed, decisions }: SeatQuality): QualityTold => ({
  offered,
  agreed,
  missed: decisions.filter(one => !one.agreed).slice(0, MISSED_TOLD),
})

/** What the student at a seat is told of the own decisions so far; null where no student ever sat. */
export function toldAt(watch: QualityWatch, seat: number): QualityTold | null {
  const own = watch.result().find(one => one.seat === seat)
  return own === undefined ? null : toldOf(own)
}

/** In percent; null where nothing was offered. */
export const qualityShare = ({ offered, agreed }: Pick<SeatQuality, 'offered' | 'agreed'>): number | null =>
  offered === 0 ? null : Math.round((100 * agreed) / offered)
