// The decision cards of `crdt`: one for the open question of the merge, and one for each request that needs a decision.
// The buttons of all actions follow them.

import type { ButtonsText, PlayText } from '#text/missions/crdt'
import type { IdleStatus, Situation } from '../../../sim/model/view/play.ts'
import { aboutRequest, requestOption, waitOption } from '../../kit/play.ts'
import type { ActionButtons } from '../../kit/view.ts'
import { tagName } from '../or-set.ts'
import { canMerge, isReadable, openQuestion, questionKey } from '../protocol.ts'
import { itemsOf, silentPeersOf, stateOf } from '../state.ts'
import type { CrdtTypes, Operation, Request, Self } from '../state.ts'

function mergeCards(self: Self, { cards: t, items }: PlayText): Situation<CrdtTypes>[] {
  const question = openQuestion(self)
  const [received] = self.memory.queue
  if (question === undefined || received === undefined) return []
  const { item, tag, from, holder } = question
  // The card shows the icon of its event, and a timer's is a clock. The inbox may have evicted the sender's messages.
  const message = self.inbox.findLast(other => other.from === from)
  const lacking = holder === 'own' ? received.state : stateOf(self.disk, item)
  const isRemovedHere = self.memory.changes[item]?.kind === 'remove'
  return [
    {
      key: `tag ${questionKey(question)}`,
      revision: '',
      group: 'merge',
      unblocks: self.requests.some(request => request.operation.kind === 'read-own' && !isReadable(self, request)),
      event:
        message === undefined
          ? { on: 'timer', name: 'merge', dueMs: self.memory.stepAtMs }
          : { on: 'message', message },
      sinceMs: received.atMs,
      deadlineMs: null,
      facts: isRemovedHere
        ? t.afterRemove({ ...items[item], from, tag: tagName(tag) })
        : t.onlyIn[holder]({ ...items[item], tag: tagName(tag), from, hasOtherTag: lacking.tags.length > 0 }),
      subject: t.subject.merging({ ...items[item], from, tag: tagName(tag) }),
      rule: t.mergeRule,
      options: (['keep', 'drop'] as const).map(verdict => ({
        id: verdict,
        label: t[verdict]({ tag: tagName(tag) }),
        choice: { kind: 'decide', verdict, ...tag },
      })),
    },
  ]
}

function requestCards(self: Self, request: Request, { cards: t, items }: PlayText): Situation<CrdtTypes>[] {
  const { operation } = request
  const common = { ...aboutRequest(request), revision: String(isReadable(self, request)) }
  if (operation.kind === 'book') {
    const options = [requestOption(t.sell, 'sell', request), requestOption(t.refuseSale, 'refuse-sale', request)]
    return [{ ...common, facts: t.booking, subject: t.booking, rule: t.bookingRule, options }]
  }
  if (operation.kind !== 'read-own') return []
  const options = [requestOption(t.answer, 'answer', request), waitOption(t.wait)]
  const { item, tag } = operation
  const facts = t.reading({ ...items[item], tag: tagName(tag), isListed: stateOf(self.disk, item).tags.length > 0 })
  const subject = t.subject.reading({ ...items[item], tag: tagName(tag) })
  return [{ ...common, facts, subject, rule: t.readRule, options }]
}

export const listSituations = (self: Self, t: PlayText): Situation<CrdtTypes>[] => [
  ...mergeCards(self, t),
  ...self.requests.flatMap(request => requestCards(self, request, t)),
]

const offeredFor =
  (...kinds: Operation['kind'][]) =>
  (_self: Self, { operation }: Request): boolean =>
    kinds.includes(operation.kind)

export const createButtons = (t: ButtonsText): ActionButtons<CrdtTypes> => ({
  update: { label: t.update, isOffered: offeredFor('add', 'remove') },
  reply: { label: t.reply, isOffered: offeredFor('read') },
  answer: { label: t.answer, isOffered: offeredFor('read-own') },
  decide: {
    label: t.decide,
    fields: {
      verdict: { label: t.verdictField, names: t.verdicts },
      origin: { label: t.originField },
      count: { label: t.countField },
    },
    isOffered: self => openQuestion(self) !== undefined,
    autofill: self => openQuestion(self)?.tag ?? {},
  },
  merge: { label: t.merge, isOffered: canMerge },
  gossip: { label: t.gossip },
  'set-gossip': {
    label: t.setGossip,
    isNeverOffered: true,
    fields: { intervalMs: { label: t.gossipField } },
  },
  sell: { label: t.sell, isOffered: offeredFor('book') },
  'refuse-sale': { label: t.refuseSale, isOffered: offeredFor('book') },
})

// What the card of `crdt` says between decisions.

/** How long the card reports a change of the list. */
const RECENT_MS = 7_000

function latestChangeStatus({ disk, memory, clockMs }: Self, { idle: t, items }: PlayText): IdleStatus | undefined {
  const [latest] = itemsOf(disk)
    .flatMap(item => {
      const change = memory.changes[item]
      return change === undefined || clockMs - change.atMs > RECENT_MS ? [] : [{ item, ...change }]
    })
    .toSorted((a, b) => b.atMs - a.atMs)
  if (latest === undefined) return undefined
  const values = { ...items[latest.item], isPresent: stateOf(disk, latest.item).tags.length > 0 }
  const facts = latest.kind === 'merge' ? t.merge.facts({ ...values, from: latest.from }) : t[latest.kind].facts(values)
  return { facts, note: t[latest.kind].note }
}

/** Reports the first that applies: a client that waits, a recent change of the list, silent peers, or the gossip. */
export function describeIdleStatus(self: Self, t: PlayText): IdleStatus {
  const { read, silent, gossip } = t.idle
  for (const request of self.requests)
    if (request.operation.kind === 'read-own' && !isReadable(self, request))
      return { ...read, facts: read.facts({ tag: tagName(request.operation.tag) }) }
  const peers = silentPeersOf(self).map(({ peer }) => peer)
  return latestChangeStatus(self, t) ?? (peers.length > 0 ? { ...silent, facts: silent.facts({ peers }) } : gossip)
}
