// The oral messages algorithm OM(1) and the signed messages algorithm SM(1), from sections 3 and 4 of Lamport, Shostak
// and Pease, "The Byzantine Generals Problem", 1982.
//
// In each battle one general commands, and one, who may be the commander, is secretly a traitor. In the first round of
// messages the commander sends an order to every lieutenant. In the second, each lieutenant relays it to the others.
// A lieutenant then holds one vote per lieutenant, and follows the majority. If the commander is the traitor, all
// lieutenants are loyal and hold the same votes. If a lieutenant is, the loyal ones outvote it, provided that there are
// at least four generals. With signatures a lieutenant cannot alter an order, so three generals suffice.
//
// The algorithm assumes synchrony: a loyal general's message arrives by its deadline, so that one that is missing can
// count as retreat. People are slower than that, so a message that is overdue is sent for them.
//
// The paper leaves three cases open. Only the first message of each sender counts, so a duplicate changes nothing. A
// general persists what it sends, so that a restart cannot make it equivocate. And a lieutenant may decide before the
// deadline, as soon as the votes that are due cannot change the result.

import type { Effects } from '../../sim/model/mission-model.ts'
import { DELAY, NEEDLESS, unsafe, wasteful } from '../../sim/model/mistake.ts'
import type { MistakeOf } from '../../sim/model/mistake.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeEvent, NodeId, Rng } from '../../sim/model/types.ts'
import type { ProtocolDefinition } from '../kit/define-mission.ts'
import { field, ruleBuilder } from '../kit/protocol.ts'
import type { ActionDefinitions } from '../kit/protocol.ts'
import { botPlans, draftOf, isHonest, liesOf, PLAN_MAX } from './lies.ts'
import {
  armyRequestOf,
  battleOf,
  battleStartMs,
  clockAtStep,
  commanderOf,
  hasSent,
  initialState,
  isCommander,
  isTraitor,
  movesOf,
  NOBODY,
  notesOf,
  ORDERS,
  PAST_BATTLES_MAX,
  recipientsOf,
  usesSignatures,
} from './state.ts'
import type { Action, Basis, ByzantineTypes, Message, Order, Refusal, Self } from './state.ts'
import {
  decisionFrom,
  heldOrderOf,
  majorityDecision,
  majoritySizeOf,
  voteFrom,
  orderToRelay,
  provenTraitorOf,
  tallyOf,
  votesOf,
} from './votes.ts'
import type { Vote } from './votes.ts'

type Event = NodeEvent<ByzantineTypes>

// Queries

export const mustOrder = (self: Self): boolean => isCommander(self) && !isTraitor(self) && !hasSent(self)

export const mustRelay = (self: Self): boolean => !isCommander(self) && !isTraitor(self) && !hasSent(self)

/** Returns whether the general has what it needs to send its message. A lieutenant needs the order or its deadline. */
const canSend = (self: Self): boolean => !hasSent(self) && (isCommander(self) || orderToRelay(self) !== null)

export const canBetray = (self: Self): boolean => isTraitor(self) && canSend(self)

/** Returns the orders that a loyal commander may give. */
export const allowedOrders = ({ disk }: Self): readonly Order[] =>
  disk.variant === 'attack-only' ? ['attack'] : ORDERS

/** Returns what the general tells its army if it follows the algorithm, or null while it must wait. */
export function correctDecisionOf(self: Self): Order | null {
  if (!isCommander(self)) return decisionFrom(self)
  return isTraitor(self) && hasSent(self) ? 'retreat' : movesOf(self).sent
}

export function basisOf(self: Self): Basis {
  if (isCommander(self)) return 'own-order'
  return usesSignatures(self) ? 'signatures' : 'majority'
}

export const canAccuse = (self: Self): boolean =>
  !isCommander(self) &&
  !isTraitor(self) &&
  movesOf(self).accused === null &&
  self.clockMs >= clockAtStep(self, 'relayDeadlineMs')

/** Returns the recipients to which a traitor still owes a late message. */
export function lateRecipientsOf(self: Self): NodeId[] {
  const { plan, hasSentLate } = movesOf(self)
  if (plan === null || hasSentLate) return []
  return Object.entries(liesOf(self, plan)).flatMap(([id, lie]) => (lie === 'late-attack' ? [id] : []))
}

/** The timers depend only on the clock, so the times of a node's steps reveal nothing about its role. */
export const timers = (self: Self) => ({
  battle: battleStartMs(self),
  'order-overdue': clockAtStep(self, 'sendOrderByMs'),
  'order-deadline': clockAtStep(self, 'orderDeadlineMs'),
  'relay-overdue': clockAtStep(self, 'sendRelayByMs'),
  'relay-deadline': clockAtStep(self, 'relayDeadlineMs'),
  // This only wakes the node. By then `battle` is the start of the new battle, and fires in its place.
  'next-battle': clockAtStep(self, 'battleMs'),
})

// State transitions

function recordMoves(self: Self, change: Partial<Self['disk']['moves']>): void {
  self.disk.moves = { ...movesOf(self), ...change }
}

function onDelivery(self: Self, from: NodeId, { battle, order, isSigned }: Message): void {
  if (battle !== battleOf(self)) return
  const isTimely = voteFrom(self, from).status === 'due'
  self.memory.notes = notesOf(self)
  self.memory.notes.received[from] ??= { order, isSigned, isTimely }
}

/** Sends an order or a relay. A lieutenant has the commander's signature only on the order that it received. */
function send(self: Self, to: NodeId, order: Order, out: Effects<ByzantineTypes>): void {
  const isSigned = usesSignatures(self) && (isCommander(self) || heldOrderOf(self) === order)
  out.send(to, { kind: isCommander(self) ? 'order' : 'relay', battle: battleOf(self), order, isSigned })
}

function broadcast(self: Self, { order }: { order: Order }, out: Effects<ByzantineTypes>): void {
  recordMoves(self, { sent: order })
  out.sync()
  for (const recipient of recipientsOf(self)) send(self, recipient, order, out)
}

// Actions: what a node can do. A loyal student can take them even when the protocol forbids it.

const refuseIfSent = (self: Self): Refusal | null => (hasSent(self) ? { code: 'already-sent' } : null)
const refuseUnlessTraitor = (self: Self): Refusal | null => (isTraitor(self) ? null : { code: 'not-traitor' })
const battleField = (self: Self) => ({ battle: battleOf(self) })

const orderField = field.choice(ORDERS)
const planField = field.integer({ min: 0, max: PLAN_MAX, defaultValue: 0 })

const actions: ActionDefinitions<ByzantineTypes> = {
  order: {
    fields: { order: orderField },
    refusal: self => (isCommander(self) ? refuseIfSent(self) : { code: 'not-commander' }),
    extraFactFields: battleField,
    perform: broadcast,
  },
  relay: {
    fields: { order: orderField },
    refusal: self => (isCommander(self) ? { code: 'not-lieutenant' } : refuseIfSent(self)),
    extraFactFields: self => ({ ...battleField(self), held: heldOrderOf(self) }),
    perform: broadcast,
  },
  decide: {
    fields: { request: field.request(), order: orderField },
    refusal(self, { request }) {
      if (request.operation.kind !== 'decide') return { code: 'wrong-asker' }
      return isCommander(self) && !hasSent(self) ? { code: 'order-first' } : null
    },
    extraFactFields: self => ({ ...battleField(self), ...tallyOf(self), basis: basisOf(self) }),
    perform(self, { request, order }, out) {
      const missed = isCommander(self) ? [] : self.peers.filter(peer => voteFrom(self, peer).status === 'missing')
      const { battle } = request.operation
      recordMoves(self, { decision: order })
      const ending = { battle, decision: order, wasTraitor: isTraitor(self) }
      self.memory.past = [...self.memory.past.filter(past => past.battle !== battle), ending].slice(-PAST_BATTLES_MAX)
      out.sync()
      out.reply(request, { kind: 'decision', battle, order, missed, isSigned: usesSignatures(self) })
    },
  },
  // Not part of the algorithm. It only lets an army find out that it was split from another.
  report: {
    fields: { request: field.request() },
    refusal: (_self, { request }) => (request.operation.kind === 'scout' ? null : { code: 'wrong-asker' }),
    perform({ disk: { moves } }, { request }, out) {
      const { battle } = request.operation
      out.reply(request, { kind: 'report', battle, order: moves.battle === battle ? moves.decision : null })
    },
  },
  // Not part of the algorithm, which reaches agreement without identifying the traitor.
  accuse: {
    fields: { suspect: field.choice([NOBODY, ...NODE_IDS]) },
    refusal: (self, { suspect }) =>
      canAccuse(self) && (suspect === NOBODY || self.peers.includes(suspect)) ? null : { code: 'cannot-accuse' },
    extraFactFields: battleField,
    perform: (self, { suspect }) => recordMoves(self, { accused: suspect }),
  },
  draft: {
    fields: { plan: planField },
    refusal: self => refuseUnlessTraitor(self) ?? refuseIfSent(self),
    perform(self, { plan }) {
      self.memory.notes = { ...notesOf(self), draft: plan }
    },
  },
  betray: {
    fields: { plan: planField },
    refusal: (self, { plan }) =>
      refuseUnlessTraitor(self) ?? refuseIfSent(self) ?? (isHonest(self, plan) ? { code: 'must-deceive' } : null),
    extraFactFields: (self, { plan }) => ({ ...battleField(self), lies: liesOf(self, plan) }),
    perform(self, { plan }, out) {
      recordMoves(self, { plan })
      out.sync()
      for (const [recipient, lie] of Object.entries(liesOf(self, plan)))
        if (lie === 'attack' || lie === 'retreat') send(self, recipient, lie, out)
    },
  },
  'send-late': {
    refusal: refuseUnlessTraitor,
    perform(self, _action, out) {
      for (const recipient of lateRecipientsOf(self)) send(self, recipient, 'attack', out)
      recordMoves(self, { hasSentLate: true })
    },
  },
  'set-threshold': {
    fields: { votes: field.integer({ min: 1, max: 6, defaultValue: 3 }) },
    perform(self, { votes }, out) {
      self.disk.attackThreshold = Math.min(votes, self.peers.length)
      out.sync()
    },
  },
}

// Rules: when a correct node acts. They run in this order, so a general sends its message before it decides.

const rule = ruleBuilder<ByzantineTypes>()

const draw = <T>(rng: Rng, self: Self, items: readonly T[]): T[] =>
  items.slice(rng.between('choice', String(battleOf(self)), 0, items.length - 1)).slice(0, 1)

/** Returns the message of a loyal general, or nothing while it must wait for the order. */
function loyalMessage(self: Self, rng: Rng): Action[] {
  if (isCommander(self)) return draw(rng, self, allowedOrders(self)).map(order => ({ kind: 'order', order }))
  const order = orderToRelay(self)
  return order === null ? [] : [{ kind: 'relay', order }]
}

/** Returns whether the event is what told a lieutenant its own vote: this battle's order, or else its deadline. */
function settlesOrder(self: Self, event: Event): boolean {
  if (event.on === 'message') return event.message.body.battle === battleOf(self) && heldOrderOf(self) !== 'missing'
  return heldOrderOf(self) === 'missing'
}

const isOwnTimer = (self: Self, name: string): boolean => name.startsWith(isCommander(self) ? 'order' : 'relay')

/** Returns the rule that answers the army. A commander always follows its own order. */
function decideBy(lieutenantDecisionOf: (self: Self) => Order | null) {
  const answer = (self: Self): Action[] => {
    const request = armyRequestOf(self)
    if (request === undefined) return []
    const order = isCommander(self) ? correctDecisionOf(self) : lieutenantDecisionOf(self)
    return order === null ? [] : [{ kind: 'decide', request: request.n, order }]
  }
  return rule({
    on: [
      'request',
      'message order',
      'message relay',
      'timer order-overdue',
      'timer order-deadline',
      'timer relay-deadline',
    ],
    category: 'decision',
    when: self => answer(self).length > 0,
    act: answer,
  })
}

const rules = {
  order: rule({
    on: ['timer battle'],
    category: 'decision',
    when: mustOrder,
    act: (self, _event, rng) => loyalMessage(self, rng),
  }),
  relay: rule({
    on: ['message order', 'timer order-deadline'],
    category: 'decision',
    when: (self, event) => mustRelay(self) && settlesOrder(self, event),
    act: (self, _event, rng) => loyalMessage(self, rng),
  }),
  betray: rule({
    on: ['timer battle', 'message order', 'timer order-deadline'],
    category: 'decision',
    when: canBetray,
    act: (self, _event, rng) => draw(rng, self, botPlans(self)).map(plan => ({ kind: 'betray', plan })),
  }),
  'send-overdue': rule({
    on: ['timer order-overdue', 'timer relay-overdue'],
    category: 'routine',
    when: (self, { name }) => canSend(self) && isOwnTimer(self, name),
    act(self, _event, rng) {
      if (!isTraitor(self)) return loyalMessage(self, rng)
      return [{ kind: 'betray', plan: draftOf(self) }]
    },
  }),
  'send-late': rule({
    on: ['timer order-deadline', 'timer relay-deadline'],
    category: 'routine',
    when: (self, { name }) => lateRecipientsOf(self).length > 0 && isOwnTimer(self, name),
    act: () => [{ kind: 'send-late' }],
  }),
  decide: decideBy(decisionFrom),
  report: rule({
    on: ['request'],
    category: 'routine',
    when: (_self, { request }) => request.operation.kind === 'scout',
    act: (_self, { request }) => [{ kind: 'report', request: request.n }],
  }),
  accuse: rule({
    on: ['timer relay-deadline'],
    category: 'decision',
    when: canAccuse,
    act: self => [{ kind: 'accuse', suspect: provenTraitorOf(self) ?? NOBODY }],
  }),
}

function mayIgnore(self: Self, event: Event): boolean {
  const canDecide = armyRequestOf(self) !== undefined && correctDecisionOf(self) !== null
  const canRelay = mustRelay(self) && canSend(self)
  if (event.on === 'timer' && event.name === 'battle') return !mustOrder(self)
  if (event.on === 'timer' && event.name === 'order-deadline') return !canRelay
  if (event.on === 'message' && event.message.body.kind === 'order') return !canRelay && !canDecide
  return !canDecide
}

/** Returns the mistake that a loyal lieutenant makes by relaying `order`, or null. */
function judgeRelay(self: Self, order: Order) {
  if (order === orderToRelay(self)) return null
  const held = heldOrderOf(self)
  if (held === 'due') return unsafe('earlyRelay', { order })
  return held === 'missing' ? unsafe('ignoredDeadline', {}) : unsafe('falseRelay', { order })
}

/** Returns the mistake that a loyal general makes by giving its army `order`, or null. */
function judgeDecision(self: Self, order: Order) {
  const correct = correctDecisionOf(self)
  if (order === correct) return null
  switch (basisOf(self)) {
    case 'own-order':
      return unsafe('againstOwnOrder', { order })
    case 'signatures':
      return correct === null ? unsafe('earlySignedDecision', { order }) : unsafe('againstSignatures', { order })
    case 'majority': {
      const values = { order, ...tallyOf(self) }
      return correct === null ? unsafe('earlyDecision', values) : unsafe('againstMajority', values)
    }
  }
}

/** Returns the mistake in responding to `event` with `action`, or null if there is none. A traitor may do anything. */
function judge(self: Self, event: Event, action: Action | 'nothing') {
  if (isTraitor(self)) return null
  if (action === 'nothing') return mayIgnore(self, event) ? null : DELAY
  switch (action.kind) {
    case 'order':
      return allowedOrders(self).includes(action.order) ? null : wasteful('forbiddenOrder', {})
    case 'relay':
      return judgeRelay(self, action.order)
    case 'decide':
      return judgeDecision(self, action.order)
    case 'report':
    case 'accuse':
      return null
    case 'set-threshold': {
      const majority = majoritySizeOf(self)
      return action.votes === majority ? null : unsafe('wrongThreshold', { votes: action.votes, majority })
    }
    case 'draft':
    case 'betray':
    case 'send-late':
      return NEEDLESS
  }
}

export type Mistake = MistakeOf<typeof judge>

// Misconceptions: plausible but wrong changes to the rules.

/** Counts the commander's order whenever it arrives, and waits for it as long as for the relays. */
function countLateOrder(self: Self): Order | null {
  const { status, order } = voteFrom(self, commanderOf(self))
  if (status !== 'missing' || self.clockMs >= clockAtStep(self, 'relayDeadlineMs')) return decisionFrom(self)
  const from = self.id
  const own: Vote = order === null ? { from, status: 'due', order } : { from, status: 'counted', order }
  return decisionFrom(
    self,
    votesOf(self).map(vote => (vote.from === from ? own : vote)),
  )
}

const attackWith = (neededOf: (total: number) => number) =>
  decideBy(self => majorityDecision({ ...tallyOf(self), needed: neededOf(self.peers.length) }))

const misconceptions: ProtocolDefinition<ByzantineTypes>['misconceptions'] = {
  'obeys-the-commander': { replaces: { decide: decideBy(orderToRelay) }, violates: ['agreement'], heldBy: 'one' },
  // A tie needs an even number of votes, and so an odd number of generals.
  'tie-means-attack': {
    replaces: { decide: attackWith(total => Math.ceil(total / 2)) },
    violates: ['agreement'],
    heldBy: 'one',
    // Generals who all break a tie the same way still agree.
    isHarmlessIfShared: true,
  },
  'late-order-counts': { replaces: { decide: decideBy(countLateOrder) }, violates: ['agreement'], heldBy: 'one' },
  'any-doubt-retreat': { replaces: { decide: attackWith(total => total) }, violates: ['validity'], heldBy: 'one' },
  'waits-for-every-vote': {
    replaces: {
      decide: decideBy(self => (votesOf(self).every(({ order }) => order !== null) ? decisionFrom(self) : null)),
    },
    violates: ['termination'],
    heldBy: 'one',
  },
}

export const protocol: ProtocolDefinition<ByzantineTypes, Mistake> = {
  messages: {
    order: { family: 'order', subject: ({ battle }) => String(battle), ignoresDuplicates: true },
    relay: { family: 'answer', subject: ({ battle }) => String(battle), ignoresDuplicates: true },
  },
  initialState,
  onDelivery,
  timers,
  actions,
  rules,
  judge,
  misconceptions,
}
