import { MIN_RNG } from '../../sim/engine/dice.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { ActionSpec, Mission } from '../../sim/model/scenario.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type {
  FactNo,
  InboxMessage,
  NodeEvent,
  PendingRequest,
  Self,
  MissionTypes,
  Trigger,
} from '../../sim/model/types.ts'
import type { NodeWorld } from '../../sim/model/world.ts'
import { waitingRules } from './pending-rules.ts'

/** Finds the events that offer a student a decision, and matches the student's actions to those offers. */

/** Node running time after which an unanswered offer counts as a decision to do nothing. */
export const DECIDE_MS = 10_000

type Action = MissionTypes['action']

/** An event at a node, and the fact that records it. */
export interface ObservedEvent {
  event: NodeEvent
  fact: FactNo
}

/** An event on which a rule would act if it were automated at this help level. */
export interface Offer extends ObservedEvent {
  /** Identifies the offer. Repetitions of the event have the same key. */
  key: string
  trigger: Trigger
  /** The node's running time when the offer first opened. */
  sinceRanMs: number
  /** The rules that would act, and their actions. */
  would: readonly string[]
  acts: readonly Action[]
  /** Whether some response would be wrong. If not, there is nothing to decide. */
  isDecision: boolean
}

/** Returns the event that a fact presents to its node, or null if the fact needs no response. */
export function eventOf(self: Self, fact: Fact): NodeEvent | null {
  switch (fact.kind) {
    case 'delivered': {
      const message = self.inbox.findLast(({ n }) => n === fact.letter)
      return message === undefined ? null : { on: 'message', letter: message }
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

/** Returns the offer key of a message. Duplicates have the same key. */
export const questionOf = (mission: Mission, { from, body }: InboxMessage): string =>
  `message ${body.kind} ${from} ${mission.messages[body.kind]?.subject(body) ?? ''}`

/** Returns the offer key of an event. Events that lead to the same response to one request share a key. */
function keyOf(mission: Mission, event: NodeEvent, acts: readonly Action[]): string {
  const about = acts.find(one => one.letter === undefined && one.request !== undefined)?.request
  if (about !== undefined) return `${acts.map(({ kind }) => kind).join(' ')} ${about}`
  if (event.on === 'message') return questionOf(mission, event.letter)
  return event.on === 'request' ? `request ${event.request.n}` : triggerOf(event)
}

/** Returns the actions that the buttons on a message or request would perform. */
function keysOn(mission: Mission, self: Self, event: NodeEvent): Action[] {
  const on: InboxMessage | PendingRequest | null =
    event.on === 'message' ? event.letter : event.on === 'request' ? event.request : null
  if (on === null) return []
  const type = event.on === 'message' ? 'letter' : 'request'
  const specs: { readonly [kind: string]: ActionSpec<MissionTypes, Action> } = mission.actions
  return Object.entries(specs).flatMap(([kind, spec]) => {
    const [name, field] = Object.entries(spec.fields).find(([, one]) => one.type === type) ?? []
    if (name === undefined || field === undefined) return []
    const isForOthers =
      field.type === 'letter' &&
      event.on === 'message' &&
      field.kinds.length > 0 &&
      !field.kinds.includes(event.letter.body.kind)
    if (isForOthers || !spec.isOffered(self, on)) return []
    return [{ kind, [name]: on.n, ...spec.autofill?.(self, on) } as Action]
  })
}

/** Returns true if some response to the event would be wrong, including doing nothing until the deadline. */
function couldGoWrong(mission: Mission, self: Self, event: NodeEvent, acts: readonly Action[]): boolean {
  const isWrong = (action: Action): boolean => !mission.allows(self, event, action)
  const later = { ...self, clockMs: self.clockMs + DECIDE_MS }
  return acts.some(isWrong) || keysOn(mission, self, event).some(isWrong) || !mission.allows(later, event, 'nothing')
}

/** Returns the offer that an event makes to the student, or null if no manual rule would act on it. */
export function offerOf(
  mission: Mission,
  node: NodeWorld,
  { event, fact }: ObservedEvent,
  ranMs: number,
): Offer | null {
  const { self, level } = node
  const waiting = waitingRules(mission, level, self, event)
  if (waiting.length === 0) return null
  // Rules use randomness only for delays, so a fixed draw yields the same kinds of action.
  const acts = waiting.flatMap(([, rule]) => rule.act(self, event, MIN_RNG))
  return {
    event,
    fact,
    key: keyOf(mission, event, acts),
    trigger: triggerOf(event),
    sinceRanMs: ranMs,
    would: waiting.map(([id]) => id),
    acts,
    isDecision: couldGoWrong(mission, self, event, acts),
  }
}

/** Returns true if the action answers the offer, fully or in part. */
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
 * Returns the open offer that an action answers. If a message was duplicated, the offer refers to the last duplicate,
 * but answering either one closes it. The returned offer refers to the message that was answered.
 */
export function answeredBy(
  mission: Mission,
  { inbox }: Self,
  open: readonly Offer[],
  action: Action,
): Offer | undefined {
  const direct = open.find(one => isAbout(action, one))
  if (direct !== undefined) return direct
  const message = inbox.find(({ n }) => n === action.letter)
  if (message === undefined) return undefined
  const question = questionOf(mission, message)
  const copy = open.find(({ key }) => key === question)
  return copy === undefined ? undefined : { ...copy, event: { on: 'message', letter: message } }
}

/**
 * Returns the events that an unprompted action may respond to: the message or request that it names, or else the latest
 * event for each trigger of its rule.
 */
export function eventsFor(mission: Mission, self: Self, action: Action): NodeEvent[] {
  const message = self.inbox.find(({ n }) => n === action.letter)
  const request = self.requests.find(({ n }) => n === action.request)
  if (message !== undefined) return [{ on: 'message', letter: message }]
  if (request !== undefined) return [{ on: 'request', request }]
  const timers = mission.timers(self)
  return (mission.rules[action.kind]?.on ?? []).flatMap((trigger): NodeEvent[] => {
    const [on, name = ''] = trigger.split(' ')
    if (on === 'alarm') {
      const dueMs = timers[name]
      return dueMs === undefined ? [] : [{ on: 'alarm', name, dueMs: dueMs ?? self.clockMs }]
    }
    const latest = on === 'message' ? self.inbox.findLast(({ body }) => body.kind === name) : undefined
    return latest === undefined ? [] : [{ on: 'message', letter: latest }]
  })
}
