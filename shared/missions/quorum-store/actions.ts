import { fail } from '../../sim/model/assert.ts'
import { durableField, integerField, messageField, requestField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { InboxMessage } from '../../sim/model/types.ts'
import { answered, copyOf, holders, newest, quorumOf, take, under, underOf } from './state.ts'
import type { Copy, Message, Operation, QuorumStore, Refusal, Self } from './types.ts'
import type { QuorumWords } from './words/en.ts'
import { isMessage, isRequest, messageOf, requestOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

type Specs = Mission<QuorumStore>['actions']
const messageAsks = (on: On<QuorumStore>, ...kinds: Message['kind'][]): on is InboxMessage<Message> =>
  isMessage(on) && !on.handled && kinds.includes(on.body.kind)

/** Sends a copy to be stored everywhere, from the own disk on. */
function storeAt(self: Self, n: number, copy: Copy, isDurable: boolean, out: Effects<QuorumStore>): void {
  const one = underOf(self, n) ?? fail(`request ${n} is not coordinated here`)
  const { key } = requestOf(self, n).operation
  one.phase = 'store'
  one.chosen = copy
  one.acks = [self.id]
  one.sentAtMs = self.clockMs
  take(self, key, copy)
  if (isDurable) out.sync()
  for (const to of self.peers) out.send(to, { kind: 'store', op: one.op, key, copy })
}

/** Asks again, or sends again, those who have not answered. */
function sendAgain(self: Self, out: Effects<QuorumStore>): void {
  for (const {
    request: {
      operation: { key },
    },
    one,
  } of under(self)) {
    one.sentAtMs = self.clockMs
    for (const to of self.peers) {
      if (one.phase === 'query') {
        if (one.answers[to] === undefined) out.send(to, { kind: 'query', op: one.op, key })
      } else if (one.chosen !== null && !one.acks.includes(to))
        out.send(to, { kind: 'store', op: one.op, key, copy: one.chosen })
    }
  }
}

/** The verbs of the mission; what they do is the same in every language. */
export function actionsIn(say: QuorumWords['keys']): Specs {
  const phaseOf = (self: Self, on: On<QuorumStore>): 'none' | 'query' | 'store' =>
    isRequest(on) ? (underOf(self, on.n)?.phase ?? 'none') : 'none'
  const inPhase =
    (kind: Operation['kind'], ...phases: ('none' | 'query' | 'store')[]) =>
    (self: Self, on: On<QuorumStore>): boolean =>
      isRequest(on) && on.operation.kind === kind && phases.includes(phaseOf(self, on))
  const tooFew = (self: Self, n: number): string | null => {
    const one = underOf(self, n)
    const count = one === undefined ? 0 : answered(one)
    const { read } = requestOf(self, n).operation
    return count < read ? say.tooFewAnswers(count, read) : null
  }
  const notAsked = (self: Self, action: { request: number }): Refusal | null =>
    underOf(self, action.request)?.phase === 'query' ? null : { code: 'copies-first' }
  const started = (self: Self, action: { request: number }): Refusal | null =>
    underOf(self, action.request) === undefined ? { code: 'copies-first' } : null
  const nextCounter = (self: Self, on: On<QuorumStore>): number =>
    isRequest(on)
      ? newest(underOf(self, on.n) ?? { op: '', phase: 'query', answers: {}, acks: [], chosen: null, sentAtMs: 0 })
          .version[0] + 1
      : 1
  const written = (self: Self, n: number): string => {
    const { operation } = requestOf(self, n)
    return operation.kind === 'write' ? operation.value : fail(`request ${n} is no write`)
  }
  const isWrite = (self: Self, action: { request: number }): Refusal | null =>
    self.requests.find(one => one.n === action.request)?.operation.kind === 'write' ? null : { code: 'wants-to-read' }
  const isRead = (self: Self, action: { request: number }): Refusal | null =>
    self.requests.find(one => one.n === action.request)?.operation.kind === 'read' ? null : { code: 'wants-to-write' }
  return {
    query: {
      shortcut: 2,
      fields: { request: requestField(), durable: durableField() },
      label: () => say.query,
      consequence: (_self, on) => (isRequest(on) ? say.ofKey(on.operation.key) : ''),
      isOffered: (self, on) => isRequest(on) && phaseOf(self, on) === 'none',
      refusal: (self, action) => (underOf(self, action.request) === undefined ? null : { code: 'asked-already' }),
      perform(self, action, out) {
        const { key } = requestOf(self, action.request).operation
        const op = `${self.id}${action.request}`
        for (const n of Object.keys(self.memory.under))
          if (underOf(self, Number(n)) === undefined) delete self.memory.under[n]
        self.memory.under[action.request] = {
          op,
          phase: 'query',
          answers: { [self.id]: copyOf(self, key) },
          acks: [],
          chosen: null,
          sentAtMs: self.clockMs,
        }
        if (action.durable) out.sync()
        for (const to of self.peers) out.send(to, { kind: 'query', op, key })
      },
    },
    store: {
      shortcut: 3,
      fields: { request: requestField(), durable: durableField() },
      label: () => say.store,
      consequence: (self, on) => say.asVersion(nextCounter(self, on)),
      isOffered: inPhase('write', 'query'),
      refusal: (self, action) => isWrite(self, action) ?? notAsked(self, action),
      warning: (self, action) => tooFew(self, action.request),
      perform(self, action, out) {
        const one = underOf(self, action.request) ?? fail('refused before')
        storeAt(
          self,
          action.request,
          { value: written(self, action.request), version: [newest(one).version[0] + 1, one.op] },
          action.durable,
          out,
        )
      },
    },
    'store-by-clock': {
      shortcut: 4,
      fields: { request: requestField(), durable: durableField() },
      label: () => say.byClock,
      consequence: self => say.asVersion(Math.max(1, self.clockMs)),
      isOffered: inPhase('write', 'query'),
      refusal: (self, action) => isWrite(self, action) ?? notAsked(self, action),
      warning: () => say.clocksDiffer,
      perform(self, action, out) {
        const one = underOf(self, action.request) ?? fail('refused before')
        storeAt(
          self,
          action.request,
          { value: written(self, action.request), version: [Math.max(1, self.clockMs), one.op] },
          action.durable,
          out,
        )
      },
    },
    'write-back': {
      shortcut: 3,
      fields: { request: requestField(), durable: durableField() },
      label: () => say.writeBack,
      consequence: (self, on) => {
        const one = isRequest(on) ? underOf(self, on.n) : undefined
        return one === undefined ? '' : say.newestOf(newest(one).value)
      },
      isOffered: inPhase('read', 'query'),
      refusal: (self, action) => isRead(self, action) ?? notAsked(self, action),
      warning: (self, action) => tooFew(self, action.request),
      perform(self, action, out) {
        storeAt(
          self,
          action.request,
          newest(underOf(self, action.request) ?? fail('refused before')),
          action.durable,
          out,
        )
      },
    },
    'reply-value': {
      shortcut: 5,
      fields: { request: requestField() },
      label: () => say.replyValue,
      consequence: (self, on) => {
        const one = isRequest(on) ? underOf(self, on.n) : undefined
        return one === undefined ? '' : say.newestOf((one.chosen ?? newest(one)).value)
      },
      isOffered: inPhase('read', 'query', 'store'),
      refusal: (self, action) => isRead(self, action) ?? started(self, action),
      warning(self, action) {
        const one = underOf(self, action.request)
        if (one === undefined) return null
        const { write } = requestOf(self, action.request).operation
        if (one.phase === 'store') return one.acks.length < write ? say.tooFewStored(one.acks.length, write) : null
        return tooFew(self, action.request) ?? (holders(one) < write ? say.fewHold(holders(one), write) : null)
      },
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const one = underOf(self, action.request) ?? fail('refused before')
        const { value, version } = one.chosen ?? newest(one)
        out.reply(waiting, { kind: 'value', key: waiting.operation.key, value, version })
      },
    },
    'reply-ok': {
      shortcut: 5,
      fields: { request: requestField() },
      label: () => say.replyOk,
      consequence: (self, on) => {
        const one = isRequest(on) ? underOf(self, on.n) : undefined
        return isRequest(on) ? say.storedBy(one?.acks.length ?? 0, on.operation.write) : ''
      },
      isOffered: inPhase('write', 'store'),
      refusal: (self, action) =>
        isWrite(self, action) ?? (underOf(self, action.request)?.phase === 'store' ? null : { code: 'store-first' }),
      warning: (self, action) => {
        const count = underOf(self, action.request)?.acks.length ?? 0
        const { write } = requestOf(self, action.request).operation
        return count < write ? say.tooFewStored(count, write) : null
      },
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const version = underOf(self, action.request)?.chosen?.version ?? fail('refused before')
        out.reply(waiting, { kind: 'stored', key: waiting.operation.key, version })
      },
    },
    'reply-fail': {
      shortcut: 6,
      fields: { request: requestField() },
      label: () => say.replyFail,
      consequence: (self, on) =>
        phaseOf(self, on) === 'store' && isRequest(on) && on.operation.kind === 'write'
          ? say.mayBeStored
          : say.nothingDone,
      isOffered: (_self, on) => isRequest(on),
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        out.reply(waiting, {
          kind: 'failed',
          sure: waiting.operation.kind === 'read' || underOf(self, action.request)?.phase !== 'store',
        })
      },
    },
    answer: {
      shortcut: 1,
      fields: { letter: messageField('query'), durable: durableField() },
      label: () => say.answer,
      consequence: (self, on) => (isMessage(on) ? say.yourCopy(copyOf(self, on.body.key).value) : ''),
      isOffered: (_self, on) => messageAsks(on, 'query'),
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter)
        // What others will build on must be on disk first.
        if (action.durable) out.sync()
        out.send(from, { kind: 'value', op: body.op, key: body.key, copy: copyOf(self, body.key) })
      },
    },
    ack: {
      shortcut: 1,
      fields: { letter: messageField('store'), durable: durableField() },
      label: () => say.ack,
      consequence: (_self, on) => (isMessage(on) ? say.tells(on.from) : ''),
      isOffered: (_self, on) => messageAsks(on, 'store'),
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter)
        if (body.kind !== 'store') return
        take(self, body.key, body.copy)
        if (action.durable) out.sync()
        out.send(from, { kind: 'stored', op: body.op, key: body.key, version: body.copy.version })
      },
    },
    count: {
      shortcut: 1,
      fields: { letter: messageField('value', 'stored') },
      label: () => say.count,
      consequence: (_self, on) => (isMessage(on) ? say.from(on.from) : ''),
      isOffered: (self, on) =>
        messageAsks(on, 'value', 'stored') && under(self).some(({ one }) => one.op === on.body.op),
      perform(self, action) {
        const { from, body } = messageOf(self, action.letter)
        const one = under(self).find(each => each.one.op === body.op)?.one
        if (one === undefined) return
        if (body.kind === 'value' && one.phase === 'query') {
          const before = one.answers[from]
          if (before === undefined || newest({ ...one, answers: { before, after: body.copy } }) === body.copy)
            one.answers[from] = body.copy
        }
        if (body.kind === 'stored' && one.phase === 'store' && !one.acks.includes(from)) one.acks.push(from)
      },
    },
    repeat: {
      shortcut: 8,
      fields: {},
      label: () => say.repeat,
      consequence: () => say.whoIsSilent,
      isOffered: self => under(self).length > 0,
      perform: (self, _action, out) => sendAgain(self, out),
    },
    'set-quorum': {
      shortcut: 7,
      fields: {
        read: integerField(say.read, '', 1, NODE_IDS.length, 3),
        write: integerField(say.write, '', 1, NODE_IDS.length, 3),
      },
      label: () => say.setQuorum,
      consequence: self => say.nowQuorum(quorumOf(self).read, quorumOf(self).write),
      currentValues: quorumOf,
      isOffered: () => true,
      refusal: (self, action) =>
        Math.max(action.read ?? 1, action.write ?? 1) > self.peers.length + 1
          ? { code: 'only-copies', count: self.peers.length + 1 }
          : null,
      perform: (_self, { read, write }, out) => out.choose({ read, write }),
    },
  }
}
