import { durableField, integerField, messageField, peerField, requestField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import { majority } from '../voting/ballots.ts'
import { becomeFollower, holdsLease, mustWait, takeTerm, timeoutOf } from './state.ts'
import { BEATS_KEPT } from './types.ts'
import type { Election, Message, Self } from './types.ts'
import type { ElectionWords } from './words/en.ts'
import { isMessage, messageOf, requestOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

/** The least that can be set. The first timeout of a round may be shorter. */
const TIMEOUT_MS_MIN = 10_000

const asks = (on: On<Election>, ...kinds: Message['kind'][]): boolean =>
  isMessage(on) && !on.handled && kinds.includes(on.body.kind)
const standing = (self: Self): boolean => self.memory.role === 'candidate'

function askVotes(self: Self, out: Effects<Election>): void {
  self.memory.askedAtMs = self.clockMs
  for (const to of self.peers)
    if (!self.memory.votes.includes(to)) out.send(to, { kind: 'ask-vote', term: self.disk.term })
}

/** The verbs of the mission; what they do is the same in every language. */
export const actionsIn = (say: ElectionWords['keys']): Mission<Election>['actions'] => ({
  stand: {
    shortcut: 5,
    fields: { durable: durableField() },
    label: () => say.stand,
    consequence: self => say.startsTerm(self.disk.term + 1),
    isOffered: self => self.memory.role !== 'leader',
    warning(self) {
      if (standing(self) && self.memory.votes.length >= majority(self)) return say.standWithVotes
      return !mustWait(self) ? null : self.memory.leader === null ? say.standWoken : say.standHeard
    },
    perform(self, action, out) {
      takeTerm(self, self.disk.term + 1)
      self.disk.votedFor = self.id
      self.memory.role = 'candidate'
      self.memory.votes = [self.id]
      self.memory.waitsSinceMs = self.clockMs
      if (action.durable) out.sync()
      askVotes(self, out)
    },
  },
  'ask-again': {
    shortcut: 9,
    fields: {},
    label: () => say.askAgain,
    consequence: () => say.notAnswered,
    isOffered: self => standing(self),
    refusal: self => (standing(self) ? null : { code: 'not-standing' }),
    perform: (self, _action, out) => askVotes(self, out),
  },
  lead: {
    shortcut: 7,
    fields: {},
    label: () => say.lead,
    consequence: self => say.leadWith(self.disk.term, self.memory.votes.length, majority(self)),
    isOffered: self => standing(self),
    warning: self =>
      self.memory.votes.length < majority(self) ? say.leadWithout(self.memory.votes.length, majority(self)) : null,
    perform(self) {
      self.memory.role = 'leader'
      self.memory.ledAtMs = self.clockMs
      self.memory.askedAtMs = null
      self.memory.beatAtMs = null
      self.memory.acks = {}
    },
  },
  beat: {
    shortcut: 9,
    fields: {},
    label: () => say.beat,
    consequence: self => say.iLead(self.disk.term),
    isOffered: self => self.memory.role === 'leader',
    perform(self, _action, out) {
      const { memory } = self
      memory.beat++
      memory.beatAtMs = self.clockMs
      memory.beats.push({ beat: memory.beat, atMs: self.clockMs })
      if (memory.beats.length > BEATS_KEPT) memory.beats.shift()
      for (const to of self.peers) out.send(to, { kind: 'beat', term: self.disk.term, beat: memory.beat })
    },
  },
  'step-down': {
    shortcut: 8,
    fields: {},
    label: () => say.stepDown,
    consequence: () => say.followAgain,
    isOffered: self => self.memory.role !== 'follower',
    perform: self => becomeFollower(self),
  },
  'set-timeout': {
    shortcut: 6,
    fields: { timeoutMs: integerField(say.waitForLeader, 'ms', TIMEOUT_MS_MIN, 80_000, 18_000, 1_000) },
    label: () => say.changeTimeout,
    consequence: self => say.now(Math.round(timeoutOf(self) / 1_000)),
    currentValues: self => ({ timeoutMs: Math.max(TIMEOUT_MS_MIN, timeoutOf(self)) }),
    resetToAuto: self =>
      self.disk.waitsMs === null ? [] : [{ kind: 'draw-timeout', timeoutMs: self.memory.timeoutMs }],
    isOffered: self => self.memory.role !== 'leader',
    perform(self, action, out) {
      self.disk.waitsMs = action.timeoutMs
      out.sync()
    },
  },
  'draw-timeout': {
    fields: { timeoutMs: integerField(say.waitForLeader, 'ms', TIMEOUT_MS_MIN, 80_000, 18_000, 1_000) },
    label: () => say.drawTimeout,
    consequence: self => say.now(Math.round(timeoutOf(self) / 1_000)),
    // The rule's own verb. By hand it only gives back what was taken, and a slider has a button for that.
    isOffered: () => false,
    perform(self, action, out) {
      self.memory.timeoutMs = action.timeoutMs
      self.memory.firstTimeoutMs = null
      if (self.disk.waitsMs === null) return
      self.disk.waitsMs = null
      out.sync()
    },
  },
  grant: {
    shortcut: 1,
    fields: { letter: messageField('ask-vote'), durable: durableField() },
    label: () => say.grant,
    consequence: (_self, on) => (isMessage(on) ? say.to(on.from) : ''),
    isOffered: (_self, on) => asks(on, 'ask-vote'),
    warning(self, action) {
      const { from, body } = messageOf(self, action.letter)
      const { term, votedFor } = self.disk
      if (body.term < term) return say.termOver(body.term)
      if (body.term === term && votedFor !== null && votedFor !== from) return say.voteTwice(votedFor, term)
      return null
    },
    perform(self, action, out) {
      const { from, body } = messageOf(self, action.letter)
      takeTerm(self, body.term)
      if (self.disk.term === body.term) self.disk.votedFor = from
      self.memory.waitsSinceMs = self.clockMs
      if (action.durable) out.sync()
      out.send(from, { kind: 'vote', term: body.term, granted: true })
    },
  },
  deny: {
    shortcut: 2,
    fields: { letter: messageField('ask-vote') },
    label: () => say.deny,
    consequence: self => say.sayTerm(self.disk.term),
    isOffered: (_self, on) => asks(on, 'ask-vote'),
    perform(self, action, out) {
      const { from } = messageOf(self, action.letter)
      out.send(from, { kind: 'vote', term: self.disk.term, granted: false })
    },
  },
  'count-vote': {
    shortcut: 1,
    fields: { letter: messageField('vote') },
    label: () => say.count,
    consequence: (self, on) => (isMessage(on) ? say.soFar(on.from, self.memory.votes.length) : ''),
    isOffered: (self, on) =>
      asks(on, 'vote') &&
      isMessage(on) &&
      on.body.kind === 'vote' &&
      on.body.granted &&
      self.memory.role !== 'leader' &&
      !self.memory.votes.includes(on.from),
    perform(self, action) {
      const { from } = messageOf(self, action.letter)
      if (!self.memory.votes.includes(from)) self.memory.votes.push(from)
    },
  },
  ack: {
    shortcut: 1,
    fields: { letter: messageField('beat') },
    label: () => say.acknowledge,
    consequence: (_self, on) => (isMessage(on) ? say.to(on.from) : ''),
    isOffered: (_self, on) => asks(on, 'beat'),
    perform(self, action, out) {
      const { from, body } = messageOf(self, action.letter)
      const { term } = self.disk
      if (body.kind === 'beat')
        out.send(from, {
          kind: 'beat-ack',
          term,
          beat: body.beat,
          ...(body.term < term ? { of: body.term } : {}),
        })
    },
  },
  'note-ack': {
    shortcut: 1,
    fields: { letter: messageField('beat-ack') },
    label: () => say.note,
    consequence: (_self, on) => (isMessage(on) ? say.hearsYou(on.from) : ''),
    isOffered: (_self, on) => asks(on, 'beat-ack'),
    perform(self, action) {
      const { from, body } = messageOf(self, action.letter)
      const sent =
        body.kind === 'beat-ack' && body.of === undefined
          ? self.memory.beats.find(one => one.beat === body.beat)
          : undefined
      if (sent !== undefined) self.memory.acks[from] = Math.max(self.memory.acks[from] ?? sent.atMs, sent.atMs)
    },
  },
  'adopt-term': {
    shortcut: 2,
    fields: { letter: messageField(), durable: durableField() },
    label: () => say.adoptTerm,
    consequence: (_self, on) => (isMessage(on) ? say.andFollow(on.body.term) : ''),
    // An answered letter still tells of its term: where heartbeats are acknowledged by themselves, this is all that is
    // left to do.
    isOffered: (self, on) => isMessage(on) && on.body.term > self.disk.term && on.body.kind !== 'ask-vote',
    perform(self, action, out) {
      takeTerm(self, messageOf(self, action.letter).body.term)
      if (action.durable) out.sync()
    },
  },
  serve: {
    shortcut: 3,
    fields: { request: requestField() },
    label: () => say.stamp,
    consequence: self => say.asLeader(self.disk.term),
    isOffered: (_self, on) => on !== null && !isMessage(on),
    warning: self => (self.memory.role !== 'leader' ? say.notLeading : holdsLease(self) ? null : say.stampWithoutLease),
    perform(self, action, out) {
      const waiting = requestOf(self, action.request)
      out.reply(waiting, { kind: 'stamped', parcel: waiting.operation.parcel, term: self.disk.term })
    },
  },
  redirect: {
    shortcut: 4,
    fields: { request: requestField(), to: peerField() },
    label: () => say.redirect,
    consequence: (_self, _on, to) => (to === null || to === undefined ? say.toAPeer : say.to(to)),
    isOffered: (_self, on) => on !== null && !isMessage(on),
    perform(self, action, out) {
      out.redirect(requestOf(self, action.request), action.to)
    },
  },
})
