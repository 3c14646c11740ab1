// The decision cards and buttons of `byzantine`. A card says that a message has arrived, but only the board shows what
// it says.

import type { ButtonsText, PlayText } from '#text/missions/byzantine'
import { formatText } from '../../../i18n/message.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { DecisionOption, IdleStatus, Situation } from '../../../sim/model/view/play.ts'
import { aboutRequest, actionOption, awaitAll, waitOption } from '../../kit/play.ts'
import type { ActionButtons } from '../../kit/view.ts'
import { draftOf, nextSuggestionOf, silentPlanOf } from '../lies.ts'
import {
  allowedOrders,
  basisOf,
  canAccuse,
  canBetray,
  lateRecipientsOf,
  mustOrder,
  mustRelay,
  timers,
} from '../protocol.ts'
import {
  armyRequestOf,
  battleOf,
  battleStartMs,
  clockAtStep,
  commanderOf,
  hasSent,
  hasTooFewGenerals,
  isCommander,
  isTraitor,
  movesOf,
  NOBODY,
  ORDERS,
  recipientsOf,
  usesSignatures,
} from '../state.ts'
import type { ByzantineTypes, Order, Self } from '../state.ts'
import { couldBeTraitor, heldOrderOf, voteFrom, tallyOf, votesOf } from '../votes.ts'
import { expectedByTraitor } from './board.ts'
import { outcomeOf } from './overview.ts'

type Card = Situation<ByzantineTypes>
type Text = PlayText['cards']

/** Returns the parts of a card that is asked once in a battle, and evaluated against one of its timers. */
function battleCard(self: Self, kind: string, timer: keyof ReturnType<typeof timers>) {
  return {
    key: `${kind} ${battleOf(self)}`,
    revision: '',
    event: { on: 'timer', name: timer, dueMs: timers(self)[timer] },
    sinceMs: battleStartMs(self),
    deadlineMs: clockAtStep(self, isCommander(self) ? 'sendOrderByMs' : 'sendRelayByMs'),
  } as const
}

const orderOptions = (
  orders: readonly Order[],
  labels: Record<Order, string>,
  action: { kind: 'order' | 'relay' } | { kind: 'decide'; request: number },
): DecisionOption<ByzantineTypes>[] =>
  orders.map(order => ({ id: order, label: labels[order], choice: { ...action, order } }))

const orderCard = (self: Self, t: Text): Card => ({
  ...battleCard(self, 'order', 'battle'),
  facts: t.youCommand,
  subject: t.youCommand,
  rule: allowedOrders(self).length > 1 ? t.orderRule : t.attackOnlyRule,
  options: orderOptions(allowedOrders(self), t.orderAll, { kind: 'order' }),
})

function relayCard(self: Self, t: Text): Card {
  const held = heldOrderOf(self)
  return {
    ...battleCard(self, 'relay', 'order-deadline'),
    revision: held,
    facts: t.order[held === 'due' || held === 'missing' ? held : 'arrived']({ commander: commanderOf(self) }),
    subject: t.relaySubject,
    unblocks: held !== 'due',
    rule: t.relayRule,
    options: [...orderOptions(ORDERS, t.relay, { kind: 'relay' }), waitOption(t.wait)],
  }
}

const betrayCard = (self: Self, t: Text): Card => ({
  ...battleCard(self, 'betray', 'battle'),
  facts: hasTooFewGenerals(self) ? t.youAreTraitorOfThree : t.youAreTraitor,
  subject: t.youAreTraitor,
  rule: hasTooFewGenerals(self) ? t.betrayThreeRule : t.betrayRule,
  options: [
    actionOption(t.sendThese, { kind: 'betray', plan: draftOf(self) }),
    actionOption(t.tryAnother, { kind: 'draft', plan: nextSuggestionOf(self) }),
    { id: 'silence', label: t.sendNothing, choice: { kind: 'betray', plan: silentPlanOf(self) } },
  ],
})

function decideCard(self: Self, request: Self['requests'][number], t: Text): Card {
  const tally = tallyOf(self)
  const isCounting = !isCommander(self) && !isTraitor(self)
  const options = orderOptions(ORDERS, t.decide, { kind: 'decide', request: request.n })
  return {
    ...aboutRequest(request),
    key: `decide ${request.n}`,
    revision: isCounting
      ? `${tally.attacks} ${votesOf(self)
          .map(({ status }) => status)
          .join()}`
      : '',
    facts: t.armyAsks({ due: isCounting ? tally.due : 0 }),
    subject: t.armyAsks({ due: 0 }),
    rule: isTraitor(self) ? t.traitorDecideRule : formatText(t.decideRules[basisOf(self)], tally),
    options: isCounting ? [...options, waitOption(t.wait)] : options,
  }
}

/** Returns the lieutenant whose message is most suspicious: one that could be the traitor, or else one that differs. */
function mainSuspectOf(self: Self): NodeId | undefined {
  const others = recipientsOf(self)
  return (
    others.find(id => couldBeTraitor(self, id)) ??
    others.find(id => voteFrom(self, id).order !== heldOrderOf(self)) ??
    others[0]
  )
}

function accuseCard(self: Self, t: Text): Card {
  const option = (id: string, label: string, suspect: string): DecisionOption<ByzantineTypes> => ({
    id,
    label,
    choice: { kind: 'accuse', suspect },
  })
  const lieutenant = mainSuspectOf(self)
  return {
    ...battleCard(self, 'accuse', 'relay-deadline'),
    sinceMs: clockAtStep(self, 'relayDeadlineMs'),
    deadlineMs: clockAtStep(self, 'battleMs'),
    facts: t.whoLied,
    subject: t.whoLied,
    rule: t.accuseRule,
    options: [
      option('commander', t.commander({ node: commanderOf(self) }), commanderOf(self)),
      ...(lieutenant === undefined ? [] : [option('lieutenant', t.lieutenant({ node: lieutenant }), lieutenant)]),
      option(NOBODY, t.cannotKnow, NOBODY),
    ],
  }
}

export function listSituations(self: Self, t: Text): Card[] {
  const request = hasSent(self) || !isCommander(self) ? armyRequestOf(self) : undefined
  return [
    ...(mustOrder(self) ? [orderCard(self, t)] : []),
    ...(mustRelay(self) ? [relayCard(self, t)] : []),
    ...(canBetray(self) ? [betrayCard(self, t)] : []),
    ...(request === undefined ? [] : [decideCard(self, request, t)]),
    ...(canAccuse(self) ? [accuseCard(self, t)] : []),
  ]
}

export function createButtons(t: ButtonsText): ActionButtons<ByzantineTypes> {
  const orderField = { order: { label: t.orderField, names: t.orders } }
  const planField = { plan: { label: t.planField } }
  return {
    order: { label: t.order, fields: orderField, isOffered: mustOrder },
    relay: { label: t.relay, fields: orderField, isOffered: mustRelay },
    decide: { label: t.decide, fields: orderField, isOffered: self => !isCommander(self) || hasSent(self) },
    report: { label: t.report, isOffered: (_self, { operation }) => operation.kind === 'scout' },
    accuse: { label: t.accuse, fields: { suspect: { label: t.suspectField } }, isOffered: canAccuse },
    draft: { label: t.draft, fields: planField, isOffered: canBetray },
    betray: { label: t.betray, fields: planField, isOffered: canBetray },
    'send-late': { label: t.sendLate, isOffered: self => lateRecipientsOf(self).length > 0 },
    'set-threshold': {
      label: t.setThreshold,
      isNeverOffered: true,
      fields: { votes: { label: t.thresholdField } },
    },
  }
}

// What a general reads while it has nothing to decide: what it waits for, or how the battle ended as far as it knows.

type StatusText = PlayText['status']

function traitorStatus(self: Self, t: StatusText): IdleStatus {
  if (!hasSent(self)) return { facts: t.awaitsOrder({ commander: commanderOf(self) }), note: t.willLie }
  if (outcomeOf(expectedByTraitor(self)) === 'split') return { facts: t.liesSplit, note: t.tooFew }
  if (hasTooFewGenerals(self)) return { facts: t.liesFail, note: t.tooFew }
  return { facts: t.liesFail, note: usesSignatures(self) ? t.signaturesHold : t.outvoted }
}

/** Says what a lieutenant's votes prove, but only after its own guess. */
function describeProof(self: Self, t: StatusText): string {
  if (movesOf(self).accused === null) return t.testSuspects
  const [first, ...others] = self.peers.filter(peer => couldBeTraitor(self, peer))
  if (first === undefined) return t.unexplained
  if (others.length > 0) return t.unproven
  return t[voteFrom(self, first).status === 'missing' ? 'provenBySilence' : 'proven']({ node: first })
}

/** Says what a loyal general lacks before it decides. That may be only its own move. */
function describeWait(self: Self, t: StatusText): string {
  if (!hasSent(self)) return t.ownMessage
  if (isCommander(self)) return t.ordered
  const { due } = tallyOf(self)
  return t.relayed({ due })
}

/** Returns the generals whose message a loyal lieutenant needs next. Nobody can tell a silent traitor from a delay. */
function dueSenders(self: Self): NodeId[] {
  if (isCommander(self)) return []
  const senders = hasSent(self) ? recipientsOf(self) : [commanderOf(self)]
  return senders.filter(sender => voteFrom(self, sender).status === 'due')
}

/** Returns the idle status of a general in any role. */
export function describeStatus(self: Self, t: StatusText): IdleStatus {
  if (isTraitor(self)) return traitorStatus(self, t)
  const { decision, battle } = movesOf(self)
  if (decision === null) {
    const awaits = awaitAll(dueSenders(self))
    return !isCommander(self) && heldOrderOf(self) === 'due'
      ? { facts: t.awaitsOrder({ commander: commanderOf(self) }), note: t.lateOrder, awaits }
      : { facts: describeWait(self, t), note: t.armyWaits, awaits }
  }
  const facts = t.ended[decision]({ battle })
  if (!isCommander(self)) return { facts, note: describeProof(self, t) }
  return { facts, note: hasTooFewGenerals(self) ? t.tooFew : t.orderHolds }
}
