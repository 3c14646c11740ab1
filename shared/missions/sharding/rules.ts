import type { Rule } from '../../sim/model/mission.ts'
import type { ClockMs, InboxMessage, NodeEvent } from '../../sim/model/types.ts'
import { rangeInHand } from './actions/giving.ts'
import { isMessage } from '../usual/in-hand.ts'
import { isHandFree } from './actions/in-hand.ts'
import { endsMove } from './actions/letters.ts'
import { byHeat, canSpare, hasOffered, hasRoom, lineOf, poorHelpers } from './load.ts'
import { isNew, newsIn, nextHop, rangeOf, timeOf } from './state.ts'
import type { Message, Node, Self, Shard, Sharding } from './types.ts'
import { english } from './words/en.ts'

export type ShardingRule = Rule<Sharding>
type Event = NodeEvent<Sharding>
const messageIn = (event: Event): InboxMessage<Message> | null => (event.on === 'message' ? event.message : null)

/** Whether a node could give a range away and keep one. */
export const canGive = ({ disk }: Node): boolean => disk.leaving === null && disk.held.length > 1

/** Whether a node has a reason to give: a crowd, or an offer of a peer with much less. */
const hasReason = (self: Node): boolean => self.memory.crowdedAtMs !== null || poorHelpers(self).length > 0

/** When each alarm is due. `surplus`: there is a reason to give a range away. `calm`: the desk has room. */
export function timers(self: Node): { readonly [name: string]: ClockMs | null } {
  const { disk, memory } = self
  const { hand } = memory
  return {
    desk: lineOf(self).length === 0 ? null : memory.deskFreeAtMs,
    // Two alarms, since each goes off once a millisecond, and a node that wakes up may begin both sentences in one.
    picked: hand !== null && hand.holds !== 'help' ? hand.sinceMs : null,
    volunteered: hand?.holds === 'help' ? hand.sinceMs : null,
    surplus: canGive(self) && hasReason(self) ? memory.promptedAtMs : null,
    calm: memory.busyAtMs + timeOf(self, 'calmMs'),
    repeat: disk.leaving === null ? null : memory.sentAtMs + timeOf(self, 'repeatMs'),
    tell: memory.toldAtMs + timeOf(self, 'tellMs'),
  }
}

/** Whether a node that plays well would give a range away now. */
export const shouldGive = (self: Node): boolean =>
  canGive(self) &&
  (self.memory.crowdedAtMs === null
    ? poorHelpers(self).some(peer => hasOffered(self, peer))
    : self.peers.some(peer => hasRoom(self, peer)))

/** Whether it would offer help now. */
export const shouldHelp = (self: Node): boolean =>
  self.clockMs >= self.memory.busyAtMs + timeOf(self, 'calmMs') &&
  self.disk.leaving === null &&
  self.peers.some(peer => canSpare(self, peer))

/** The copy that an event asks about. Of several letters with the same copy only the last one asks. */
export function copyAsked(self: Self, event: Event): Shard | null {
  const message = messageIn(event)
  if (!isMessage(message, 'move') || message.handled) return null
  const { shard } = message.body
  const isSame = (other: InboxMessage<Message>): boolean =>
    isMessage(other, 'move') && other.body.shard.range === shard.range && other.body.shard.epoch === shard.epoch
  return self.inbox.some(other => other.n > message.n && isSame(other)) ? null : shard
}

/** The two rules for a copy that comes: take it over where `takes` says so, else only say "have". */
export function copyRules(takes: (self: Node, shard: Shard) => boolean): { take: ShardingRule; confirm: ShardingRule } {
  const rule = (kind: 'take' | 'confirm'): ShardingRule => ({
    on: ['message move'],
    category: 'decision',
    sentence: english.rules[kind],
    when(self, event) {
      const shard = copyAsked(self, event)
      return shard !== null && takes(self, shard) === (kind === 'take')
    },
    act: (_self, event) => [{ kind, letter: messageIn(event)?.n ?? -1 }],
  })
  return { take: rule('take'), confirm: rule('confirm') }
}

/** A copy that waits is answered before a sentence is begun: its sender can do nothing until then. */
const mayBegin = (self: Self): boolean =>
  isHandFree(self) && self.inbox.every(message => copyAsked(self, { on: 'message', message: message }) === null)

const astray = (self: Node): Self['requests'] =>
  self.requests.filter(({ operation }) => nextHop(self, rangeOf(operation)) !== null)

/** In the order in which they are asked: the map is up to date before anybody is sent on by it. */
export const rules = {
  learn: {
    on: ['message map'],
    category: 'routine',
    sentence: english.rules.learn,
    when(self, event) {
      const message = messageIn(event)
      return isMessage(message, 'map') && newsIn(self, message.body.map).length > 0
    },
    act: (_self, event) => [{ kind: 'learn', letter: messageIn(event)?.n ?? -1 }],
  },
  ...copyRules(isNew),
  forget: {
    on: ['message have'],
    category: 'handler',
    sentence: english.rules.forget,
    when(self, event) {
      const message = messageIn(event)
      return isMessage(message, 'have') && endsMove(self, message.body)
    },
    act: (_self, event) => [{ kind: 'forget', letter: messageIn(event)?.n ?? -1 }],
  },
  serve: {
    on: ['request', 'timer desk', 'message move'],
    category: 'routine',
    sentence: english.rules.serve,
    when: self => self.clockMs >= self.memory.deskFreeAtMs && lineOf(self).length > 0,
    act: self => [{ kind: 'serve', request: lineOf(self)[0]?.n ?? -1 }],
  },
  redirect: {
    on: ['request', 'message have', 'message map'],
    category: 'routine',
    sentence: english.rules.redirect,
    when: self => astray(self).length > 0,
    act: self => astray(self).map(({ n }) => ({ kind: 'redirect', request: n })),
  },
  pick: {
    on: ['timer surplus'],
    category: 'decision',
    sentence: english.rules.pick,
    when: self => shouldGive(self) && mayBegin(self),
    act: self => [{ kind: 'pick', range: String(byHeat(self).at(-1)) }],
  },
  give: {
    on: ['timer picked'],
    category: 'decision',
    sentence: english.rules.give,
    when: self => rangeInHand(self) !== null,
    act: ({ memory }) => [{ kind: 'give', to: memory.hand?.ranked[0] ?? '' }],
  },
  volunteer: {
    on: ['timer calm', 'timer tell'],
    category: 'decision',
    sentence: english.rules.volunteer,
    when: self => shouldHelp(self) && mayBegin(self),
    act: () => [{ kind: 'volunteer' }],
  },
  offer: {
    on: ['timer volunteered'],
    category: 'decision',
    sentence: english.rules.offer,
    when: ({ memory }) => memory.hand?.holds === 'help',
    act: ({ memory }) => [{ kind: 'offer', to: memory.hand?.ranked[0] ?? '' }],
  },
  repeat: {
    on: ['timer repeat'],
    category: 'routine',
    sentence: english.rules.repeat,
    when: ({ disk }) => disk.leaving !== null,
    act: () => [{ kind: 'repeat' }],
  },
  tell: {
    on: ['timer tell'],
    category: 'routine',
    sentence: english.rules.tell,
    when: () => true,
    act: () => [{ kind: 'tell' }],
  },
} as const satisfies { [id: string]: ShardingRule }

const routines = ['learn', 'serve', 'redirect', 'repeat', 'tell']

/** What runs by itself at each level; a bot runs all. */
export const levels = { L0: [], L1: routines, L2: [...routines, 'forget'], L3: Object.keys(rules) } as const
