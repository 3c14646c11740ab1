// A scripted student who needs time to decide, as people do. The student does one thing at a time: takes the oldest
// event that needs a response, thinks for 0.5 to 1.5 times their pace, and then acts on what the node knows at that
// moment. The demo class and the tests of how missions play are made of such students.

import type { Fact } from '../sim/model/facts.ts'
import type { Mission, Rule } from '../sim/model/mission.ts'
import { triggerOf } from '../sim/model/types.ts'
import type { Level, MissionTypes, NodeEvent, Rng, Self, SimMs } from '../sim/model/types.ts'
import type { Simulation } from '../sim/simulation.ts'
import { messageKey, nodeEventOf } from './decisions/events.ts'
import { pendingRules } from './decisions/pending-tasks.ts'

type Action = MissionTypes['action']

export interface PacedStudentOptions {
  mission: Mission
  level: Level
  seat: number
  sim(): Simulation
  /** The rules that the student applies by hand. */
  rules: readonly Rule<MissionTypes>[]
  /** The mean time for one decision. */
  paceMs: SimMs
  /** Returns a number from 0 to 1. */
  random(): number
  /** Submits an action for the student's node. */
  press(action: Action): void
  /** The share of decisions in which the student refuses or waits instead of acting. Default: 0. */
  slipPercent?: number
  /** The time between choosing an action and pressing its button, and what that button sends. Default: no time. */
  lag?: { ms: SimMs; toPressed(action: Action): Action }
}

/** What a student is thinking about, and the actions once they are chosen. */
interface Decision {
  event: NodeEvent
  doneAtMs: SimMs
  chosen?: readonly Action[]
}

/**
 * Returns the rules that a student applies by hand at a help level. `misconception` replaces rules if the mission has
 * one with that id, and `overrides` then changes parts of them, by rule id.
 */
export function manualRulesOf(
  mission: Mission,
  level: Level,
  misconception = '',
  overrides: { readonly [rule: string]: Partial<Rule<MissionTypes>> } = {},
): Rule<MissionTypes>[] {
  const { rules, levels, misconceptions } = mission.protocol
  const replaces = misconceptions[misconception]?.replaces ?? {}
  return Object.entries({ ...rules, ...replaces }).flatMap(([id, rule]) =>
    rule === null || (levels[level].includes(id) && !(id in replaces)) ? [] : [{ ...rule, ...overrides[id] }],
  )
}

/** Returns a seeded generator of numbers from 0 to 1 (a multiplicative congruential one, after Park and Miller). */
export function createRandom(seed: number): () => number {
  let state = (seed * 7_919 + 104_729) % 2_147_483_647
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
}

/** Returns whether the message or request of an event is still there, or its timer still due. */
function isCurrent({ protocol }: Mission, self: Self, event: NodeEvent): boolean {
  if (event.on === 'message') return self.inbox.includes(event.message)
  if (event.on === 'request') return self.requests.includes(event.request)
  return event.on === 'start' || (protocol.timers(self)[event.name] ?? Infinity) <= self.clockMs
}

/**
 * Returns the event of the latest duplicate of a message, or else the event itself. A duplicate or a retry may replace
 * the card that a student is thinking about, and a person does not start over then.
 */
function latestDuplicateOf(mission: Mission, { inbox }: Self, event: NodeEvent): NodeEvent {
  if (event.on !== 'message' || event.message.handled) return event
  const key = messageKey(mission, event.message)
  return { on: 'message', message: inbox.findLast(other => messageKey(mission, other) === key) ?? event.message }
}

/** Returns a refusal that the buttons of the event's message or request offer. Empty if there is none. */
function refusalsFor({ protocol }: Mission, self: Self, event: NodeEvent): Action[] {
  if (event.on !== 'message' && event.on !== 'request') return []
  const subject = event.on === 'message' ? event.message : event.request
  return Object.entries(protocol.actions)
    .filter(([, spec]) => spec.refuses === true && event.on in spec.fields && spec.isOffered(self, subject))
    .slice(0, 1)
    .map(([kind]) => ({ kind, [event.on]: subject.n }))
}

/** Plays one seat. Pass it the facts of its cluster, and call `step` whenever simulated time has advanced. */
export class PacedStudent {
  readonly #options: PacedStudentOptions
  readonly #rng: Rng
  /** Events that the student has not looked at yet, oldest first. */
  #events: NodeEvent[] = [{ on: 'start', restarted: false }]
  #current: Decision | null = null

  constructor(options: PacedStudentOptions) {
    this.#options = options
    this.#rng = { between: (_purpose, _key, min, max) => min + Math.floor(options.random() * (max - min + 1)) }
  }

  /** The time at which the student will have finished thinking, or Infinity if there is nothing to think about. */
  get doneAtMs(): SimMs {
    return this.#current?.doneAtMs ?? Infinity
  }

  get #self(): Self {
    return this.#options.sim().self(this.#options.seat)
  }

  observe(fact: Fact): void {
    const { sim, seat } = this.#options
    if (sim().ids[seat] !== fact.node) return
    if (fact.kind === 'crashed') {
      this.#events = []
      this.#current = null
    }
    const event: NodeEvent | null =
      fact.kind === 'restarted' ? { on: 'start', restarted: true } : nodeEventOf(this.#self, fact)
    if (event !== null) this.#events.push(event)
  }

  /** Acts if the student has finished thinking, and then turns to the next event that needs a response. */
  step(nowMs: SimMs): void {
    const { sim, seat, paceMs, random } = this.#options
    const node = sim().world.nodes[seat]
    const current = this.#current
    if (node === undefined || !node.isUp || node.playedBy !== 'student') return
    // A paused node's screen stands still, so the student has nothing new to decide.
    if (node.pausedAtMs !== null && current?.chosen === undefined) return
    if (current !== null && current.doneAtMs <= nowMs) this.#finish(current, nowMs)
    while (this.#current === null) {
      const event = this.#events.shift()
      if (event === undefined) return
      if (this.#needsResponse(event))
        this.#current = { event, doneAtMs: nowMs + Math.max(1, Math.round(paceMs * (0.5 + random()))) }
    }
  }

  #applies(rule: Rule<MissionTypes>, event: NodeEvent): boolean {
    const self = this.#self
    return rule.on.includes(triggerOf(event)) && isCurrent(this.#options.mission, self, event) && rule.when(self, event)
  }

  #needsResponse(event: NodeEvent): boolean {
    return this.#options.rules.some(rule => this.#applies(rule, event))
  }

  #slips(event: NodeEvent): boolean {
    const { mission, level, slipPercent = 0, random } = this.#options
    return (
      slipPercent > 0 &&
      pendingRules(mission, level, this.#self, event).some(([, rule]) => rule.category === 'decision') &&
      isCurrent(mission, this.#self, event) &&
      random() * 100 < slipPercent
    )
  }

  /** Acts on the event that the student has been thinking about. With a lag, it first only chooses. */
  #finish(decision: Decision, nowMs: SimMs): void {
    const { mission, rules, lag, press } = this.#options
    this.#current = null
    if (decision.chosen !== undefined) return decision.chosen.forEach(action => press(action))
    const event = this.#needsResponse(decision.event)
      ? decision.event
      : latestDuplicateOf(mission, this.#self, decision.event)
    if (this.#slips(event)) return refusalsFor(mission, this.#self, event).forEach(action => press(action))
    for (const rule of rules) {
      if (!this.#applies(rule, event)) continue
      const actions = rule.act(this.#self, event, this.#rng)
      if (lag !== undefined) {
        this.#current = { event, doneAtMs: nowMs + lag.ms, chosen: actions.map(lag.toPressed) }
        this.#events.unshift(event)
        return
      }
      for (const action of actions) press(action)
    }
  }
}
