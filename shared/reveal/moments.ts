import type { Decision } from '../analysis/decisions/judge-decision.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { FactNo, Level, RoundStart, Self, Shape, SimMs } from '../sim/model/types.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import type { Onlooker } from './play-again.ts'
import type { Review } from '../sim/model/shown/screen.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'
import { eventOf } from '../analysis/decisions/offers.ts'
import { openQuestions } from '../analysis/decisions/open-questions.ts'
import { truthOf } from './truth.ts'
import { waitingActs } from '../analysis/decisions/pending-rules.ts'
import { watchEarned } from '../analysis/earned.ts'
import { watchQuality } from '../analysis/decisions/decision-quality.ts'

/**
 * The moments of a round that counted for one seat. A decision is judged twice: by what the node knew, and by what was
 * the case. So luck is called luck, and a sound decision that went wrong is no mistake.
 */

type Verdict = 'good' | 'unknowable' | 'luck' | 'mistake'

export type Moment = {
  atMs: SimMs
  /** Null for what was not the student's doing. */
  verdict: Verdict | null
  /** What the cluster paid for it, in points. */
  cost: number
} & (
  | { kind: 'decision'; action: string; review: Review; broke: string | null; isByRule: boolean }
  /** Something waited for ten seconds. `key`: what a good rule would have pressed. */
  | { kind: 'passed'; what: string; key: string }
  /**
   * A customer left this node. `hold`: what the ticket said last; null where the node stood still. `price`: what the
   * mission takes off for that. `isByRule`: rules served the customers, and the screen had no tickets.
   */
  | { kind: 'left'; command: string; hold: string | null; key: string | null; price: number; isByRule: boolean }
  /** The cluster lost `points` against par, while so many customers left, and so many of them `here`. */
  | { kind: 'slump'; untilMs: SimMs; points: number; unserved: number; here: number }
  | { kind: 'breach'; breach: FactOf<'breached'> }
)

/** Whether good rules would have done otherwise. */
export const isDoubtful = ({ verdict }: Moment): boolean => verdict === 'luck' || verdict === 'mistake'

type Decided = Extract<Moment, { kind: 'decision' }>

/** What follows a decision so soon at its node belongs to it: the write, the answer. In ms. */
const FOLLOWS_MS = 200
/** A key that came later than this before a customer left could not be pressed in time. In ms. */
const REACTION_MS = 6_000
/** To leave a wrong key alone for so long is a decision. In ms. */
const TEMPTS_MS = 10_000

const verdictOf = (isSound: boolean, { fitted }: Review): Verdict =>
  isSound ? (fitted ? 'good' : 'unknowable') : fitted ? 'luck' : 'mistake'

/** Whether the same thing was let pass within half a minute: five heartbeats of one suspect are one lapse. */
const isTold = (moments: readonly Moment[], what: string, atMs: SimMs): boolean =>
  moments.some(one => one.kind === 'passed' && one.what === what && atMs - one.atMs < 30_000)

/** What the key for an action says. Of answers that stand in a row it is the one that the action gives. */
function keyOf({ actions }: Scenario, self: Self, action: Shape['action']): string {
  const spec = actions[action.kind]
  const [, word] = Object.entries(action).find(([name]) => spec?.fields[name]?.type === 'choice') ?? []
  return (word === undefined ? undefined : spec?.option?.(self, String(word)).label) ?? spec?.label(self) ?? ''
}

/** Watches the customers who leave a seat unserved. */
function watchLeft(
  scenario: Scenario,
  seat: number,
  tell: (moment: Moment) => void,
): Required<Pick<Onlooker, 'take' | 'look'>> {
  /** By request: its ticket when it was last looked at, and since when a key could be pressed on it. */
  const tickets = new Map<number, { command: string; hold: string; key: string | null; sinceMs: SimMs }>()
  return {
    look(sim) {
      const node = sim.world.nodes[seat]
      const self = sim.self(seat)
      if (node?.up !== true || node.playedBy !== 'student') return tickets.clear()
      if (self.requests.length === 0) return
      const actions = openQuestions(scenario, node.level, self).flatMap(({ action }) => action ?? [])
      for (const request of self.requests) {
        const action = actions.find(one => one.request === request.n)
        const key = action !== undefined && node.pausedAtMs === null ? keyOf(scenario, self, action) : null
        const before = tickets.get(request.n)
        tickets.set(request.n, {
          ...scenario.tellRequest(self, request),
          key,
          sinceMs: before?.key === key ? before.sinceMs : sim.world.nowMs,
        })
      }
    },
    take(fact, sim) {
      const ticket = fact.kind === 'expired' && fact.node === sim.ids[seat] ? tickets.get(fact.local ?? -1) : undefined
      if (ticket === undefined) return
      const key = fact.atMs - ticket.sinceMs >= REACTION_MS ? ticket.key : null
      const hold = sim.world.nodes[seat]?.pausedAtMs === null ? ticket.hold : null
      tell({
        kind: 'left',
        atMs: fact.atMs,
        verdict: key === null ? null : 'mistake',
        cost: 0,
        price: scenario.pay.priceOf?.(null, sim.self(seat).timings) ?? 0,
        command: ticket.command,
        hold,
        isByRule: sim.world.nodes[seat]?.level === 'L3',
        key,
      })
    },
  }
}

/** Watches for a wrong key that tempted for long. `result`: the first such moment, unless the key was pressed later. */
function watchRestraint({ hindsight }: Scenario, seat: number) {
  let sinceMs: SimMs | null = null
  let resisted: Decided | null = null
  return {
    atAlarm(atMs: SimMs, sim: Simulation): void {
      const tempting = hindsight?.temptation?.(sim.self(seat), truthOf(sim)) ?? null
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

/** Watches a seat for all its moments. `result` is asked once, at the end; it has them in the order of time. */
export function watchMoments(scenario: Scenario, round: RoundStart, seat: number): Onlooker & { result(): Moment[] } {
  let running: Simulation
  let others: Moment[] = []
  const quality = watchQuality(scenario, () => running)
  const earned = watchEarned(scenario, round)
  const left = watchLeft(scenario, seat, moment => others.push(moment))
  const restraint = watchRestraint(scenario, seat)
  const decided = new Map<FactNo, Decided>()
  /** Of the node's own facts: when each was, and what those said that asked for something. */
  const timesMs = new Map<FactNo, SimMs>()
  const said = new Map<FactNo, { what: string; key: string }>()
  const doubtful = (): Decision[] =>
    quality
      .result()
      .find(one => one.seat === seat)
      ?.decisions.filter(({ agreed }) => !agreed) ?? []

  function takeBreach(breach: FactOf<'breached'>, cost: number): void {
    const witnessMs = [...breach.before, ...breach.because].flatMap(n => timesMs.get(n) ?? [])
    const cause = doubtful()
      .flatMap(({ fact }) => decided.get(fact) ?? [])
      .findLast(({ atMs }) => witnessMs.some(ms => ms >= atMs && ms - atMs <= FOLLOWS_MS))
    if (cause === undefined) others.push({ kind: 'breach', atMs: breach.atMs, verdict: null, cost, breach })
    else {
      cause.cost += cost
      cause.broke ??= breach.claim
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
    if (fact.kind === 'timer' && level !== 'L3') restraint.atAlarm(fact.atMs, sim)
    // At L3 the rules play with the student's numbers.
    if (fact.kind === 'acted' && (fact.rule === null || level === 'L3')) {
      const review = scenario.hindsight?.review(self, fact.action, truthOf(sim)) ?? null
      if (review !== null)
        decided.set(fact.n, {
          kind: 'decision',
          atMs: fact.atMs,
          // A number that was set is judged by the figures.
          verdict:
            fact.rule === null && scenario.actions[fact.action.kind]?.now === undefined
              ? verdictOf(true, review)
              : null,
          isByRule: fact.rule !== null,
          cost: 0,
          action: fact.action.kind,
          review,
          broke: null,
        })
    }
    const asked = askedBy(scenario, level, self, fact)
    if (asked !== null) said.set(fact.n, asked)
  }
  return {
    look: left.look,
    take(fact, sim) {
      running = sim
      quality.take(fact)
      left.take(fact, sim)
      const before = fact.kind === 'breached' ? earned.result(fact.atMs).wrong : 0
      earned.take(fact)
      if (fact.kind === 'breached') {
        const { wrong, wrongCosts } = earned.result(fact.atMs)
        takeBreach(fact, (wrong - before) * wrongCosts)
      }
      const node = sim.world.nodes[seat]
      if (node !== undefined && fact.node === node.self.id) takeOwn(fact, sim, node)
    },
    result() {
      for (const { fact, atMs, choice } of doubtful()) {
        const moment = decided.get(fact)
        const asked = said.get(fact)
        if (moment !== undefined) moment.verdict = moment.broke === null ? verdictOf(false, moment.review) : 'mistake'
        else if (choice === 'nothing' && asked !== undefined && !isTold(others, asked.what, atMs))
          others.push({ kind: 'passed', atMs, verdict: 'mistake', cost: 0, ...asked })
      }
      return [...decided.values(), ...restraint.result(doubtful()), ...others].toSorted((a, b) => a.atMs - b.atMs)
    },
  }
}

/** What a fact asks of its student, in the words of the screen, and the key for it; null for nothing. */
function askedBy(scenario: Scenario, level: Level, self: Self, fact: Fact): { what: string; key: string } | null {
  const event = eventOf(self, fact)
  if (event === null) return null
  const action = waitingActs(scenario, level, self, event).find(({ kind }) => scenario.actions[kind]?.key !== undefined)
  if (action === undefined) return null
  const key = keyOf(scenario, self, action)
  const request = self.requests.find(({ n }) => n === action.request)
  if (request !== undefined) return { what: scenario.tellRequest(self, request).command, key }
  return {
    what: event.on === 'message' ? scenario.tellLetter(self, event.letter).text : (scenario.view(self).now ?? key),
    key,
  }
}
