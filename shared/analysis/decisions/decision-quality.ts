// Measures decision quality: the share of a student's decisions that a correct node with the same knowledge could have
// made, regardless of the outcome. The mission's `judge` defines which those are, and they are called sound. An event
// is an offer (a chance to decide) if a rule that is not automated at this help level would act on it, and some
// response would be wrong. The decision is the student's first action on it. After ten seconds of the node's running
// time, if a rule would still act, the decision is to do nothing.
//
// Every unsound decision counts. A sound one counts only if it is an action that answers an offer in time, and the
// student did not provoke that offer. So an unprompted action can lower the result, but adds nothing to it. Changes to
// one parameter within ten seconds are evaluated once, as the last. Actions taken while a pause or a slow machine hid
// messages never count against the student, and neither do actions that were sound just before (`recent-states.ts`).
// Nothing counts while a node has a secret role that plays against the protocol.
//
// `offers.ts` finds the offers, `provocation.ts` the provoked ones, `evaluate-decision.ts` evaluates one decision,
// `waits.ts` an explicit decision to wait, and this module selects those that count. Anything that grades passes the
// result through `graded-decisions.ts`.

import { watchReplayInSteps } from '../watch-replay.ts'
import type { Recording } from '../../recording/format.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { ClockMs, NodeId, SimMs } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { evaluateAction, evaluateInaction, eventBefore, stateBefore } from './evaluate-decision.ts'
import type { Decision } from './evaluate-decision.ts'
import { findAnsweredOffer, DECISION_TIMEOUT_MS, nodeEventOf, offerOf, answersOffer } from './offers.ts'
import type { ObservedEvent, DecisionOffer } from './offers.ts'
import { pendingActions } from './pending-rules.ts'
import { pendingTasks } from './pending-tasks.ts'
import { RecentStates } from './recent-states.ts'
import { Provocation } from './provocation.ts'
import { MISTAKES_LISTED_MAX } from '../public-results.ts'
import type { MoveCounts } from '../../sim/model/results.ts'
import type { QualitySummary } from '../public-results.ts'
import { isAdversary } from '../../sim/model/secret-roles.ts'
import { isWait } from '../../sim/model/wait.ts'
import { Waits, withoutExcessWaits } from './waits.ts'

/** An action of a student. It is prompted if it answers, in time or late, an offer that the student did not provoke. */
export interface StudentAction {
  atMs: SimMs
  kind: string
  isPrompted: boolean
}

export interface SeatDecisionQuality {
  seat: number
  node: NodeId
  /** The decisions that count. */
  decisions: readonly Decision[]
  /** How many of the late decisions the student still answered. */
  lateAnswers: number
  actions: readonly StudentAction[]
}

export interface DecisionQualityWatcher {
  /** Call from the simulation's sink with each fact, in order. */
  onFact(fact: Fact): void
  /** Returns the results so far for each seat that a student has played. Open offers are not counted. */
  result(): SeatDecisionQuality[]
  /** Returns the decisions of all students so far, including those who have since lost their seat to a latecomer. */
  decisions(): NodeDecision[]
  /** Returns the wrong moves of bots that were given a misconception. They explain violations, but cost no star. */
  botMistakes(): readonly NodeDecision[]
  /** Returns students' moves that were wrong when a paused or slow node performed them. They cost no star either. */
  delayedMistakes(): NodeDecision[]
}

export interface NodeDecision extends Decision {
  node: NodeId
}

/** Per-seat state, which the functions below mutate. */
interface SeatState {
  decisions: Decision[]
  delayedMistakes: NodeDecision[]
  /** Offers that await the student, without duplicate keys. */
  open: DecisionOffer[]
  /** Events of the current millisecond, which automated rules may still handle. */
  newEvents: ObservedEvent[]
  /** The inbox numbers of the messages that automated rules have handled since offers were last opened. */
  handledByRules: Set<number>
  /** The latest offers that timed out. An answer to one is late, but not unprompted. */
  overdue: DecisionOffer[]
  /** The offers that were recorded as late decisions. */
  late: WeakSet<DecisionOffer>
  /** The open offers on which no rule would act any more after the student had answered another. */
  suspended: WeakSet<DecisionOffer>
  lateAnswers: number
  /** The offer answered last, and how many more actions its answer may take. */
  lastAnswered: { offer: DecisionOffer; actionsLeft: number } | null
  provocation: Provocation
  recentStates: RecentStates
  waits: Waits
  /** The unprompted actions, by kind and target, that have not cancelled a right answer yet. */
  unprompted: Set<string>
  actions: StudentAction[]
  /** The node's total running time up to `lastMs`. */
  runningMs: number
  lastMs: SimMs
  isRunning: boolean
  /** Since when the node has been running without a processing delay. Null while it is not. */
  responsiveSinceMs: SimMs | null
  hadStudent: boolean
}

/** How many offers that timed out are remembered. */
const OVERDUE_MAX = 32

const newSeat = (mission: Mission, node: NodeId): SeatState => ({
  decisions: [],
  delayedMistakes: [],
  open: [],
  newEvents: [],
  handledByRules: new Set(),
  overdue: [],
  late: new WeakSet(),
  suspended: new WeakSet(),
  lateAnswers: 0,
  lastAnswered: null,
  provocation: new Provocation(mission, node),
  recentStates: new RecentStates(mission),
  waits: new Waits(mission),
  unprompted: new Set(),
  actions: [],
  runningMs: 0,
  lastMs: 0,
  isRunning: true,
  responsiveSinceMs: -1,
  hadStudent: false,
})

const isStudentPlaying = (node: NodeWorld): boolean => node.playedBy === 'student' && node.isUp

/**
 * Turns new events into offers. A repeated offer replaces the earlier one. It retains its start time, unless the
 * student's answer to another offer made it impossible to answer in between.
 */
function openOffers(mission: Mission, seat: SeatState, node: NodeWorld): void {
  seat.handledByRules.clear()
  for (const nodeEvent of seat.newEvents.splice(0)) {
    const offer = offerOf(mission, node, nodeEvent, seat.runningMs)
    if (offer === null) continue
    const before = seat.open.find(({ key }) => key === offer.key)
    if (before !== undefined) {
      if (!seat.suspended.has(before)) offer.openedAtRunningMs = before.openedAtRunningMs
      offer.isProvoked &&= before.isProvoked
    }
    seat.open = [...seat.open.filter(other => other !== before), offer]
  }
}

/**
 * Opens the offers that no fact has opened yet, as they were before a student's action. The action has already marked
 * its message as handled, so no rule would act on that message any more. If an automated rule had handled it before,
 * it stays handled.
 */
function openOffersBefore(mission: Mission, seat: SeatState, node: NodeWorld, { action }: FactOf<'acted'>): void {
  if (action.message === undefined || seat.handledByRules.has(action.message)) return openOffers(mission, seat, node)
  seat.newEvents = seat.newEvents.map(({ event, ...observed }) => ({ ...observed, event: eventBefore(event, action) }))
  openOffers(mission, seat, { ...node, self: stateBefore(node.self, action) })
}

/**
 * Advances the seat to `nowMs`, and records offers open for `DECISION_TIMEOUT_MS` as decisions to do nothing. `clockMs`
 * reads the node's clock.
 */
function advanceTime(mission: Mission, seat: SeatState, node: NodeWorld, nowMs: SimMs, clockMs: () => ClockMs): void {
  const lastAction = seat.actions.at(-1)
  if (nowMs > seat.lastMs && lastAction?.atMs === seat.lastMs && lastAction.isPrompted)
    for (const offer of seat.open)
      if (pendingActions(mission, node.level, node.self, offer.event).length === 0) seat.suspended.add(offer)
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
    if (decision === null || decision.mistake === null || seat.waits.covers(offer)) continue
    seat.decisions.push(decision)
    seat.late.add(offer)
  }
  seat.overdue = [...seat.overdue, ...due].slice(-OVERDUE_MAX)
}

function updateMachineState(seat: SeatState, node: NodeWorld, nowMs: SimMs): void {
  seat.isRunning = node.isUp && node.pausedAtMs === null
  if (!seat.isRunning || node.processingMs > 0) seat.responsiveSinceMs = null
  else seat.responsiveSinceMs ??= nowMs
}

/** Returns whether a rule would take this kind of action now. It may have become due without a new event. */
function isAskedNow(mission: Mission, { level, self }: NodeWorld, { action }: FactOf<'acted'>): boolean {
  const before = stateBefore(self, action)
  return [
    ...pendingTasks(mission, level, before).map(task => task.action),
    ...pendingActions(mission, level, before, { on: 'start', restarted: false }),
  ].some(asked => asked?.kind === action.kind && asked.request === action.request && asked.message === action.message)
}

const hasIntegerField = ({ protocol }: Mission, kind: string): boolean =>
  Object.values(protocol.actions[kind]?.fields ?? {}).some(({ type }) => type === 'integer')

/** Returns whether an action sets a number that no button offers, such as the timeout that a rule draws. */
const isSetting = (mission: Mission, kind: string): boolean =>
  mission.protocol.actions[kind]?.isNeverOffered === true && hasIntegerField(mission, kind)

/** Updates the offers after a student's action. Returns the open offer that it answers, if any. */
function matchAction(
  mission: Mission,
  seat: SeatState,
  node: NodeWorld,
  fact: FactOf<'acted'>,
): DecisionOffer | undefined {
  const { action, atMs } = fact
  const { request, kind } = action
  if (isSetting(mission, kind)) {
    seat.provocation.onAction(node.self, atMs, true)
    seat.actions.push({ atMs, kind, isPrompted: false })
    return undefined
  }
  const inTime = findAnsweredOffer(mission, node.self, seat.open, action)
  const answered = inTime ?? findAnsweredOffer(mission, node.self, seat.overdue, action)
  // A late reply may have changed what a request needs, so one action closes all offers about that request.
  const remains = ({ key, ruleActions }: DecisionOffer): boolean =>
    key !== answered?.key &&
    (request === undefined || ruleActions.length === 0 || ruleActions.some(other => other.request !== request))
  seat.open = seat.open.filter(remains)
  // A repeating timer leaves many late decisions behind, and one action makes up for only one of them.
  const endsLateWait = seat.waits.onAction(action)
  if (endsLateWait || seat.overdue.some(offer => !remains(offer) && seat.late.has(offer))) seat.lateAnswers++
  seat.overdue = seat.overdue.filter(remains)
  const last = seat.lastAnswered !== null && answersOffer(action, seat.lastAnswered.offer) ? seat.lastAnswered : null
  const prompt = answered ?? (last !== null && last.actionsLeft-- > 0 ? last.offer : undefined)
  if (answered !== undefined) seat.lastAnswered = { offer: answered, actionsLeft: answered.ruleActions.length - 1 }
  const isAsked = prompt !== undefined || isAskedNow(mission, node, fact)
  if (!isAsked && last === null)
    seat.unprompted.add(JSON.stringify([kind, action.message, 'peer' in action ? action.peer : null]))
  const isPrompted = isAsked && !(prompt?.isProvoked ?? seat.provocation.isResponse(fact))
  seat.provocation.onAction(node.self, atMs, !isPrompted)
  seat.actions.push({ atMs, kind, isPrompted })
  return inTime
}

/** Evaluates a student's action. One that was sound at any time of the grace period counts as sound. */
function evaluateWithGrace(
  mission: Mission,
  seat: SeatState,
  node: NodeWorld,
  fact: FactOf<'acted'>,
  offer: DecisionOffer | undefined,
): Decision | null {
  const decision = evaluateAction(mission, node, fact, offer)
  if (decision === null || decision.mistake === null) return decision
  const { message, request } = fact.action
  const wasSound = seat.recentStates
    .before(fact.atMs, node.self)
    .filter(({ inbox }) => message === undefined || inbox.some(({ n }) => n === message))
    .filter(({ requests }) => request === undefined || requests.some(({ n }) => n === request))
    .map(self => evaluateAction(mission, { ...node, self }, fact, offer && { ...offer, isDecision: true }))
    .some(earlier => earlier?.mistake === null)
  return wasSound ? { ...decision, mistake: null } : decision
}

/** A delayed action was queued behind messages that the student could not see, so it is not held against them. */
const wasDelayed = ({ responsiveSinceMs }: SeatState, atMs: SimMs): boolean =>
  responsiveSinceMs === null || responsiveSinceMs === atMs

/**
 * Records a wait as a decision, if it counts. A wait changes nothing, so it is never unprompted and provokes nothing.
 */
function recordWait(seat: SeatState, { level, self }: NodeWorld, fact: FactOf<'acted'>): void {
  const decision = seat.waits.evaluate(fact, {
    level,
    states: seat.recentStates.before(fact.atMs, self),
    runningMs: seat.runningMs,
    lateOffers: seat.overdue.filter(offer => seat.late.has(offer)),
    wasDelayed: wasDelayed(seat, fact.atMs),
  })
  if (decision !== null) seat.decisions.push(decision)
}

/** Records a student's action as a decision, if it counts. */
function recordAction(mission: Mission, seat: SeatState, node: NodeWorld, fact: FactOf<'acted'>): void {
  const causeCount = seat.unprompted.size
  const offer = matchAction(mission, seat, node, fact)
  const decision = evaluateWithGrace(mission, seat, node, fact, offer)
  if (decision === null) return
  const { about, choice, mistake, atMs } = decision
  // A slider passes through wrong values on its way, so only the last of quick successive changes is evaluated.
  if (about === 'start' && hasIntegerField(mission, choice))
    seat.decisions = seat.decisions.filter(
      other => other.about !== about || other.choice !== choice || atMs - other.atMs >= DECISION_TIMEOUT_MS,
    )
  if (mistake !== null) {
    if (wasDelayed(seat, atMs)) seat.delayedMistakes.push({ ...decision, node: fact.node })
    else seat.decisions.push(decision)
    // Repeating a sound action is taken for a double click. Each repetition of a wrong one can do more harm.
    if (seat.actions.at(-1)?.isPrompted === false && seat.unprompted.size === causeCount)
      seat.unprompted.add(String(fact.n))
  } else if (offer?.isProvoked === false) {
    // An unprompted action also provokes through the node's state: suspecting a live peer leads to an offer to trust it
    // again. Each therefore cancels one right answer.
    const [cause] = seat.unprompted
    if (cause === undefined) seat.decisions.push(decision)
    else seat.unprompted.delete(cause)
  }
}

/** Returns the decision behind an action of a misconception's rule, if it is wrong. */
function findBotMistake(mission: Mission, node: NodeWorld, fact: FactOf<'acted'>): NodeDecision[] {
  const replacedRules = mission.protocol.misconceptions[node.misconception ?? '']?.replaces ?? {}
  const decision = (fact.rule ?? '') in replacedRules ? evaluateAction(mission, node, fact, undefined) : null
  return decision?.mistake ? [{ ...decision, node: fact.node }] : []
}

/**
 * Measures decision quality in a live simulation, without modifying it. `getSim` is first called when a fact arrives.
 * If `onlySeat` is given, the other seats are not evaluated.
 */
export function watchDecisionQuality(
  mission: Mission,
  getSim: () => Simulation,
  onlySeat?: number,
): DecisionQualityWatcher {
  const seats: SeatState[] = []
  const formerDecisions: NodeDecision[] = []
  const botMistakes: NodeDecision[] = []
  const decisionsAt = (seat: number): NodeDecision[] =>
    withoutExcessWaits(seats[seat]?.decisions ?? []).map(decision => ({ ...decision, node: getSim().ids[seat] ?? '' }))
  return {
    decisions: () => [...formerDecisions, ...seats.flatMap((_, seat) => decisionsAt(seat))],
    botMistakes: () => botMistakes,
    delayedMistakes: () => seats.flatMap(({ delayedMistakes }) => delayedMistakes),
    onFact(fact) {
      const sim = getSim()
      // A latecomer is not accountable for the seat's previous student.
      if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') {
        formerDecisions.push(...decisionsAt(sim.ids.indexOf(fact.node)))
        seats[sim.ids.indexOf(fact.node)] = newSeat(mission, fact.node)
      }
      for (const [index, node] of sim.world.nodes.entries()) {
        if (onlySeat !== undefined && index !== onlySeat) continue
        const seat = (seats[index] ??= newSeat(mission, node.self.id))
        if (isStudentPlaying(node)) seat.hadStudent = true
        const isGraded = isStudentPlaying(node) && !isAdversary(mission, node.self)
        if (!isGraded) {
          seat.open = []
          seat.newEvents = []
        }
        if (fact.kind === 'acted' && fact.rule === null && fact.node === node.self.id)
          openOffersBefore(mission, seat, node, fact)
        advanceTime(mission, seat, node, fact.atMs, () => sim.self(index).clockMs)
        updateMachineState(seat, node, fact.atMs)
        seat.provocation.onFact(fact, node.self, sim.world.settings.syncMs)
        if (fact.node !== node.self.id) continue
        if (isAdversary(mission, node.self)) {
          // Grading replays the round without the unprompted actions, and must keep these.
          if (fact.kind === 'acted' && fact.rule === null && !isWait(fact.action))
            seat.actions.push({ atMs: fact.atMs, kind: fact.action.kind, isPrompted: true })
          continue
        }
        if (fact.kind === 'acted' && node.misconception !== null)
          botMistakes.push(...findBotMistake(mission, node, fact))
        if (!isGraded) continue
        if (fact.kind === 'acted' && isWait(fact.action)) {
          recordWait(seat, node, fact)
          continue
        }
        if (fact.kind === 'acted' && fact.rule === null) recordAction(mission, seat, node, fact)
        else if (fact.kind === 'acted' && fact.action.message !== undefined)
          seat.handledByRules.add(fact.action.message)
        seat.recentStates.onFact(fact, node.self)
        const event = nodeEventOf(node.self, fact)
        if (event !== null) seat.newEvents.push({ event, fact: fact.n, isProvoked: seat.provocation.isProvoked })
      }
    },
    result: () =>
      seats.flatMap(({ hadStudent, decisions, lateAnswers, actions }, seat) =>
        hadStudent
          ? [{ seat, node: getSim().ids[seat] ?? '', decisions: withoutExcessWaits(decisions), lateAnswers, actions }]
          : [],
      ),
  }
}

/** Computes decision quality up to `endMs` by replaying a recording. See `watchReplayInSteps`. */
export function* computeDecisionQualityInSteps(
  recording: Recording,
  mission: Mission,
  endMs: SimMs,
  onlySeat?: number,
): Generator<void, SeatDecisionQuality[], void> {
  const watcher = yield* watchReplayInSteps(recording, mission, endMs, getSim =>
    watchDecisionQuality(mission, getSim, onlySeat),
  )
  return watcher.result()
}

/** Returns whether a decision is to do nothing when something had to be done. */
export const isLate = ({ choice, mistake }: Decision): boolean => mistake !== null && choice === 'nothing'

/** Returns whether a decision is an action that a correct node could not have taken. */
export const isWrongMove = ({ choice, mistake }: Decision): boolean => mistake !== null && choice !== 'nothing'

export const countMoves = (decisions: readonly Decision[]): MoveCounts => ({
  right: decisions.filter(({ mistake }) => mistake === null).length,
  wrong: decisions.filter(isWrongMove).length,
  late: decisions.filter(isLate).length,
})

/** Adds up counts of moves. */
export const sumMoves = (counts: readonly MoveCounts[]): MoveCounts => ({
  right: counts.reduce((sum, { right }) => sum + right, 0),
  wrong: counts.reduce((sum, { wrong }) => sum + wrong, 0),
  late: counts.reduce((sum, { late }) => sum + late, 0),
})

/** Returns a seat's counts and its first few unsound decisions. */
export const summarizeQuality = ({ decisions }: SeatDecisionQuality): QualitySummary => ({
  moves: countMoves(decisions),
  mistakes: decisions.filter(other => other.mistake !== null).slice(0, MISTAKES_LISTED_MAX),
})

/** Returns the summary so far for one seat, or null if no student has played it. */
export function qualitySummaryForSeat(
  watch: Pick<DecisionQualityWatcher, 'result'>,
  seat: number,
): QualitySummary | null {
  const own = watch.result().find(other => other.seat === seat)
  return own === undefined ? null : summarizeQuality(own)
}
