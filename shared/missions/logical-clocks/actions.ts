import { fail } from '../../sim/model/assert.ts'
import { choiceField, integerField, messageField, requestField, timestampField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import { applied, broughtBy, entryOf, insert, isKnown, isReady, nextStamp, pairOf, relationOf } from './state.ts'
import { RELATIONS, REPEAT_MS } from './types.ts'
import type { Entry, LogicalClocks, Operation, Relation, Self, Stamp } from './types.ts'
import type { ClockWords } from './words/en.ts'
import { isMessage, isRequest, messageOf, requestOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

/** The operation in a letter that was not answered, if it holds one. */
export const opIn = (on: On<LogicalClocks>): Entry | null =>
  isMessage(on) && !on.handled && on.body.kind === 'op' ? on.body.entry : null
/** The same by the letter's number; null where there is no such letter. */
export const opNumbered = (self: Self, n: number): Entry | null => opIn(self.inbox.find(one => one.n === n) ?? null)

function sendTo(self: Self, entry: Entry, acks: readonly string[], out: Effects<LogicalClocks>): void {
  for (const to of self.peers) if (!acks.includes(to)) out.send(to, { kind: 'op', entry })
}

/** The verbs of the mission; what they do is the same in every language. */
export function actionsIn(say: ClockWords['keys']): Mission<LogicalClocks>['actions'] {
  const operationOf = (self: Self, action: { request: number }): Operation | undefined =>
    self.requests.find(one => one.n === action.request)?.operation
  return {
    stamp: {
      shortcut: 3,
      fields: { request: requestField(), stamp: timestampField(say.stampField) },
      label: () => say.stamp,
      consequence: (self, on) =>
        isRequest(on) ? say.as(nextStamp(self, broughtBy(on.operation)?.stamp ?? null)[0]) : '',
      isOffered: (_self, on) => isRequest(on) && on.operation.kind === 'place',
      autofill: (self, on) =>
        isRequest(on) ? { stamp: [...nextStamp(self, broughtBy(on.operation)?.stamp ?? null)] } : {},
      // Nobody can file what builds on something that is not in the book.
      refusal(self, action) {
        const operation = operationOf(self, action)
        const brought = operation === undefined ? null : broughtBy(operation)
        return operation?.kind !== 'place'
          ? { code: 'asks-which-first' }
          : isKnown(self, brought)
            ? null
            : { code: 'not-in-book', name: brought?.name ?? '' }
      },
      perform(self, action, out) {
        const waiting = requestOf(self, action.request)
        const { operation } = waiting
        if (operation.kind !== 'place') return
        const nth = self.disk.log.filter(one => one.node === self.id).length + 1
        const made = action.stamp as unknown as Stamp
        const entry: Entry = {
          name: `${self.id}${action.request}`,
          node: self.id,
          nth,
          verb: operation.verb,
          order: operation.order,
          stamp: made,
          rests: applied(self),
        }
        self.disk.stamp = made
        insert(self, entry)
        self.disk.outbox.push({ name: entry.name, acks: [] })
        // What has been waiting longer is not sent later for it.
        if (self.disk.outbox.length === 1) self.memory.sentAtMs = self.clockMs
        out.sync()
        sendTo(self, entry, [], out)
        out.reply(waiting, { kind: 'placed', entry })
      },
    },
    apply: {
      shortcut: 1,
      fields: { letter: messageField('op'), stamp: timestampField(say.stampField) },
      label: () => say.apply,
      consequence: (self, on) => {
        const entry = opIn(on)
        return entry === null ? '' : isReady(self, entry) ? say.as(nextStamp(self, entry.stamp)[0]) : say.early
      },
      isOffered: (self, on) => {
        const entry = opIn(on)
        return entry !== null && entryOf(self, entry.name) === undefined
      },
      // A letter that was answered has its stamp too: why it cannot be applied again, the refusal says.
      autofill: (self, on) =>
        isMessage(on) && on.body.kind === 'op' ? { stamp: [...nextStamp(self, on.body.entry.stamp)] } : {},
      // A letter that was answered is asked about too: a second press would count an event that never happened.
      refusal: (self, action) => {
        const message = self.inbox.find(one => one.n === action.letter)?.body
        return message?.kind === 'op' && entryOf(self, message.entry.name) !== undefined ? { code: 'in-book' } : null
      },
      warning: (self, action) => {
        const entry = opNumbered(self, action.letter)
        return entry === null || isReady(self, entry) ? null : say.lacks(entry.name)
      },
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter)
        if (body.kind !== 'op' || entryOf(self, body.entry.name) !== undefined) return
        self.disk.stamp = action.stamp as unknown as Stamp
        insert(self, body.entry)
        out.sync()
        out.send(from, { kind: 'got', name: body.entry.name })
      },
    },
    ack: {
      shortcut: 2,
      fields: { letter: messageField('op') },
      label: () => say.ack,
      consequence: (_self, on) => (isMessage(on) ? say.tell(on.from) : ''),
      isOffered: (self, on) => {
        const entry = opIn(on)
        return entry !== null && entryOf(self, entry.name) !== undefined
      },
      perform(self, action, out) {
        const { from, body } = messageOf(self, action.letter)
        if (body.kind !== 'op' || entryOf(self, body.entry.name) === undefined) return
        out.sync()
        out.send(from, { kind: 'got', name: body.entry.name })
      },
    },
    note: {
      shortcut: 1,
      fields: { letter: messageField('got') },
      label: () => say.note,
      consequence: (_self, on) => (isMessage(on) ? say.hasIt(on.from) : ''),
      isOffered: (_self, on) => isMessage(on) && !on.handled && on.body.kind === 'got',
      perform(self, action) {
        const { from, body } = messageOf(self, action.letter)
        const one = body.kind === 'got' ? self.disk.outbox.find(({ name }) => name === body.name) : undefined
        if (one !== undefined && !one.acks.includes(from)) one.acks.push(from)
        self.disk.outbox = self.disk.outbox.filter(({ acks }) => acks.length < self.peers.length)
      },
    },
    repeat: {
      shortcut: 8,
      fields: {},
      label: () => say.repeat,
      consequence: self => say.waiting(self.disk.outbox.length),
      isOffered: self => self.disk.outbox.length > 0,
      perform(self, _action, out) {
        self.memory.sentAtMs = self.clockMs
        out.sync()
        for (const { name, acks } of self.disk.outbox) {
          const entry = entryOf(self, name)
          if (entry !== undefined) sendTo(self, entry, acks, out)
        }
      },
    },
    'set-repeat': {
      shortcut: 7,
      fields: { repeatMs: integerField(say.every, 'ms', REPEAT_MS.min, REPEAT_MS.most, 8_000, 1_000) },
      label: () => say.repeatEvery,
      consequence: self => say.nowEvery(Math.round(self.disk.repeatMs / 1_000)),
      currentValues: self => ({ repeatMs: self.disk.repeatMs }),
      isOffered: (_self, on) => on === null,
      perform(self, action, out) {
        self.disk.repeatMs = action.repeatMs
        out.sync()
      },
    },
    answer: {
      shortcut: 4,
      fields: {
        request: requestField(),
        relation: {
          ...choiceField(say.relation, RELATIONS),
          names: { before: say.before, after: say.after, concurrent: say.concurrent },
        } as ReturnType<typeof choiceField>,
      },
      label: () => say.answer,
      optionLabel(self, word) {
        const [first, second] = pairOf(self) ?? [{ name: '' }, { name: '' }]
        switch (word as Relation) {
          case 'before':
            return { label: say.first(first.name), consequence: say.isBefore(first.name, second.name) }
          case 'after':
            return { label: say.first(second.name), consequence: say.isAfter(first.name, second.name) }
          case 'concurrent':
            return { label: say.neither, consequence: say.areConcurrent }
        }
      },
      isOffered: (self, on) => isRequest(on) && on.operation.kind === 'compare' && pairOf(self) !== null,
      refusal: (self, action) =>
        operationOf(self, action)?.kind !== 'compare'
          ? { code: 'places-order' }
          : pairOf(self) === null
            ? { code: 'too-few-operations' }
            : null,
      perform(self, action, out) {
        const [first, second] = pairOf(self) ?? fail('refused before')
        out.reply(requestOf(self, action.request), {
          kind: 'relation',
          first: first.name,
          second: second.name,
          relation: action.relation,
        })
      },
    },
    'too-few': {
      shortcut: 4,
      fields: { request: requestField() },
      label: () => say.tooFew,
      consequence: () => say.fewer,
      isOffered: (self, on) => isRequest(on) && on.operation.kind === 'compare' && pairOf(self) === null,
      refusal: (self, action) => (operationOf(self, action)?.kind === 'compare' ? null : { code: 'places-order' }),
      perform(self, action, out) {
        out.reply(requestOf(self, action.request), { kind: 'too-few' })
      },
    },
  }
}

/** The right answer, by the vectors. */
export const rightAnswer = (self: Self): Relation => {
  const pair = pairOf(self)
  return pair === null ? 'concurrent' : relationOf(pair[0].stamp, pair[1].stamp)
}
