// The label of each action, when it is possible, and the warnings that ask for a second press.

import type { ActionButtons } from '../../kit/view.ts'
import type { ShardingText } from '../en.ts'
import { acknowledgesMove, hasNewEpoch, newerMapEntries, queueOf, redirectTarget } from '../protocol.ts'
import type { ShardingTypes } from '../state.ts'

export const createButtons = (t: ShardingText['buttons']): ActionButtons<ShardingTypes> => ({
  serve: {
    label: t.serve,
    isOffered: (self, request) => queueOf(self).some(({ n }) => n === request.n),
  },
  redirect: {
    label: t.redirect,
    isOffered: (self, request) => redirectTarget(self, request) !== null,
  },
  'keep-serving': {
    label: self => t.keepServing(self.disk.outgoingMove?.shard.shardId ?? 0),
    isOffered: ({ disk }) => disk.outgoingMove?.isServed === false,
    warning: ({ disk: { outgoingMove } }) => (outgoingMove === null ? null : t.warnTwoOwners(outgoingMove.to)),
  },
  'set-overload-threshold': {
    label: t.overloadThreshold,
    fields: { overloadThreshold: { label: t.overloadThreshold } },
    currentValues: ({ disk: { overloadThreshold } }) => ({ overloadThreshold }),
    isNeverOffered: true,
  },
  'install-shard': {
    label: t.takeOver,
    warning: (self, { message }) => (hasNewEpoch(self, message.body.shard) ? null : t.warnStaleCopy),
  },
  'ack-move': {
    label: t.acknowledgeOnly,
    warning: (self, { message }) => (hasNewEpoch(self, message.body.shard) ? t.warnLastCopy : null),
  },
  'delete-copy': {
    label: t.deleteCopy,
    isOffered: (self, { body }) => acknowledgesMove(self, body),
  },
  'delete-copy-early': { label: t.deleteCopy, isNeverOffered: true, warning: () => t.warnOnlyCopy },
  'merge-map': {
    label: t.mergeMap,
    isOffered: (self, { body }) => newerMapEntries(self, body.map).length > 0,
  },
  'gossip-map': { label: t.sendMap },
  'move-shard': {
    label: t.moveShard,
    fields: { shardId: { label: t.shardField } },
    isOffered: ({ disk }) => disk.outgoingMove === null && disk.shards.length > 0,
  },
  'send-offer': { label: t.offerHelp },
  'resend-move': {
    label: t.resend,
    isOffered: self => self.disk.outgoingMove !== null,
  },
})
