import { findInboxIndex } from '../../../sim/engine/inbox.ts'
import { fail } from '../../../sim/model/assert.ts'
import { integerField, messageField, requestField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { isMessage, isRequest, requestOf } from '../../usual/in-hand.ts'
import type { On } from '../../usual/in-hand.ts'
import { majority } from '../../voting/ballots.ts'
import { indexOf, runAfter, termAt } from '../log.ts'
import { commitUpTo, copiedUpTo, copiesOf, hasWon, isLeader, timingOf, votesOf } from '../state.ts'
import type { Command, ReplicatedLog, Self } from '../types.ts'
import type { LogWords } from '../words/en.ts'
import { write } from './specs.ts'
import type { Specs } from './specs.ts'

/** Entries that have a key to commit them. */
const COMMIT_KEYS = 3
/** More entries than a round of a day can have. */
const INDEX_MAX = 1_000_000

/**
 * Sends a peer what it has not been sent, without waiting for its answer to the letter before. A letter has entries of
 * one term only, so a peer that is behind gets the older terms first.
 */
function replicate({ disk: { term, log }, memory }: Self, to: NodeId, out: Effects<ReplicatedLog>): void {
  const index = Math.min(memory.sent[to] ?? log.length, log.length)
  const run = runAfter(log, index)
  memory.sent[to] = index + run.length
  out.send(to, {
    kind: 'append',
    term,
    prev: { index, term: termAt(log, index) ?? 0 },
    of: run[0]?.term ?? term,
    commands: run.map(({ command }) => command),
    commit: memory.commit,
  })
}

/**
 * The entry leaves with the next heartbeat, together with all that came since the last: a letter for each would flood
 * a follower who is a person. The leader counts its own copy, so its disk has the entry before anybody hears of it.
 */
function append(self: Self, command: Command, out: Effects<ReplicatedLog>): void {
  write(self.disk, self.disk.term, command)
  out.sync()
}

/**
 * Whether a peer's answer calls for the next letter at once: a no, or an ok up to the end of a term. After a no that
 * leads no further back the next heartbeat tries again, or a follower that always says no would be asked without end.
 */
export function callsForMore(self: Self, on: On<ReplicatedLog>): boolean {
  if (!isMessage(on, 'ok') && !isMessage(on, 'no')) return false
  const { from, body } = on
  const sent = self.memory.sent[from] ?? Infinity
  if (on.handled || body.term !== self.disk.term || sent >= self.disk.log.length) return false
  if (body.kind === 'no') return body.back < body.prev
  return body.match === sent && termAt(self.disk.log, sent + 1) !== termAt(self.disk.log, sent)
}

/**
 * The entries that have a key: all that wait, or of many those around the last one that a majority has.
 * The keys go round, so that an entry keeps its own for as long as it has one.
 */
function toCommit(self: Self): (string | null)[] {
  const last = self.disk.log.length
  const first = Math.max(self.memory.commit + 1, Math.min(copiedUpTo(self) - 1, last - COMMIT_KEYS + 1))
  const shown = Array.from({ length: Math.min(COMMIT_KEYS, last - first + 1) }, (_, n) => first + n)
  return Array.from(
    { length: COMMIT_KEYS },
    (_, place) => shown.find(index => (index - 1) % COMMIT_KEYS === place)?.toString() ?? null,
  )
}

/** The verbs of a leader. */
export function leaderActionsIn(say: LogWords['keys']): Specs<'commit' | 'lead' | 'append' | 'beat' | 'catch-up'> {
  const refusal = (self: Self): { code: 'not-leading' } | null => (isLeader(self) ? null : { code: 'not-leading' })
  const extraFactFields = ({ disk }: Self): { term: number } => ({ term: disk.term })
  return {
    commit: {
      shortcut: 5,
      fields: { index: integerField(say.entry, '', 1, INDEX_MAX, 1) },
      label: () => say.commit,
      shortcutOptions: toCommit,
      optionLabel: (self, word) => ({
        label: say.commitUpTo(Number(word)),
        consequence: say.standing(
          termAt(self.disk.log, Number(word)) ?? 0,
          copiesOf(self, Number(word)),
          self.peers.length + 1,
        ),
      }),
      isOffered: self => isLeader(self) && self.memory.commit < self.disk.log.length,
      refusal(self, { index }) {
        const count = self.disk.log.length
        return refusal(self) ?? (index <= self.memory.commit || index > count ? { code: 'no-such-entry', count } : null)
      },
      // An entry of an older term that a majority has gets no warning: it is the trap of the paper's figure 8.
      warning: (self, { index }) =>
        index > copiedUpTo(self) ? say.fewCopies(copiesOf(self, index), self.peers.length + 1) : null,
      extraFactFields: ({ disk }, { index }) => ({ term: termAt(disk.log, index) }),
      perform: (self, { index }) => commitUpTo(self, index),
    },
    lead: {
      shortcut: 5,
      fields: {},
      label: () => say.lead,
      consequence: self => say.leadWith(votesOf(self), majority(self)),
      isOffered: self => self.memory.role === 'candidate',
      refusal: self => (self.memory.role === 'candidate' ? null : { code: 'not-standing' }),
      warning: self => (hasWon(self) ? null : say.leadWithout(votesOf(self), majority(self))),
      extraFactFields,
      // With an empty entry of its own term it can commit what it has inherited, though no customer comes (section 8).
      perform(self, _action, out) {
        const { memory } = self
        memory.role = 'leader'
        memory.leader = self.id
        memory.match = {}
        memory.sent = Object.fromEntries(self.peers.map(peer => [peer, self.disk.log.length]))
        // The first heartbeat is due at once.
        memory.spokeAtMs = self.clockMs - timingOf(self).beatMs
        append(self, null, out)
      },
    },
    append: {
      shortcut: 4,
      fields: { request: requestField() },
      label: () => say.append,
      consequence: self => say.asEntry(self.disk.log.length + 1),
      isOffered: (self, on) => isLeader(self) && isRequest(on) && indexOf(self.disk.log, on.operation) === null,
      refusal,
      perform: (self, action, out) => append(self, requestOf(self, action.request).operation, out),
    },
    beat: {
      shortcut: 9,
      fields: {},
      label: () => say.beat,
      consequence: () => say.withEntries,
      isOffered: isLeader,
      refusal,
      extraFactFields,
      perform(self, _action, out) {
        self.memory.spokeAtMs = self.clockMs
        for (const to of self.peers) replicate(self, to, out)
      },
    },
    'catch-up': {
      shortcut: 1,
      fields: { letter: messageField('ok', 'no') },
      label: () => say.catchUp,
      isOffered: callsForMore,
      refusal,
      perform(self, action, out) {
        const { from } = self.inbox[findInboxIndex(self.inbox, action.letter)] ?? fail('refused before')
        replicate(self, from, out)
      },
    },
  }
}
