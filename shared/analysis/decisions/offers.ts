import { LEAST } from '../../sim/engine/dice.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { ActionSpec, Scenario } from '../../sim/model/scenario.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { FactNo, Letter, NodeEvent, OpenRequest, Self, Shape, Trigger } from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { waitingRules } from './pending-rules.ts'

/** What a student is asked to decide: which events offer a decision, and which of them an action is about. */

/** Whoever has not acted for so long has let it pass, in ms of the node's running time. */
export const DECIDE_MS = 10_000

type Action = Shape['action']

/** An event at a node, with the fact that shows it. */
export interface Asked {
  event: NodeEvent
  fact: FactNo
}

/** An event on which a rule would act that waits for the student. */
export interface Offer extends Asked {
  /** What is asked: the same for every repetition of it. */
  key: string
  trigger: Trigger
  /** The node's running time when it was first asked. */
  sinceRanMs: number
  /** Rules that would act, and what they would do. */
  would: readonly string[]
  acts: readonly Action[]
  /** Whether something that could be done about it would be wrong: else there is nothing to decide. */
  isDecision: boolean
}

/** The event that a fact shows to its own node; null for a fact that asks nothing of anybody. */
export function eventOf(self: Self, fact: Fact): NodeEvent | null {
  switch (fact.kind) {
    case 'delivered': {
      const letter = self.inbox.findLast(({ n }) => n === fact.letter)
      return letter === undefined ? null : { on: 'message', letter }
    }
    case 'requested': {
      const request = self.requests.findLast(({ n }) => n === fact.local)
      return request === undefined ? null : { on: 'request', request }
    }
    case 'timer':
      return { on: 'alarm', name: fact.name, dueMs: fact.dueMs }
    default:
      return null
  }
}

/** What a letter asks: two copies of it ask the same. */
export const questionOf = (scenario: Scenario, { from, message }: Letter): string =>
  `message ${message.kind} ${from} ${scenario.messages[message.kind]?.about(message) ?? ''}`

/** What an event asks. Whatever leads to the same answer of the same request is one question. */
function keyOf(scenario: Scenario, event: NodeEvent, acts: readonly Action[]): string {
  const about = acts.find(one => one.letter === undefined && one.request !== undefined)?.request
  if (about !== undefined) return `${acts.map(({ kind }) => kind).join(' ')} ${about}`
  if (event.on === 'message') return questionOf(scenario, event.letter)
  return event.on === 'request' ? `request ${event.request.n}` : triggerOf(event)
}

/** What the keys on that card or ticket would do. */
function keysOn(scenario: Scenario, self: Self, event: NodeEvent): Action[] {
  const on: Letter | OpenRequest | null =
    event.on === 'message' ? event.letter : event.on === 'request' ? event.request : null
  if (on === null) return []
  const type = event.on === 'message' ? 'letter' : 'request'
  const specs: { readonly [kind: string]: ActionSpec<Shape, Action> } = scenario.actions
  return Object.entries(specs).flatMap(([kind, spec]) => {
    const [name, field] = Object.entries(spec.fields).find(([, one]) => one.type === type) ?? []
    if (name === undefined || field === undefined) return []
    const isForOthers =
      field.type === 'letter' &&
      event.on === 'message' &&
      field.of.length > 0 &&
      !field.of.includes(event.letter.message.kind)
    if (isForOthers || !spec.offered(self, on)) return []
    return [{ kind, [name]: on.n, ...spec.fill?.(self, on) } as Action]
  })
}

/** Whether something that could be done about an event would be wrong, or to do nothing until it is too late. */
function couldGoWrong(scenario: Scenario, self: Self, event: NodeEvent, acts: readonly Action[]): boolean {
  const isWrong = (action: Action): boolean => !scenario.allows(self, event, action)
  const later = { ...self, clockMs: self.clockMs + DECIDE_MS }
  return acts.some(isWrong) || keysOn(scenario, self, event).some(isWrong) || !scenario.allows(later, event, 'nothing')
}

/** What an event asks of the student at a node; null where no rule waits for one. `ranMs`: the node's running time. */
export function offerOf(scenario: Scenario, node: NodeWorld, { event, fact }: Asked, ranMs: number): Offer | null {
  const { self, level } = node
  const waiting = waitingRules(scenario, level, self, event)
  if (waiting.length === 0) return null
  // Rules draw for waits alone; which kind of action comes of them does not depend on it.
  const acts = waiting.flatMap(([, rule]) => rule.act(self, event, LEAST))
  return {
    event,
    fact,
    key: keyOf(scenario, event, acts),
    trigger: triggerOf(event),
    sinceRanMs: ranMs,
    would: waiting.map(([id]) => id),
    acts,
    isDecision: couldGoWrong(scenario, self, event, acts),
  }
}

/** Whether an action answers what an offer asks, or does a part of it. */
export const isAbout = (action: Action, { event, acts }: Offer): boolean =>
  (event.on === 'message' && action.letter === event.letter.n) ||
  (event.on === 'request' && action.request === event.request.n) ||
  acts.some(
    one =>
      one.kind === action.kind &&
      one.request === action.request &&
      (one.letter === undefined || one.letter === action.letter),
  )

/**
 * The open offer that an action answers. Of two copies of a letter the last one asks, and to answer the other answers
 * both: the offer is then about the letter that was answered.
 */
export function answeredBy(
  scenario: Scenario,
  { inbox }: Self,
  open: readonly Offer[],
  action: Action,
): Offer | undefined {
  const direct = open.find(one => isAbout(action, one))
  if (direct !== undefined) return direct
  const letter = inbox.find(({ n }) => n === action.letter)
  if (letter === undefined) return undefined
  const question = questionOf(scenario, letter)
  const copy = open.find(({ key }) => key === question)
  return copy === undefined ? undefined : { ...copy, event: { on: 'message', letter } }
}

/**
 * The events that an action may be about which nothing asked for: its own card or ticket, else the latest of those on
 * which its rule acts.
 */
export function eventsFor(scenario: Scenario, self: Self, action: Action): NodeEvent[] {
  const letter = self.inbox.find(({ n }) => n === action.letter)
  const request = self.requests.find(({ n }) => n === action.request)
  if (letter !== undefined) return [{ on: 'message', letter }]
  if (request !== undefined) return [{ on: 'request', request }]
  const alarms = scenario.alarms(self)
  return (scenario.rules[action.kind]?.on ?? []).flatMap((trigger): NodeEvent[] => {
    const [on, name = ''] = trigger.split(' ')
    if (on === 'alarm') {
      const dueMs = alarms[name]
      return dueMs === undefined ? [] : [{ on: 'alarm', name, dueMs: dueMs ?? self.clockMs }]
    }
    const latest = on === 'message' ? self.inbox.findLast(({ message }) => message.kind === name) : undefined
    return latest === undefined ? [] : [{ on: 'message', letter: latest }]
  })
}
