// Finds the moments of a round that mattered for one seat. Each decision is evaluated twice: against what the node
// knew, and against the true state. This separates a lucky risk from a good decision, and a sound decision with a bad
// outcome from a mistake.

import type { Decision } from '../analysis/decisions/evaluate-decision.ts'
import { countMoves } from '../analysis/decisions/decision-quality.ts'
import type { MoveCounts, RoundResult, RootCause } from '../sim/model/results.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { FactNo, Level, NodeId, RoundStart, Self, MissionTypes, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import type { ReplayObserver } from './observed-replay.ts'
import type { DecisionReview } from '../sim/model/view/screen.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Simulation } from '../sim/simulation.ts'
import { nodeEventOf } from '../analysis/decisions/offers.ts'
import { pendingTasks } from '../analysis/decisions/pending-tasks.ts'
import { groundTruthOf } from './truth.ts'
import { pendingActions } from '../analysis/decisions/pending-rules.ts'
import { watchResult } from '../analysis/stars.ts'
import { isWait } from '../sim/model/wait.ts'

type Verdict = 'good' | 'unknowable' | 'luck' | 'mistake'

export type Moment = {
  atMs: SimMs
  /** Null if the student did not cause it. */
  verdict: Verdict | null
} & (
  | { kind: 'decision'; action: string; review: DecisionReview; violatedInvariant: string | null; isByRule: boolean }
  /**
   * The student ignored something for ten seconds. `buttonLabel` names the action that a correct rule would have taken.
   */
  | { kind: 'passed'; subject: string; buttonLabel: string }
  /**
   * A client timed out at this node. `hold` is the request's last status text, or null if the node was paused.
   * `isByRule` means that rules served the clients and the screen showed no requests.
   */
  | { kind: 'left'; command: string; hold: string | null; buttonLabel: string | null; isByRule: boolean }
)

/** Returns true if correct rules would have acted differently. */
export const isUnsound = ({ verdict }: Moment): boolean => verdict === 'luck' || verdict === 'mistake'

type DecisionMoment = Extract<Moment, { kind: 'decision' }>

/**
 * Facts at a node within this time after a decision, such as the write or the reply, are attributed to the decision.
 */
const CONSEQUENCE_WINDOW_MS = 200
/** A student is not blamed for a button that became available less than this long before the client timed out. */
const REACTION_MS = 6_000
/** Resisting a wrong action for this long counts as a decision. */
const TEMPTATION_MS = 10_000

const verdictOf = (isSound: boolean, { suitedActual }: DecisionReview): Verdict =>
  isSound ? (suitedActual ? 'good' : 'unknowable') : suitedActual ? 'luck' : 'mistake'

/**
 * Returns true if the same omission was reported in the last 30 s, so that five ignored heartbeats of one peer count
 * once.
 */
const isAlreadyReported = (moments: readonly Moment[], subject: string, atMs: SimMs): boolean =>
  moments.some(item => item.kind === 'passed' && item.subject === subject && atMs - item.atMs < 30_000)

/** Returns the label of an action's button. For a choice, it is the label of the chosen option. */
function buttonLabelOf({ protocol: { actions } }: Mission, self: Self, action: MissionTypes['action']): string {
  const spec = actions[action.kind]
  const [, choice] = Object.entries(action).find(([name]) => spec?.fields[name]?.type === 'choice') ?? []
  return (choice === undefined ? undefined : spec?.optionLabel?.(self, String(choice)).label) ?? spec?.label(self) ?? ''
}

/** Emits a moment for each client that times out at a seat. */
function watchUnserved(
  mission: Mission,
  seat: number,
  emit: (moment: Moment) => void,
): Required<Pick<ReplayObserver, 'onFact' | 'onSample'>> {
  /** By request: its text at the last sample, and since when its button has been available. */
  const tickets = new Map<number, { command: string; waitReason: string; buttonLabel: string | null; sinceMs: SimMs }>()
  return {
    onSample(sim) {
      const node = sim.world.nodes[seat]
      const self = sim.self(seat)
      if (node?.isUp !== true || node.playedBy !== 'student') return tickets.clear()
      if (self.requests.length === 0) return
      const actions = pendingTasks(mission, node.level, self).flatMap(({ action }) => action ?? [])
      for (const request of self.requests) {
        const action = actions.find(item => item.request === request.n)
        const buttonLabel =
          action !== undefined && node.pausedAtMs === null ? buttonLabelOf(mission, self, action) : null
        const before = tickets.get(request.n)
        tickets.set(request.n, {
          ...mission.view.describeRequest(self, request),
          buttonLabel,
          sinceMs: before?.buttonLabel === buttonLabel ? before.sinceMs : sim.world.nowMs,
        })
      }
    },
    onFact(fact, sim) {
      const ticket = fact.kind === 'expired' && fact.node === sim.ids[seat] ? tickets.get(fact.local ?? -1) : undefined
      if (ticket === undefined) return
      const buttonLabel = fact.atMs - ticket.sinceMs >= REACTION_MS ? ticket.buttonLabel : null
      const hold = sim.world.nodes[seat]?.pausedAtMs === null ? ticket.waitReason : null
      emit({
        kind: 'left',
        atMs: fact.atMs,
        verdict: buttonLabel === null ? null : 'mistake',
        command: ticket.command,
        hold,
        isByRule: sim.world.nodes[seat]?.level === 'L3',
        buttonLabel,
      })
    },
  }
}

/**
 * Detects a wrong action that was tempting for a long time. `result` returns the first such moment, unless the student
 * took the action later.
 */
function watchRestraint({ debrief: { reviewer: debrief } }: Mission, seat: number) {
  let sinceMs: SimMs | null = null
  let resisted: DecisionMoment | null = null
  return {
    onTimer(atMs: SimMs, sim: Simulation): void {
      const tempting = debrief?.temptation?.(sim.self(seat), groundTruthOf(sim)) ?? null
      sinceMs = tempting === null ? null : (sinceMs ?? atMs)
      if (tempting !== null && sinceMs !== null && atMs - sinceMs >= TEMPTATION_MS)
        resisted ??= {
          kind: 'decision',
          atMs: sinceMs,
          verdict: 'good',
          violatedInvariant: null,
          isByRule: false,
          ...tempting,
        }
    },
    result: (unsoundDecisions: readonly Decision[]): DecisionMoment[] =>
      resisted === null ||
      unsoundDecisions.some(({ choice, atMs }) => choice === resisted?.action && atMs >= resisted.atMs)
        ? []
        : [resisted],
  }
}

/** How a round went for a seat and for its cluster. */
export interface SeatReview {
  /** In chronological order. */
  moments: readonly Moment[]
  moves: MoveCounts
  result: RoundResult
  /** The root causes of the cluster's violations, in the order of `compareCauses`. */
  causes: readonly RootCause[]
}

/** Collects all moments of a seat, and the results. Call `result` once, at the end. */
export function watchMoments(
  mission: Mission,
  round: RoundStart,
  seat: number,
): ReplayObserver & { result(): SeatReview } {
  let currentSim: Simulation
  let others: Moment[] = []
  const results = watchResult(mission, round, () => currentSim)
  const unserved = watchUnserved(mission, seat, moment => others.push(moment))
  const restraint = watchRestraint(mission, seat)
  const decisionMoments = new Map<FactNo, DecisionMoment>()
  /** The time of each of the node's facts, and the prompts of those that called for an action. */
  const timesMs = new Map<FactNo, SimMs>()
  const prompts = new Map<FactNo, { subject: string; buttonLabel: string }>()
  const decisions = (): readonly Decision[] =>
    results.quality.result().find(item => item.seat === seat)?.decisions ?? []
  const unsoundDecisions = (): Decision[] => decisions().filter(({ isSound }) => !isSound)

  /** Marks the seat's wrong moves behind a cause: the one that it names, and repetitions that a witness cites. */
  function markViolations({ decision, effect, violations }: RootCause, node: NodeId | undefined): void {
    if (decision.kind !== 'wrong-move' || decision.node !== node) return
    const repetitions = unsoundDecisions().filter(({ choice }) => choice === decision.move.action.kind)
    const mark = (move: FactNo | undefined, invariant: string): void => {
      const moment = decisionMoments.get(move ?? -1)
      if (moment !== undefined) moment.violatedInvariant ??= invariant
    }
    mark(decision.move.n, effect.invariant)
    for (const { before, because, invariant } of violations) {
      const witnessMs = [...before, ...because].flatMap(n => timesMs.get(n) ?? [])
      const cited = repetitions.findLast(({ atMs }) =>
        witnessMs.some(ms => ms >= atMs && ms - atMs <= CONSEQUENCE_WINDOW_MS),
      )
      mark(cited?.fact, invariant)
    }
  }
  function onOwnFact(fact: Fact, sim: Simulation, { level, playedBy }: NodeWorld): void {
    timesMs.set(fact.n, fact.atMs)
    if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') {
      decisionMoments.clear()
      others = []
    }
    if (playedBy !== 'student') return
    const self = sim.self(seat)
    if (fact.kind === 'timer' && level !== 'L3') restraint.onTimer(fact.atMs, sim)
    // At help level L3 the student only sets parameters, so the actions of the rules are reviewed too.
    if (fact.kind === 'acted' && !isWait(fact.action) && (fact.rule === null || level === 'L3')) {
      const review = mission.debrief.reviewer?.review(self, fact.action, groundTruthOf(sim)) ?? null
      if (review !== null)
        decisionMoments.set(fact.n, {
          kind: 'decision',
          atMs: fact.atMs,
          // A parameter change is evaluated by the metrics instead.
          verdict:
            fact.rule === null && mission.protocol.actions[fact.action.kind]?.currentValues === undefined
              ? verdictOf(true, review)
              : null,
          isByRule: fact.rule !== null,
          action: fact.action.kind,
          review,
          violatedInvariant: null,
        })
    }
    const prompt = promptOf(mission, level, self, fact)
    if (prompt !== null) prompts.set(fact.n, prompt)
  }
  return {
    onSample: unserved.onSample,
    onFact(fact, sim) {
      currentSim = sim
      results.onFact(fact)
      unserved.onFact(fact, sim)
      const node = sim.world.nodes[seat]
      if (node !== undefined && fact.node === node.self.id) onOwnFact(fact, sim, node)
    },
    result() {
      const causes = results.causes()
      for (const cause of causes) markViolations(cause, currentSim.ids[seat])
      for (const { fact, atMs, choice } of unsoundDecisions()) {
        const moment = decisionMoments.get(fact)
        const prompt = prompts.get(fact)
        if (moment !== undefined)
          moment.verdict = moment.violatedInvariant === null ? verdictOf(false, moment.review) : 'mistake'
        else if (choice === 'nothing' && prompt !== undefined && !isAlreadyReported(others, prompt.subject, atMs))
          others.push({ kind: 'passed', atMs, verdict: 'mistake', ...prompt })
      }
      const moments = [...decisionMoments.values(), ...restraint.result(unsoundDecisions()), ...others].toSorted(
        (a, b) => a.atMs - b.atMs,
      )
      return { moments, moves: countMoves(decisions()), result: results.result(), causes }
    },
  }
}

/**
 * Returns the on-screen text of a fact that calls for an action, and the label of that action's button. Otherwise null.
 */
function promptOf(
  mission: Mission,
  level: Level,
  self: Self,
  fact: Fact,
): { subject: string; buttonLabel: string } | null {
  const event = nodeEventOf(self, fact)
  if (event === null) return null
  const action = pendingActions(mission, level, self, event).find(
    ({ kind }) => mission.protocol.actions[kind]?.shortcut !== undefined,
  )
  if (action === undefined) return null
  const buttonLabel = buttonLabelOf(mission, self, action)
  const request = self.requests.find(({ n }) => n === action.request)
  if (request !== undefined) return { subject: mission.view.describeRequest(self, request).command, buttonLabel }
  return {
    subject:
      event.on === 'message'
        ? mission.view.describeMessage(self, event.message).text
        : (mission.view.student(self).prompt ?? buttonLabel),
    buttonLabel,
  }
}
