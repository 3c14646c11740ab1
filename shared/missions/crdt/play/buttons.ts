import type { ActionButtons } from '../../kit/view.ts'
import type { CrdtText } from '../en.ts'
import { canMerge, openQuestion } from '../protocol.ts'
import { gossipIntervalOf } from '../state.ts'
import type { CrdtTypes, Operation, Request, Self } from '../state.ts'

const offeredFor =
  (...kinds: Operation['kind'][]) =>
  (_self: Self, { operation }: Request): boolean =>
    kinds.includes(operation.kind)

export const createButtons = (t: CrdtText['buttons']): ActionButtons<CrdtTypes> => ({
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
    currentValues: self => ({ intervalMs: gossipIntervalOf(self) }),
    tradeoff: t.gossipTradeoff,
  },
  sell: { label: t.sell, isOffered: offeredFor('book') },
  'refuse-sale': { label: t.refuseSale, isOffered: offeredFor('book') },
})
