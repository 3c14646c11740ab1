import type { Rule } from '../../sim/model/mission.ts'
import type { InboxMessage, NodeEvent, PendingRequest } from '../../sim/model/types.ts'
import { isMessage } from '../usual/in-hand.ts'
import { levelsBySort } from '../usual/levels.ts'
import { callsForMore } from './actions/leader.ts'
import { isCovered, isEarly, isOvertaken, isRefusedAgain } from './letters.ts'
import { endOf, indexOf } from './log.ts'
import { answerFor, answerTo, copiedUpTo, hasWon, isLeader, isVoteGiven, mayCommit, mayGrant } from './state.ts'
import type { Append, AppendMessage, Ask, Operation, ReplicatedLog, Self } from './types.ts'
import { english } from './words/en.ts'

export type LogRule = Rule<ReplicatedLog>
type Named = Pick<LogRule, 'category' | 'sentence'>
type Event = NodeEvent<ReplicatedLog>

const named = (id: keyof typeof english.rules, category: LogRule['category']): Named => ({
  category,
  sentence: english.rules[id],
})
const openMessage = (event: Event) => (event.on === 'message' && !event.message.handled ? event.message : null)

/** Answers a request for a vote of which something holds. */
export const onAsk = (
  kind: 'grant' | 'deny',
  name: Named,
  holds: (self: Self, message: InboxMessage<Ask>) => boolean,
): LogRule => ({
  ...name,
  on: ['message ask-vote'],
  when(self, event) {
    const message = openMessage(event)
    return isMessage(message, 'ask-vote') && holds(self, message)
  },
  act: (_self, event) => (event.on === 'message' ? [{ kind, letter: event.message.n }] : []),
})

/** Answers a leader's letter of which something holds. */
export const onAppend = (
  kind: 'take' | 'cut' | 'refuse',
  name: Named,
  holds: (self: Self, append: Append, message: AppendMessage) => boolean,
  durable = true,
): LogRule => ({
  ...name,
  on: ['message append'],
  when(self, event) {
    const message = openMessage(event)
    return isMessage(message, 'append') && holds(self, message.body, message)
  },
  act: (_self, event) =>
    event.on !== 'message'
      ? []
      : [kind === 'refuse' ? { kind, letter: event.message.n } : { kind, letter: event.message.n, durable }],
})

/** A heartbeat that fits, or a letter with just the entries in which the log ends: to say ok changes no entry. */
const isRoutine = (self: Self, append: Append): boolean =>
  answerTo(self, append) === 'take' && (append.commands.length === 0 || endOf(append) === self.disk.log.length)

/** Customers whose operations are not in the own log. One that is may be committed yet, so its customer stays. */
export const unlogged = (self: Self): PendingRequest<Operation>[] =>
  self.requests.filter(({ operation }) => indexOf(self.disk.log, operation) === null)
const answerable = (self: Self): PendingRequest<Operation>[] =>
  self.requests.filter(one => answerFor(self, one) !== null)

/** In the order in which they are asked. Of the rules on a letter the first that fits answers it. */
export const rules = {
  'grant-again': onAsk('grant', named('grant-again', 'routine'), isVoteGiven),
  'deny-plain': onAsk(
    'deny',
    named('deny-plain', 'routine'),
    ({ disk, id }, { body }) => body.term < disk.term || disk.votedFor === id,
  ),
  grant: onAsk('grant', named('grant', 'decision'), mayGrant),
  deny: onAsk('deny', named('deny', 'decision'), (self, message) => !mayGrant(self, message)),
  lead: {
    ...named('lead', 'handler'),
    // The alarm is for a bot that takes over from a candidate who had the votes: none of them comes again.
    on: ['message vote', 'timer ask'],
    when: hasWon,
    act: () => [{ kind: 'lead' }],
  },
  'take-plain': onAppend('take', named('take-plain', 'routine'), isRoutine),
  'refuse-plain': onAppend('refuse', named('refuse-plain', 'routine'), (self, { term }) => term < self.disk.term),
  'refuse-again': onAppend(
    'refuse',
    named('refuse-again', 'routine'),
    (self, _append, message) => isRefusedAgain(self, message) && !isCovered(self, message) && !isEarly(self, message),
  ),
  take: onAppend(
    'take',
    named('take', 'decision'),
    (self, append, message) => answerTo(self, append) === 'take' && !isOvertaken(self, message),
  ),
  cut: onAppend('cut', named('cut', 'decision'), (self, append) => answerTo(self, append) === 'cut'),
  refuse: onAppend(
    'refuse',
    named('refuse', 'decision'),
    (self, append, message) =>
      answerTo(self, append) === 'refuse' && !isRefusedAgain(self, message) && !isEarly(self, message),
  ),
  'catch-up': {
    ...named('catch-up', 'routine'),
    on: ['message ok', 'message no'],
    when: (self, event) => callsForMore(self, openMessage(event)),
    act: (_self, event) => (event.on === 'message' ? [{ kind: 'catch-up', letter: event.message.n }] : []),
  },
  append: {
    ...named('append', 'handler'),
    on: ['request', 'message vote', 'timer beat'],
    when: self => isLeader(self) && unlogged(self).length > 0,
    act: self => unlogged(self).map(({ n }) => ({ kind: 'append', request: n })),
  },
  commit: {
    ...named('commit', 'decision'),
    on: ['timer commit'],
    when: self => mayCommit(self, copiedUpTo(self)),
    act: self => [{ kind: 'commit', index: copiedUpTo(self) }],
  },
  apply: {
    ...named('apply', 'routine'),
    on: ['timer apply'],
    when: ({ memory }) => memory.applied < memory.commit,
    act: () => [{ kind: 'apply' }],
  },
  answer: {
    ...named('answer', 'handler'),
    on: ['timer apply', 'request'],
    when: self => answerable(self).length > 0,
    act: self => answerable(self).map(({ n }) => ({ kind: 'answer', request: n })),
  },
  redirect: {
    ...named('redirect', 'handler'),
    on: ['request', 'message append'],
    when: self => !isLeader(self) && self.memory.leader !== null && unlogged(self).length > 0,
    act: self => unlogged(self).map(({ n }) => ({ kind: 'redirect', request: n, to: self.memory.leader ?? '' })),
  },
  beat: {
    ...named('beat', 'routine'),
    on: ['timer beat'],
    when: isLeader,
    act: () => [{ kind: 'beat' }],
  },
  'ask-again': {
    ...named('ask-again', 'routine'),
    on: ['timer ask'],
    when: self => self.memory.role === 'candidate',
    act: () => [{ kind: 'ask-again' }],
  },
  stand: {
    ...named('stand', 'decision'),
    on: ['timer stand'],
    when: self => !isLeader(self),
    act: () => [{ kind: 'stand' }],
  },
} as const satisfies { [id: string]: LogRule }

/** What runs by itself at each level; a bot runs all. */
export const levels = levelsBySort(rules)
