// A shopping list that every replica may change without waiting for the others: a state-based add-wins OR-Set. The data
// type is in or-set.ts. A node sends an item's state to all peers after each update, and gossips one item in turn,
// which repairs lost messages. It merges the states that it receives one at a time, and decides for each tag that only
// one side holds whether to keep it. A client that presents its own add is answered once that add has arrived
// (read-your-writes: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994).
//
// A person needs seconds for a merge, which has these consequences:
//   - A state is merged as a whole, after the last verdict. A replica that had dropped a replaced tag but not yet kept
//     its successor would lack an item that nobody removed, and would gossip that.
//   - A state counts as received when it is merged. Updates and other reads never wait for a merge.
//   - States are merged in order, so no other merge can change the right verdict while a student considers it.
//   - A waiting state is replaced by the sender's next state of that item. This bounds the queue without a timeout,
//     which would discard the very state that a slow student is working on.
//
// A node persists every change before it replies or sends. Otherwise it could reuse a tag after a power failure, and
// peers that had seen the first add would take the second for removed.

import { fail } from '../../sim/model/assert.ts'
import type { Effects } from '../../sim/model/mission-model.ts'
import { DELAY, NEEDLESS, unsafe, wasteful } from '../../sim/model/mistake.ts'
import type { MistakeOf } from '../../sim/model/mistake.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeEvent, NodeId } from '../../sim/model/types.ts'
import type { ProtocolDefinition } from '../kit/define-mission.ts'
import { field, ruleBuilder, ruleVariant } from '../kit/protocol.ts'
import type { ActionDefinitions } from '../kit/protocol.ts'
import {
  add,
  correctVerdict,
  covers,
  differences,
  haveSameTags,
  isSameTag,
  isSameVector,
  merge,
  nextTag,
  remove,
  tagName,
} from './or-set.ts'
import type { ItemState, Tag, Verdict } from './or-set.ts'
import { gossipIntervalOf, initialState, itemsOf, stateOf } from './state.ts'
import type { Action, CrdtTypes, Item, Message, Operation, Question, Refusal, Request, Self } from './state.ts'

/** How many verdicts a node remembers. It exceeds the number of tags in any two states. */
const VERDICTS_MAX = 32
/** The highest count that a verdict can name. No round has this many adds. */
const TAG_COUNT_MAX = 100_000

// The merge queue

/** Identifies a question by everything that a correct or a mistaken verdict may depend on. */
export const questionKey = ({ item, tag, holder, isSeen, isMissingFromLater }: Question): string =>
  [item, tagName(tag), holder, isSeen, isMissingFromLater].join(' ')

/** Returns the node's earlier verdict on the same question. Gossip repeats questions, and each is asked only once. */
export function earlierVerdict({ memory }: Self, question: Question): Verdict | undefined {
  const key = questionKey(question)
  return memory.verdicts.findLast(decided => decided.item === question.item && questionKey(decided) === key)?.verdict
}

/** Returns all questions about the first state in the queue, whether decided or not. */
export function questionsOf({ disk, memory: { queue } }: Self): Question[] {
  const [received] = queue
  if (received === undefined) return []
  const { item, from, state } = received
  return differences(stateOf(disk, item), state).map(difference => ({ ...difference, item, from }))
}

/** Returns the question that the node must decide next, if any. */
export const openQuestion = (self: Self): Question | undefined =>
  questionsOf(self).find(question => earlierVerdict(self, question) === undefined)

/** Returns the node whose replica lacks the tag in question. */
export const lackingNodeOf = (self: Self, { holder, from }: Question): NodeId => (holder === 'own' ? from : self.id)

export const canMerge = (self: Self): boolean => self.memory.queue.length > 0 && openQuestion(self) === undefined

function scheduleStep({ memory, clockMs }: Self): void {
  memory.stepAtMs = Math.max(clockMs, memory.stepAtMs + 1)
}

/** Queues a received state, unless it equals the node's own. */
function onDelivery(self: Self, from: NodeId, { item, state }: Message): void {
  const { queue, lastHeard } = self.memory
  lastHeard[from] = self.clockMs
  const own = stateOf(self.disk, item)
  if (haveSameTags(own, state) && isSameVector(own.seen, state.seen) && own.changedAtMs === state.changedAtMs) return
  if (queue.length === 0) scheduleStep(self)
  const waiting = queue.find((other, index) => index > 0 && other.from === from && other.item === item)
  if (waiting === undefined) queue.push({ from, item, state, atMs: self.clockMs })
  else waiting.state = state
}

// Clients

/** Returns whether a request presents the client's own add, and the node has seen that add. */
export const isReadable = ({ disk }: Self, { operation }: Request): boolean =>
  operation.kind === 'read-own' && covers(stateOf(disk, operation.item).seen, operation.tag)

export const isSeatFree = ({ disk }: Self): boolean => stateOf(disk, 'booking').tags.length === 0

const onlyFor =
  (...kinds: Operation['kind'][]) =>
  (_self: Self, { request }: { request: Request }): Refusal | null =>
    kinds.includes(request.operation.kind) ? null : { code: 'other-request' }

// Actions

function broadcast(self: Self, item: Item, out: Effects<CrdtTypes>): void {
  for (const peer of self.peers) out.send(peer, { kind: 'state', item, state: stateOf(self.disk, item) })
}

/** Persists a local update and sends it to all peers. */
function applyUpdate(self: Self, item: Item, state: ItemState, out: Effects<CrdtTypes>): void {
  self.disk.items[item] = state
  self.memory.changes[item] = { kind: state.tags.length > 0 ? 'add' : 'remove', atMs: self.clockMs }
  // The update may have settled the open question, or raised another.
  if (self.memory.queue[0]?.item === item) scheduleStep(self)
  out.sync()
  broadcast(self, item, out)
}

function applyAdd(self: Self, item: Item, out: Effects<CrdtTypes>): Tag {
  const state = stateOf(self.disk, item)
  const tag = nextTag(state, self.id)
  applyUpdate(self, item, add(state, tag, self.clockMs), out)
  return tag
}

function replyWithValue({ disk }: Self, { request }: { request: Request }, out: Effects<CrdtTypes>): void {
  const { item } = request.operation
  out.reply(request, { kind: 'value', item, state: stateOf(disk, item) })
}

const isOpenTag = (self: Self, tag: Tag): boolean => {
  const question = openQuestion(self)
  return question !== undefined && isSameTag(question.tag, tag)
}

const requireQuestion = (self: Self): Question => openQuestion(self) ?? fail('no question is open')

const actions: ActionDefinitions<CrdtTypes> = {
  update: {
    fields: { request: field.request() },
    refusal: onlyFor('add', 'remove'),
    perform(self, { request }, out) {
      const { kind, item } = request.operation
      if (kind === 'add') return out.reply(request, { kind: 'added', item, tag: applyAdd(self, item, out) })
      applyUpdate(self, item, remove(stateOf(self.disk, item), self.clockMs), out)
      out.reply(request, { kind: 'removed', item, seen: stateOf(self.disk, item).seen })
    },
  },
  reply: { fields: { request: field.request() }, refusal: onlyFor('read'), perform: replyWithValue },
  answer: {
    fields: { request: field.request() },
    refusal: onlyFor('read-own'),
    extraFactFields: (_self, { request: { operation } }) =>
      operation.kind === 'read-own' ? { item: operation.item, tag: operation.tag } : {},
    perform: replyWithValue,
  },
  decide: {
    // The action names its tag, so that a press for a question that has just been settled cannot decide the next one.
    fields: {
      verdict: field.choice(['keep', 'drop']),
      origin: field.choice(NODE_IDS),
      count: field.integer({ min: 1, max: TAG_COUNT_MAX, defaultValue: 1 }),
    },
    refusal: (self, tag) => (isOpenTag(self, tag) ? null : { code: 'other-tag' }),
    extraFactFields: requireQuestion,
    perform(self, { verdict }) {
      self.memory.verdicts = [...self.memory.verdicts, { ...requireQuestion(self), verdict }].slice(-VERDICTS_MAX)
      scheduleStep(self)
    },
  },
  merge: {
    refusal: self => (canMerge(self) ? null : { code: 'not-ready' }),
    perform(self, _action, out) {
      const { item, from, state } = self.memory.queue.shift() ?? fail('the queue is empty')
      const own = stateOf(self.disk, item)
      const merged = merge(
        own,
        state,
        difference => earlierVerdict(self, { ...difference, item, from }) ?? fail('a tag has no verdict'),
      )
      self.disk.items[item] = merged
      if (!haveSameTags(own, merged)) self.memory.changes[item] = { kind: 'merge', from, atMs: self.clockMs }
      scheduleStep(self)
      out.sync()
    },
  },
  gossip: {
    perform(self, _action, out) {
      const items = itemsOf(self.disk)
      broadcast(self, items[self.memory.gossipCount++ % items.length] ?? fail('the replica has no items'), out)
      self.memory.gossipAtMs = self.clockMs + gossipIntervalOf(self)
    },
  },
  'set-gossip': {
    fields: { intervalMs: field.integer({ min: 2_000, max: 32_000, defaultValue: 8_000, step: 2_000, unit: 'ms' }) },
    perform({ disk, memory, clockMs }, { intervalMs }, out) {
      disk.gossipIntervalMs = intervalMs
      memory.gossipAtMs = Math.min(memory.gossipAtMs, clockMs + intervalMs)
      out.sync()
    },
  },
  sell: {
    fields: { request: field.request() },
    refusal: onlyFor('book'),
    perform(self, { request }, out) {
      const { seen } = stateOf(self.disk, 'booking')
      out.reply(request, { kind: 'booked', tag: applyAdd(self, 'booking', out), seen })
    },
  },
  'refuse-sale': {
    refuses: true,
    fields: { request: field.request() },
    refusal: onlyFor('book'),
    perform: (_self, { request }, out) => out.reply(request, { kind: 'sold-out' }),
  },
}

// Rules

const rule = ruleBuilder<CrdtTypes>()

/** Returns the rule that decides the open question by `verdictOn`. */
export const decideBy = (verdictOn: (question: Question) => Verdict) =>
  rule({
    on: ['timer merge'],
    category: 'decision',
    when: self => openQuestion(self) !== undefined,
    act(self) {
      const question = requireQuestion(self)
      return [{ kind: 'decide', verdict: verdictOn(question), ...question.tag }]
    },
  })

/** Returns the readable requests that an event is about: its own request, or all of them after a merge. */
const readableAt = (self: Self, event: NodeEvent<CrdtTypes>): Request[] =>
  self.requests.filter(
    request => (event.on !== 'request' || event.request.n === request.n) && isReadable(self, request),
  )

const rules = {
  update: rule({
    on: ['request'],
    category: 'handler',
    when: (_self, { request: { operation } }) => operation.kind === 'add' || operation.kind === 'remove',
    act: (_self, { request }) => [{ kind: 'update', request: request.n }],
  }),
  reply: rule({
    on: ['request'],
    category: 'handler',
    when: (_self, { request }) => request.operation.kind === 'read',
    act: (_self, { request }) => [{ kind: 'reply', request: request.n }],
  }),
  answer: rule({
    on: ['request', 'timer read'],
    category: 'decision',
    when: (self, event) => readableAt(self, event).length > 0,
    act: (self, event) => readableAt(self, event).map(({ n }) => ({ kind: 'answer', request: n })),
  }),
  merge: rule({ on: ['timer merge'], category: 'routine', when: canMerge, act: () => [{ kind: 'merge' }] }),
  decide: decideBy(correctVerdict),
  gossip: rule({ on: ['timer gossip'], category: 'routine', act: () => [{ kind: 'gossip' }] }),
  sell: rule({
    on: ['request'],
    category: 'decision',
    when: (_self, { request }) => request.operation.kind === 'book',
    act: (self, { request }) => [{ kind: isSeatFree(self) ? 'sell' : 'refuse-sale', request: request.n }],
  }),
}

function timers(self: Self) {
  const { queue, stepAtMs, gossipAtMs } = self.memory
  return {
    merge: queue.length > 0 ? stepAtMs : null,
    read: self.requests.some(request => isReadable(self, request)) ? stepAtMs : null,
    gossip: gossipAtMs,
  }
}

function mayIgnore(self: Self, event: NodeEvent<CrdtTypes>): boolean {
  if (event.on === 'request') return event.request.operation.kind === 'read-own' && !isReadable(self, event.request)
  if (event.on === 'start') return true
  if (event.on === 'message' || event.name === 'merge') return self.memory.queue.length === 0
  return event.name !== 'read' || readableAt(self, event).length === 0
}

function judgeVerdict(self: Self, question: Question, verdict: Verdict) {
  if (verdict === correctVerdict(question)) return null
  const { tag, from, holder, isMissingFromLater } = question
  const values = { tag: tagName(tag), from, holder, lacking: lackingNodeOf(self, question), isMissingFromLater }
  return verdict === 'drop' ? unsafe('droppedNewTag', values) : unsafe('keptRemovedTag', values)
}

function judgeAnswer(self: Self, requestNumber: number) {
  const request = self.requests.find(({ n }) => n === requestNumber)
  if (request?.operation.kind !== 'read-own') return NEEDLESS
  if (isReadable(self, request)) return null
  const { item, tag } = request.operation
  return unsafe('earlyAnswer', { item, tag: tagName(tag), isListed: stateOf(self.disk, item).tags.length > 0 })
}

/** Returns the mistake in responding to `event` with `action`, given what the node knows, or null if there is none. */
function judge(self: Self, event: NodeEvent<CrdtTypes>, action: Action | 'nothing') {
  if (action === 'nothing') return mayIgnore(self, event) ? null : DELAY
  switch (action.kind) {
    case 'decide':
      return isOpenTag(self, action) ? judgeVerdict(self, requireQuestion(self), action.verdict) : NEEDLESS
    case 'answer':
      return judgeAnswer(self, action.request)
    case 'sell':
      return isSeatFree(self) ? null : unsafe('overbooking', {})
    case 'refuse-sale':
      return isSeatFree(self) ? wasteful('needlessRefusal', {}) : null
    case 'update':
    case 'reply':
    case 'merge':
    case 'gossip':
    case 'set-gossip':
      return null
  }
}

export type Mistake = MistakeOf<typeof judge>

// Misconceptions: plausible but wrong changes to the rules.

/** Follows the state with the later timestamp, and keeps the tag in a tie. */
export const lastWriterWins = ({ isMissingFromLater }: Question): Verdict => (isMissingFromLater ? 'drop' : 'keep')

/** Follows the received state, however old it is. */
export const missingMeansRemoved = ({ holder }: Question): Verdict => (holder === 'own' ? 'drop' : 'keep')

const misconceptions: ProtocolDefinition<CrdtTypes>['misconceptions'] = {
  'last-writer-wins': {
    replaces: { decide: decideBy(lastWriterWins) },
    violates: ['add-wins'],
    heldBy: 'one',
  },
  'missing-means-removed': {
    replaces: { decide: decideBy(missingMeansRemoved) },
    violates: ['add-wins'],
    heldBy: 'one',
  },
  union: { replaces: { decide: decideBy(() => 'keep') }, violates: ['add-wins', 'convergence'], heldBy: 'one' },
  'answers-at-once': {
    replaces: {
      answer: ruleVariant(rules.answer, {
        when: (_self, event) => event.on === 'request' && event.request.operation.kind === 'read-own',
        act: (_self, event) => (event.on === 'request' ? [{ kind: 'answer', request: event.request.n }] : []),
      }),
    },
    violates: ['read-your-writes'],
    heldBy: 'one',
  },
}

export const protocol: ProtocolDefinition<CrdtTypes, Mistake> = {
  messages: { state: { family: 'order', subject: ({ item }) => item } },
  hiddenFields: [
    'disk.items.*.observedByRemoves',
    'memory.queue.*.state.observedByRemoves',
    'message.state.observedByRemoves',
    'reply.state.observedByRemoves',
  ],
  initialState,
  onDelivery,
  timers,
  actions,
  rules,
  judge,
  misconceptions,
}
