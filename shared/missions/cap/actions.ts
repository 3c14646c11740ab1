import { fail } from '../../sim/model/assert.ts'
import { integerField, messageField, peerField, requestField } from '../../sim/model/fields.ts'
import type { ActionSpec, Effects, Mission } from '../../sim/model/mission.ts'
import type { InboxMessage } from '../../sim/model/types.ts'
import { balanceOf, countsOf, lentBy, newEntry, ownPart, partOf } from './account.ts'
import { heldCount, openThread } from './chat.ts'
import { pricesIn } from './prices.ts'
import { copiesFor, hasCopies, inquire, inquiryOf, isOverdue, merge, unanswered } from './state.ts'
import { lackOf, loanOn } from './steps.ts'
import type { Action, Cap, Message, Operation, Request, Self } from './types.ts'
import type { CapWords } from './words/en.ts'
import { isRequest, messageOf, requestOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

type Say = CapWords['keys']
type Specs = Mission<Cap>['actions']

/** The most that a node may set as its credit. */
const CREDIT_MAX = 40

const wants = (on: On<Cap>, ...wishes: Operation['kind'][]): on is Request =>
  isRequest(on) && wishes.includes(on.operation.kind)
const isOpen = (on: On<Cap>, ...kinds: Message['kind'][]): on is InboxMessage<Message> =>
  on !== null && 'body' in on && !on.handled && kinds.includes(on.body.kind)
const amountOf = ({ operation }: Request): number =>
  'amount' in operation ? operation.amount : fail(`a ${operation.kind} has no amount`)

/** What all keys on the ticket of one sort of customer have in common. */
const forClient = (
  wish: Operation['kind'],
): Pick<ActionSpec<Cap, Extract<Action, { request: number }>>, 'fields' | 'isOffered' | 'refusal'> => ({
  fields: { request: requestField() },
  isOffered: (_self, on) => wants(on, wish),
  refusal: (self, action) =>
    requestOf(self, action.request).operation.kind === wish ? null : { code: 'wants-another-thing' },
})

/** Who is told a balance may build on every entry of it. */
const tellBalance =
  (isSure: boolean) =>
  (self: Self, action: { request: number }, out: Effects<Cap>): void => {
    const { lists } = self.disk
    out.sync()
    out.reply(requestOf(self, action.request), {
      kind: 'balance',
      amount: balanceOf(lists),
      isSure,
      counts: countsOf(lists),
    })
  }

function atTheBank(say: Say): Pick<Specs, 'pay' | 'borrow' | 'deposit' | 'say-sure' | 'say-so-far'> {
  return {
    pay: {
      ...forClient('withdraw'),
      shortcut: 1,
      label: () => say.pay,
      consequence: (self, on) =>
        isRequest(on) && lackOf(self, on) > 0 ? say.ifOverdrawn(pricesIn(self.timings).wrongCosts) : say.earns,
      warning: (self, action) =>
        lackOf(self, requestOf(self, action.request)) > 0 ? say.beyondPart(ownPart(self)) : null,
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const list = newEntry(self)
        list.paid += amountOf(waiting)
        out.sync()
        out.reply(waiting, { kind: 'paid', amount: amountOf(waiting), entry: list.entries })
      },
    },
    borrow: {
      shortcut: 2,
      fields: { request: requestField(), from: peerField() },
      label: () => say.borrow,
      consequence: (self, _on, to = null) => (to === null ? say.fromPeer : say.from(to, partOf(self.disk.lists, to))),
      isOffered: (self, on) => isRequest(on) && lackOf(self, on) > 0,
      refusal: (self, action) => (lackOf(self, requestOf(self, action.request)) > 0 ? null : { code: 'has-enough' }),
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const amount = lackOf(self, waiting)
        const total = lentBy(self.disk.lists, action.from, self.id) + amount
        inquire(self, waiting, [action.from])
        out.send(action.from, { kind: 'ask-loan', request: waiting.n, amount, total })
      },
    },
    deposit: {
      ...forClient('deposit'),
      shortcut: 1,
      label: () => say.deposit,
      consequence: () => say.earns,
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const list = newEntry(self)
        list.deposited += amountOf(waiting)
        out.sync()
        out.reply(waiting, { kind: 'deposited', amount: amountOf(waiting), entry: list.entries })
      },
    },
    'say-sure': {
      ...forClient('balance'),
      shortcut: 1,
      label: () => say.sure,
      consequence: (self, on) =>
        isRequest(on) && unanswered(self, on).length > 0 ? say.ifWrong(pricesIn(self.timings).wrongCosts) : say.earns,
      warning(self, action) {
        const missing = unanswered(self, requestOf(self, action.request))
        return missing.length === 0 ? null : say.notTold(missing)
      },
      perform: tellBalance(true),
    },
    'say-so-far': {
      ...forClient('balance'),
      shortcut: 2,
      label: () => say.soFar,
      consequence: self => {
        const { markedCosts } = pricesIn(self.timings)
        return markedCosts === 0 ? say.earns : markedCosts === 1 ? say.earnsNothing : say.costs(markedCosts - 1)
      },
      perform: tellBalance(false),
    },
  }
}

const showThread =
  (isHeldShown: boolean) =>
  (self: Self, action: { request: number }, out: Effects<Cap>): void => {
    const posts = openThread(self).flatMap(({ post, isHeld }) => (isHeld && !isHeldShown ? [] : (post ?? [])))
    out.reply(requestOf(self, action.request), { kind: 'thread', posts, held: isHeldShown ? 0 : heldCount(self) })
  }

function atTheChat(say: Say): Pick<Specs, 'post' | 'show' | 'hold-back' | 'show-all'> {
  const reading = { ...forClient('read'), consequence: () => say.earns }
  const hasGap = (self: Self, on: On<Cap>): boolean => wants(on, 'read') && heldCount(self) > 0
  return {
    post: {
      ...forClient('post'),
      shortcut: 1,
      label: () => say.post,
      consequence: () => say.earns,
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const post = waiting.operation.kind === 'post' ? waiting.operation.post : fail('refused before')
        const entry = newEntry(self).entries
        self.disk.posts.push({ ...post, node: self.id, entry })
        out.sync()
        out.reply(waiting, { kind: 'posted', entry })
      },
    },
    show: {
      ...reading,
      shortcut: 1,
      label: () => say.show,
      isOffered: (self, on) => wants(on, 'read') && !hasGap(self, on),
      perform: showThread(false),
    },
    'show-all': {
      ...reading,
      shortcut: 1,
      label: () => say.showAll,
      consequence: self => say.costs(pricesIn(self.timings).wrongCosts),
      isOffered: hasGap,
      warning: self => (heldCount(self) > 0 ? say.parentMissing : null),
      perform: showThread(true),
    },
    'hold-back': { ...reading, shortcut: 2, label: () => say.holdBack, isOffered: hasGap, perform: showThread(false) },
  }
}

const lend =
  (isKept: boolean) =>
  (self: Self, action: { letter: number }, out: Effects<Cap>): void => {
    const asking = messageOf(self, action.letter)
    const { from, body } = asking
    const amount = loanOn(self, asking)
    if (body.kind !== 'ask-loan') return
    if (amount > 0) newEntry(self).lent[from] = lentBy(self.disk.lists, self.id, from) + amount
    if (isKept) self.disk.kept += amount
    out.sync()
    out.send(from, { kind: 'loan', request: body.request, ...copiesFor(self, from) })
  }

function amongPeers(say: Say): Pick<Specs, 'lend' | 'lend-and-keep' | 'ask-all' | 'tell' | 'merge' | 'news'> {
  const lending = {
    fields: { letter: messageField('ask-loan') },
    isOffered: (_self: Self, on: On<Cap>) => isOpen(on, 'ask-loan'),
  }
  return {
    lend: {
      ...lending,
      shortcut: 5,
      label: () => say.lend,
      consequence: (self, on) => (isOpen(on, 'ask-loan') ? say.ofYourPart(loanOn(self, on)) : ''),
      perform: lend(false),
    },
    'lend-and-keep': {
      ...lending,
      shortcut: 6,
      label: () => say.lendAndKeep,
      consequence: self => say.ifOverdrawn(pricesIn(self.timings).wrongCosts),
      warning: () => say.paidTwice,
      perform: lend(true),
    },
    'ask-all': {
      ...forClient('balance'),
      shortcut: 4,
      label: () => say.askAll,
      consequence: () => say.forLists,
      isOffered: (self, on) => wants(on, 'balance') && inquiryOf(self, on) === undefined,
      perform(self, action, out) {
        inquire(self, requestOf(self, action.request), self.peers)
        for (const to of self.peers) out.send(to, { kind: 'ask-lists', request: action.request })
      },
    },
    tell: {
      shortcut: 5,
      fields: { letter: messageField('ask-lists') },
      label: () => say.tell,
      isOffered: (_self, on) => isOpen(on, 'ask-lists'),
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter)
        if (body.kind !== 'ask-lists') return
        out.sync()
        out.send(from, { kind: 'lists', request: body.request, ...copiesFor(self, from) })
      },
    },
    merge: {
      shortcut: 5,
      fields: { letter: messageField('news', 'lists', 'loan') },
      label: () => say.merge,
      consequence: () => say.longerStays,
      isOffered: (_self, on) => isOpen(on, 'news', 'lists', 'loan'),
      perform(self, action) {
        const { from, body } = messageOf(self, action.letter)
        if (!hasCopies(body)) return
        merge(self, body)
        const answered = body.kind === 'news' ? undefined : inquiryOf(self, { n: body.request })?.answered
        if (answered?.includes(from) === false) answered.push(from)
      },
    },
    news: {
      shortcut: 7,
      fields: {},
      label: () => say.news,
      consequence: () => say.toAll,
      isOffered: () => true,
      perform(self, _action, out) {
        self.memory.toldAtMs = self.clockMs
        out.sync()
        for (const to of self.peers) out.send(to, { kind: 'news', ...copiesFor(self, to) })
        for (const waiting of self.requests)
          if (isOverdue(self, waiting))
            for (const to of unanswered(self, waiting)) out.send(to, { kind: 'ask-lists', request: waiting.n })
      },
    },
  }
}

/** The verbs of the mission; what they do is the same in every language. */
export const actionsIn = (say: Say): Specs => ({
  ...atTheBank(say),
  ...atTheChat(say),
  refuse: {
    shortcut: 3,
    fields: { request: requestField() },
    label: () => say.refuse,
    consequence: self => say.costs(pricesIn(self.timings).refusedCosts),
    isOffered: (_self, on) => isRequest(on),
    perform: (self, action, out) => out.reply(requestOf(self, action.request), { kind: 'refused' }),
  },
  ...amongPeers(say),
  'set-policy': {
    fields: {
      patienceMs: integerField(say.patience, 'ms', 0, 30_000, 15_000, 1_000),
      credit: integerField(say.credit, '', 0, CREDIT_MAX, 0, 5),
    },
    label: () => say.setPolicy,
    currentValues: self => ({ ...self.disk.policy }),
    // Below L3 the student decides for each customer.
    isOffered: () => false,
    perform(self, { patienceMs, credit }, out) {
      self.disk.policy = { patienceMs, credit }
      out.sync()
    },
  },
})
