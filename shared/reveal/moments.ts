import type { Decision } from '../analysis/decisions/judge-decision.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { FactNo, Level, RoundStart, Self, MissionTypes, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import type { Onlooker } from './play-again.ts'
import type { DecisionReview } from '../sim/model/shown/screen.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'
import { eventOf } from '../analysis/decisions/offers.ts'
import { openQuestions } from '../analysis/decisions/open-questions.ts'
import { truthOf } from './truth.ts'
import { waitingActs } from '../analysis/decisions/pending-rules.ts'
import { watchEarned } from '../analysis/earned.ts'
import { watchQuality } from '../analysis/decisions/decision-quality.ts'

/**
 * Finds the moments of a round that mattered for one seat. Each decision is evaluated twice: against what the node
 * knew, and against the true state. This separates a lucky risk from a good decision, and a sound decision with a bad
 * outcome from a mistake.
 */

type Verdict = 'good' | 'unknowable' | 'luck' | 'mistake'

export type Moment = {
  atMs: SimMs
  /** Null if the student did not cause it. */
  verdict: Verdict | null
  /** The points that it cost the cluster. */
  cost: number
} & (
  | { kind: 'decision'; action: string; review: DecisionReview; broke: string | null; isByRule: boolean }
  /**
   * The student ignored something for ten seconds. `buttonLabel` names the action that a correct rule would have taken.
   */
  | { kind: 'passed'; what: string; key: string }
  /**
   * A client timed out at this node. `hold` is the request's last status text, or null if the node was paused. `price`
   * is the mission's penalty. `isByRule` means that rules served the clients and the screen showed no requests.
   */
  | { kind: 'left'; command: string; hold: string | null; key: string | null; price: number; isByRule: boolean }
  /**
   * The cluster lost `points` against the reference score while `unserved` clients timed out, `unservedHere` of them at
   * this node.
   */
  | { kind: 'slump'; untilMs: SimMs; points: number; unserved: number; here: number }
  | { kind: 'breach'; violation: FactOf<'breached'> }
)

/** Returns true if correct rules would have acted differently. */
export const isDoubtful = ({ verdict }: Moment): boolean => verdict === 'luck' || verdict === 'mistake'

type Decided = Extract<Moment, { kind: 'decision' }>

/**
 * Facts at a node within this time after a decision, such as the write or the reply, are attributed to the decision.
 */
const FOLLOWS_MS = 200
/** A student is not blamed for a button that became available less than this long before the client timed out. */
const REACTION_MS = 6_000
/** Resisting a wrong action for this long counts as a decision. */
const TEMPTS_MS = 10_000

const verdictOf = (isSound: boolean, { suitedActual: fitted }: DecisionReview): Verdict =>
  isSound ? (fitted ? 'good' : 'unknowable') : fitted ? 'luck' : 'mistake'

/**
 * Returns true if the same omission was reported in the last 30 s, so that five ignored heartbeats of one peer count
 * once.
 */
const isAlreadyReported = (moments: readonly Moment[], what: string, atMs: SimMs): boolean =>
  moments.some(one => one.kind === 'passed' && one.what === what && atMs - one.atMs < 30_000)

/** Returns the label of an action's button. For a choice, it is the label of the chosen option. */
function keyOf({ actions }: Mission, self: Self, action: MissionTypes['action']): string {
  const spec = actions[action.kind]
  const [, word] = Object.entries(action).find(([name]) => spec?.fields[name]?.type === 'choice') ?? []
  return (word === undefined ? undefined : spec?.optionLabel?.(self, String(word)).label) ?? spec?.label(self) ?? ''
}

/** Emits a moment for each client that times out at a seat. */
function watchLeft(
  mission: Mission,
  seat: number,
  emit: (moment: Moment) => void,
): Required<Pick<Onlooker, 'onFact' | 'look'>> {
  /** By request: its text at the last sample, and since when its button has been available. */
  const tickets = new Map<number, { command: string; waitReason: string; key: string | null; sinceMs: SimMs }>()
  return {
    look(sim) {
      const node = sim.world.nodes[seat]
      const self = sim.self(seat)
      if (node?.isUp !== true || node.playedBy !== 'student') return tickets.clear()
      if (self.requests.length === 0) return
      const actions = openQuestions(mission, node.level, self).flatMap(({ action }) => action ?? [])
      for (const request of self.requests) {
        const action = actions.find(one => one.request === request.n)
        const key = action !== undefined && node.pausedAtMs === null ? keyOf(mission, self, action) : null
        const before = tickets.get(request.n)
        tickets.set(request.n, {
          ...mission.describeRequest(self, request),
          key,
          sinceMs: before?.key === key ? before.sinceMs : sim.world.nowMs,
        })
      }
    },
    onFact(fact, sim) {
      const ticket = fact.kind === 'expired' && fact.node === sim.ids[seat] ? tickets.get(fact.local ?? -1) : undefined
      if (ticket === undefined) return
      const key = fact.atMs - ticket.sinceMs >= REACTION_MS ? ticket.key : null
      const hold = sim.world.nodes[seat]?.pausedAtMs === null ? ticket.waitReason : null
      emit({
        kind: 'left',
        atMs: fact.atMs,
        verdict: key === null ? null : 'mistake',
        cost: 0,
        price: mission.pay.priceOf?.(null, sim.self(seat).timings) ?? 0,
        command: ticket.command,
        hold,
        isByRule: sim.world.nodes[seat]?.level === 'L3',
        key,
      })
    },
  }
}

/**
 * Detects a wrong action that was tempting for a long time. `result` returns the first such moment, unless the student
 * took the action later.
 */
function watchRestraint({ debrief }: Mission, seat: number) {
  let sinceMs: SimMs | null = null
  let resisted: Decided | null = null
  return {
    onTimer(atMs: SimMs, sim: Simulation): void {
      const tempting = debrief?.temptation?.(sim.self(seat), truthOf(sim)) ?? null
      sinceMs = tempting === null ? null : (sinceMs ?? atMs)
      if (tempting !== null && sinceMs !== null && atMs - sinceMs >= TEMPTS_MS)
        resisted ??= {
          kind: 'decision',
          atMs: sinceMs,
          verdict: 'good',
          cost: 0,
          broke: null,
          isByRule: false,
          ...tempting,
        }
    },
    result: (doubtful: readonly Decision[]): Decided[] =>
      resisted === null || doubtful.some(({ choice, atMs }) => choice === resisted?.action && atMs >= resisted.atMs)
        ? []
        : [resisted],
  }
}

/** Collects all moments of a seat. Call `result` once, at the end. It returns them in chronological order. */
export function watchMoments(mission: Mission, round: RoundStart, seat: number): Onlooker & { result(): Moment[] } {
  let running: Simulation
  let others: Moment[] = []
  const quality = watchQuality(mission, () => running)
  const earned = watchEarned(mission, round)
  const left = watchLeft(mission, seat, moment => others.push(moment))
  const restraint = watchRestraint(mission, seat)
  const decided = new Map<FactNo, Decided>()
  /** The time of each of the node's facts, and the prompts of those that called for an action. */
  const timesMs = new Map<FactNo, SimMs>()
  const prompts = new Map<FactNo, { what: string; key: string }>()
  const doubtful = (): Decision[] =>
    quality
      .result()
      .find(one => one.seat === seat)
      ?.decisions.filter(({ agreed }) => !agreed) ?? []

  function onViolation(violation: FactOf<'breached'>, cost: number): void {
    const witnessMs = [...violation.before, ...violation.because].flatMap(n => timesMs.get(n) ?? [])
    const cause = doubtful()
      .flatMap(({ fact }) => decided.get(fact) ?? [])
      .findLast(({ atMs }) => witnessMs.some(ms => ms >= atMs && ms - atMs <= FOLLOWS_MS))
    if (cause === undefined) others.push({ kind: 'breach', atMs: violation.atMs, verdict: null, cost, violation })
    else {
      cause.cost += cost
      cause.broke ??= violation.claim
    }
  }
  function takeOwn(fact: Fact, sim: Simulation, { level, playedBy }: NodeWorld): void {
    timesMs.set(fact.n, fact.atMs)
    if (fact.kind === 'seat-changed' && fact.reason === 'latecomer') {
      decided.clear()
      others = others.filter(({ kind }) => kind === 'breach')
    }
    if (playedBy !== 'student') return
    const self = sim.self(seat)
    if (fact.kind === 'timer' && level !== 'L3') restraint.onTimer(fact.atMs, sim)
    // At L3 the rules act with the student's parameters.
    if (fact.kind === 'acted' && (fact.rule === null || level === 'L3')) {
      const review = mission.debrief?.review(self, fact.action, truthOf(sim)) ?? null
      if (review !== null)
        decided.set(fact.n, {
          kind: 'decision',
          atMs: fact.atMs,
          // A parameter change is evaluated by the metrics instead.
          verdict:
            fact.rule === null && mission.actions[fact.action.kind]?.currentValues === undefined
              ? verdictOf(true, review)
              : null,
          isByRule: fact.rule !== null,
          cost: 0,
          action: fact.action.kind,
          review,
          broke: null,
        })
    }
    const prompt = promptOf(mission, level, self, fact)
    if (prompt !== null) prompts.set(fact.n, prompt)
  }
  return {
    look: left.look,
    onFact(fact, sim) {
      running = sim
      quality.onFact(fact)
      left.onFact(fact, sim)
      const before = fact.kind === 'breached' ? earned.result(fact.atMs).wrong : 0
      earned.onFact(fact)
      if (fact.kind === 'breached') {
        const { wrong, wrongCosts } = earned.result(fact.atMs)
        onViolation(fact, (wrong - before) * wrongCosts)
      }
      const node = sim.world.nodes[seat]
      if (node !== undefined && fact.node === node.self.id) takeOwn(fact, sim, node)
    },
    result() {
      for (const { fact, atMs, choice } of doubtful()) {
        const moment = decided.get(fact)
        const prompt = prompts.get(fact)
        if (moment !== undefined) moment.verdict = moment.broke === null ? verdictOf(false, moment.review) : 'mistake'
        else if (choice === 'nothing' && prompt !== undefined && !isAlreadyReported(others, prompt.what, atMs))
          others.push({ kind: 'passed', atMs, verdict: 'mistake', cost: 0, ...prompt })
      }
      return [...decided.values(), ...restraint.result(doubtful()), ...others].toSorted((a, b) => a.atMs - b.atMs)
    },
  }
}

/**
 * Returns the on-screen text of a fact that calls for an action, and the label of that action's button. Otherwise null.
 */
function promptOf(mission: Mission, level: Level, self: Self, fact: Fact): { what: string; key: string } | null {
  const event = eventOf(self, fact)
  if (event === null) return null
  const action = waitingActs(mission, level, self, event).find(
    ({ kind }) => mission.actions[kind]?.shortcut !== undefined,
  )
  if (action === undefined) return null
  const key = keyOf(mission, self, action)
  const request = self.requests.find(({ n }) => n === action.request)
  if (request !== undefined) return { what: mission.describeRequest(self, request).command, key }
  return {
    what:
      event.on === 'message' ? mission.describeMessage(self, event.letter).text : (mission.view(self).prompt ?? key),
    key,
  }
}
