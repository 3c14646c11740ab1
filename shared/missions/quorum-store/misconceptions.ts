import type { Misconception } from '../../sim/model/mission.ts'
import { majorityOf, quorums, rules, whenReady } from './rules.ts'
import { answered, next } from './state.ts'
import type { QuorumStore } from './types.ts'
import { english } from './words/en.ts'

export const misconceptions: { readonly [id: string]: Misconception<QuorumStore> } = {
  'write-one': {
    statement: english.ideas['write-one'],
    replaces: {
      'one-write': quorums(nodes => ({ read: majorityOf(nodes), write: 1 }), 'One copy is enough for a write.'),
    },
    violates: ['linearizable'],
    heldBy: 'one',
  },
  'no-overlap': {
    statement: english.ideas['no-overlap'],
    replaces: {
      'few-copies': quorums(
        nodes => ({ read: nodes >> 1, write: nodes >> 1 }),
        'Half of the copies are enough for everything.',
      ),
    },
    violates: ['linearizable'],
    heldBy: 'all',
  },
  'no-write-back': {
    statement: english.ideas['no-write-back'],
    replaces: {
      'write-back': null,
      'reply-value': whenReady(
        'reply-value',
        'When enough copies have answered, answer the newest.',
        request => ({ kind: 'reply-value', request }),
        ({ request, one }) =>
          request.operation.kind === 'read' && one.phase === 'query' && answered(one) >= request.operation.read,
      ),
    },
    violates: ['linearizable'],
    heldBy: 'all',
  },
  'last-clock-wins': {
    statement: english.ideas['last-clock-wins'],
    replaces: {
      store: whenReady(
        'store',
        'Store it with the time on your clock as its version.',
        request => ({ kind: 'store-by-clock', request, durable: true }),
        next.store,
      ),
    },
    violates: ['linearizable'],
    heldBy: 'all',
  },
  'ack-volatile': {
    statement: english.ideas['ack-volatile'],
    replaces: {
      query: {
        ...rules.query,
        act: (_self, event) => [
          { kind: 'query', request: event.on === 'request' ? event.request.n : -1, durable: false },
        ],
      },
      store: whenReady('store', 'Store it, and do not wait for the disk.', request => ({
        kind: 'store',
        request,
        durable: false,
      })),
      'write-back': whenReady('write-back', 'Write it back, and do not wait for the disk.', request => ({
        kind: 'write-back',
        request,
        durable: false,
      })),
      answer: {
        ...rules.answer,
        act: (_self, event) => [
          { kind: 'answer', letter: event.on === 'message' ? event.message.n : -1, durable: false },
        ],
      },
      ack: {
        ...rules.ack,
        act: (_self, event) => [{ kind: 'ack', letter: event.on === 'message' ? event.message.n : -1, durable: false }],
      },
    },
    violates: ['no-lost-write'],
    heldBy: 'all',
  },
}
