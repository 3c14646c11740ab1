// Finds offers, which are events that give a student a chance to decide something, and matches the student's actions to
// those offers.

import { ALWAYS_MIN_RNG } from '../../sim/engine/rng.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { ActionSpec, Mission } from '../../sim/model/mission.ts'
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
import { pendingRules } from './pending-rules.ts'

/** Node running time after which an unanswered offer counts as a decision to do nothing. */
export const DECISION_TIMEOUT_MS = 10_000

type Action = MissionTypes['action']

/** An event at a node, and the fact that records it. */
export interface ObservedEvent {
  event: NodeEvent
  fact: FactNo
  /** Whether the event is an effect of one of the student's unprompted actions. */
  isProvoked: boolean
}

/** An event that is left to the student: a rule would act on it, but that rule is not automated at this help level. */
export interface DecisionOffer extends ObservedEvent {
  /** Identifies the offer. Repetitions of the event have the same key. */
  key: string
  trigger: Trigger
  /** The node's running time when the offer first opened. */
  openedAtRunningMs: number
  /** The rules that would act, and their actions. */
  applicableRules: readonly string[]
  ruleActions: readonly Action[]
  /** The kinds of action that the buttons on its message or request offer. */
  buttons: readonly string[]
  /** Whether some response would be wrong. If not, there is nothing to decide. */
  isDecision: boolean
}

/** Returns the event that a fact presents to its node, or null if the fact needs no response. */
export function nodeEventOf(self: Self, fact: Fact): NodeEvent | null {
  switch (fact.kind) {
    case 'delivered': {
      const message = self.inbox.findLast(({ n }) => n === fact.inboxNumber)
      return message === undefined ? null : { on: 'message', message }
    }
    case 'requested': {
      const request = self.requests.findLast(({ n }) => n === fact.local)
      return request === undefined ? null : { on: 'request', request }
    }
    case 'timer':
      return { on: 'timer', name: fact.name, dueMs: fact.dueMs }
    default:
      return null
  }
}

/** Returns the offer key of a message. Duplicates have the same key. */
export const messageOfferKey = (mission: Mission, { from, body }: InboxMessage): string =>
  `message ${body.kind} ${from} ${mission.protocol.messages[body.kind]?.subject(body) ?? ''}`

/** Returns the offer key of an event. Events that lead to the same response to one request share a key. */
function offerKeyOf(mission: Mission, event: NodeEvent, ruleActions: readonly Action[]): string {
  const about = ruleActions.find(item => item.message === undefined && item.request !== undefined)?.request
  if (about !== undefined) return `${ruleActions.map(({ kind }) => kind).join(' ')} ${about}`
  if (event.on === 'message') return messageOfferKey(mission, event.message)
  return event.on === 'request' ? `request ${event.request.n}` : triggerOf(event)
}

/** Returns the actions that the buttons on a message or request would perform. */
function availableActions(mission: Mission, self: Self, event: NodeEvent): Action[] {
  const target: InboxMessage | PendingRequest | null =
    event.on === 'message' ? event.message : event.on === 'request' ? event.request : null
  if (target === null) return []
  const type = event.on === 'message' ? 'message' : 'request'
  const specs: { readonly [kind: string]: ActionSpec<MissionTypes, Action> } = mission.protocol.actions
  return Object.entries(specs).flatMap(([kind, spec]) => {
    const [name, field] = Object.entries(spec.fields).find(([, item]) => item.type === type) ?? []
    if (name === undefined || field === undefined) return []
    const isForOtherKinds =
      field.type === 'message' &&
      event.on === 'message' &&
      field.kinds.length > 0 &&
      !field.kinds.includes(event.message.body.kind)
    if (isForOtherKinds || !spec.isOffered(self, target)) return []
    return [{ kind, [name]: target.n, ...spec.autofill?.(self, target) } as Action]
  })
}

/** Returns true if some response to the event would be wrong, including doing nothing until the deadline. */
function couldGoWrong(mission: Mission, self: Self, event: NodeEvent, ruleActions: readonly Action[]): boolean {
  const isWrong = (action: Action): boolean => mission.protocol.judge(self, event, action) !== null
  const later = { ...self, clockMs: self.clockMs + DECISION_TIMEOUT_MS }
  return (
    ruleActions.some(isWrong) ||
    availableActions(mission, self, event).some(isWrong) ||
    mission.protocol.judge(later, event, 'nothing') !== null
  )
}

/** Returns the offer that an event makes to the student, or null if no manual rule would act on it. */
export function offerOf(
  mission: Mission,
  node: NodeWorld,
  { event, fact, isProvoked }: ObservedEvent,
  runningMs: number,
): DecisionOffer | null {
  const { self, level } = node
  const pending = pendingRules(mission, level, self, event)
  if (pending.length === 0) return null
  // Rules use randomness only for delays, so a fixed draw yields the same kinds of action.
  const ruleActions = pending.flatMap(([, rule]) => rule.act(self, event, ALWAYS_MIN_RNG))
  return {
    event,
    fact,
    isProvoked,
    key: offerKeyOf(mission, event, ruleActions),
    trigger: triggerOf(event),
    openedAtRunningMs: runningMs,
    applicableRules: pending.map(([id]) => id),
    ruleActions,
    buttons: availableActions(mission, self, event).map(({ kind }) => kind),
    isDecision: couldGoWrong(mission, self, event, ruleActions),
  }
}

/** Returns true if the action answers the offer, fully or in part. */
export const answersOffer = (action: Action, { event, ruleActions, buttons }: DecisionOffer): boolean =>
  (buttons.includes(action.kind) &&
    ((event.on === 'message' && action.message === event.message.n) ||
      (event.on === 'request' && action.request === event.request.n))) ||
  ruleActions.some(
    item =>
      item.kind === action.kind &&
      item.request === action.request &&
      (item.message === undefined || item.message === action.message),
  )

/**
 * Returns the open offer that an action answers. If a message was duplicated, the offer refers to the last duplicate,
 * but answering either one closes it. The returned offer refers to the message that was answered.
 */
export function findAnsweredOffer(
  mission: Mission,
  { inbox }: Self,
  open: readonly DecisionOffer[],
  action: Action,
): DecisionOffer | undefined {
  const direct = open.find(item => answersOffer(action, item))
  if (direct !== undefined) return direct
  const message = inbox.find(({ n }) => n === action.message)
  if (message === undefined) return undefined
  const offerKey = messageOfferKey(mission, message)
  const duplicate = open.find(
    ({ key, buttons, ruleActions }) =>
      key === offerKey && (buttons.includes(action.kind) || ruleActions.some(({ kind }) => kind === action.kind)),
  )
  return duplicate === undefined ? undefined : { ...duplicate, event: { on: 'message', message } }
}
