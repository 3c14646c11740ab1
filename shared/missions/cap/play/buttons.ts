import type { CapText } from '#text/missions/cap'
import type { ActionButtons } from '../../kit/view.ts'
import { changedPeers, currentThread, queryFor, shortfall } from '../protocol.ts'
import type { CapTypes, Operation, Request, Self } from '../state.ts'

const offeredFor =
  (kind: Operation['kind']) =>
  (_self: Self, { operation }: Request): boolean =>
    operation.kind === kind

const isReadOfReply = (self: Self, { operation }: Request): boolean =>
  operation.kind === 'read' && currentThread(self).length > 1

/** Returns the buttons, which also supply the routine cards and the sliders. */
export const createButtons = (t: CapText['buttons']): ActionButtons<CapTypes> => ({
  pay: {
    label: t.pay,
    isOffered: offeredFor('withdraw'),
  },
  borrow: {
    label: t.borrow,
    isOffered: (self, request) => shortfall(self, request) > 0,
  },
  deposit: { label: t.deposit, isOffered: offeredFor('deposit') },
  'reply-consistent': {
    label: t.replyConsistent,
    isOffered: offeredFor('balance'),
  },
  'reply-marked': {
    label: t.replyMarked,
    isOffered: offeredFor('balance'),
  },
  post: { label: t.post, isOffered: offeredFor('post') },
  'show-thread': {
    label: t.show,
    isOffered: (self, { operation }) => operation.kind === 'read' && currentThread(self).length <= 1,
  },
  'show-all': {
    label: t.showAll,
    isOffered: isReadOfReply,
  },
  'hold-back': { label: t.holdBack, isOffered: isReadOfReply },
  refuse: {
    label: t.refuse,
  },
  lend: { label: t.lend },
  'lend-without-debit': {
    label: t.lendWithoutDebit,
  },
  'query-peers': {
    label: t.queryPeers,
    isOffered: (self, request) =>
      request.operation.kind === 'balance' &&
      (queryFor(self, request) === undefined || changedPeers(self, request).length > 0),
  },
  'send-ledgers': { label: t.sendLedgers },
  merge: { label: t.merge },
  gossip: { label: t.gossip },
  // A student sets the policy only with the sliders of help level L3. At lower levels the student decides for each
  // request.
  'set-policy': {
    label: t.setPolicy,
    fields: { balanceTimeoutMs: { label: t.balanceTimeoutField }, credit: { label: t.creditField } },
    currentValues: self => ({ ...self.disk.policy }),
    isNeverOffered: true,
  },
})
