import { integerField, messageField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import { isMessage, messageOf } from '../../usual/in-hand.ts'
import type { On } from '../../usual/in-hand.ts'
import { otherVote } from '../../voting/ballots.ts'
import { lastOf } from '../log.ts'
import { isLeader, takeTerm, timingOf } from '../state.ts'
import type { ReplicatedLog, Self } from '../types.ts'
import type { LogWords } from '../words/en.ts'
import type { Specs } from './specs.ts'

const isAsked = (_self: Self, on: On<ReplicatedLog>): boolean => isMessage(on, 'ask-vote') && !on.handled

function askVotes(self: Self, out: Effects<ReplicatedLog>): void {
  const { term, log } = self.disk
  self.memory.spokeAtMs = self.clockMs
  for (const to of self.peers)
    if (!(to in self.memory.votes)) out.send(to, { kind: 'ask-vote', term, last: lastOf(log) })
}

/** The verbs of an election. */
export const voterActionsIn = (
  say: LogWords['keys'],
): Specs<'grant' | 'deny' | 'stand' | 'ask-again' | 'set-timing'> => ({
  grant: {
    shortcut: 1,
    fields: { letter: messageField('ask-vote') },
    label: () => say.grant,
    isOffered: isAsked,
    // Whether the candidate's log will do is the lesson, and no slip.
    warning(self, action) {
      const asked = messageOf(self, action.letter, 'ask-vote')
      const { term } = asked.body
      const other = otherVote(self, asked)
      return term < self.disk.term ? say.termOver(term) : other === null ? null : say.voteTwice(other, term)
    },
    perform(self, action, out) {
      const { from, body } = messageOf(self, action.letter, 'ask-vote')
      if (body.term === self.disk.term) self.disk.votedFor = from
      self.memory.waitsSinceMs = self.clockMs
      out.sync()
      out.send(from, { kind: 'vote', term: body.term, granted: true })
    },
  },
  deny: {
    shortcut: 2,
    fields: { letter: messageField('ask-vote') },
    label: () => say.deny,
    isOffered: isAsked,
    perform(self, action, out) {
      out.sync()
      out.send(messageOf(self, action.letter, 'ask-vote').from, { kind: 'vote', term: self.disk.term, granted: false })
    },
  },
  stand: {
    shortcut: 4,
    fields: {},
    label: () => say.stand,
    consequence: self => say.startsTerm(self.disk.term + 1),
    isOffered: self => !isLeader(self),
    warning: ({ memory, clockMs, timings }) =>
      memory.leader !== null && clockMs < memory.waitsSinceMs + (timings['timeoutMs'] ?? 0)
        ? say.standHeard(memory.leader)
        : null,
    perform(self, _action, out) {
      takeTerm(self, self.disk.term + 1)
      self.disk.votedFor = self.id
      self.memory.role = 'candidate'
      self.memory.votes = { [self.id]: true }
      self.memory.waitsSinceMs = self.clockMs
      out.sync()
      askVotes(self, out)
    },
  },
  'ask-again': {
    shortcut: 9,
    fields: {},
    label: () => say.askAgain,
    consequence: () => say.notAnswered,
    isOffered: self => self.memory.role === 'candidate',
    refusal: self => (self.memory.role === 'candidate' ? null : { code: 'not-standing' }),
    perform: (self, _action, out) => askVotes(self, out),
  },
  'set-timing': {
    fields: {
      timeoutMs: integerField(say.timeout, 'ms', 4_000, 60_000, 18_000, 1_000),
      beatMs: integerField(say.beatEvery, 'ms', 2_000, 30_000, 6_000, 1_000),
    },
    label: () => say.setTiming,
    tradeoff: say.timingPrice,
    currentValues: self => ({ timeoutMs: timingOf(self).timeoutMs, beatMs: timingOf(self).beatMs }),
    // Sliders at L3. Below it, when to stand is the student's own decision.
    isOffered: () => false,
    perform(self, { timeoutMs, beatMs }, out) {
      self.disk.timing = { timeoutMs, beatMs }
      out.sync()
    },
  },
})
