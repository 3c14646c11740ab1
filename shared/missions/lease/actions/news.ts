import { choiceField, messageField } from '../../../sim/model/fields.ts'
import type { Effects, Mission } from '../../../sim/model/mission.ts'
import { nodeIn } from '../state.ts'
import type { LetterOf } from '../state.ts'
import { STARTS } from '../types.ts'
import type { Job, Lease, NewsAction, Self, Start, Written } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { onCard } from './on-card.ts'
import { heldBy, jobOf, leave, sendOpen } from './worker.ts'

/** Only the grant of the open ask is taken: a late copy of another may be of a lease that was given back. */
const isWanted = ({ memory, requests }: Self, { body }: LetterOf<'granted'>): boolean =>
  body.ask === memory.ask && requests.length > 0
const isOwn = ({ memory: { held } }: Self, { body }: { body: { token: number } }): boolean => held?.token === body.token

function noteAnswer({ memory: { late } }: Self, { body }: LetterOf<'stored' | 'too-old'>): void {
  if (late?.token === body.token) late.answer = body.kind
}

/** Tells each customer of a stored write, who still waits, the count that its add has made. */
function sayDone(self: Self, { requests, count }: Pick<Job, 'requests' | 'count'>, out: Effects<Lease>): void {
  for (const [at, n] of requests.entries()) {
    const request = self.requests.find(one => one.n === n)
    if (request !== undefined) out.reply(request, { kind: 'added', count: count - requests.length + at + 1 })
  }
}

const isUnsureOf = ({ memory: { unsure } }: Self, write: Written | null): boolean =>
  unsure !== null && unsure.token === write?.token && unsure.count === write.count

/**
 * Ends the doubt about a write that had no answer; done again, it would add twice. A read under a newer token settles
 * it for good: what the file has not stored by then, it refuses.
 */
function settle(self: Self, stored: Written | null, out: Effects<Lease>): void {
  const { unsure } = self.memory
  if (unsure !== null && isUnsureOf(self, stored)) sayDone(self, unsure, out)
  self.memory.unsure = null
}

/** What a worker does with the words of the lock and of the file. */
export function newsActionsIn(say: LeaseWords['keys']): Pick<Mission<Lease>['actions'], NewsAction['kind']> {
  return {
    take: {
      ...onCard<'granted', Extract<NewsAction, { kind: 'take' }>>('worker', ['granted'], {
        fits: isWanted,
        consequence: () => say.reads,
        perform(self, { atMs, body: { token, leaseMs, askedMs, fromMs } }, out, { start }) {
          const endsMs = { ask: askedMs, answer: atMs, lock: fromMs }[start] + leaseMs
          self.memory.ask = null
          self.memory.held = { token, start, endsMs, leaseMs, cameMs: atMs, copy: null, hasWritten: false, job: null }
          sendOpen(self, out)
        },
      }),
      fields: { letter: messageField('granted'), start: choiceField(say.take, STARTS) },
      shortcut: 1,
      label: () => say.take,
      optionLabel: (_self, start) => say.starts[start as Start],
    },
    decline: {
      ...onCard('worker', ['granted'], {
        fits: (self, grant) => !isWanted(self, grant) && !isOwn(self, grant),
        consequence: (_self, { from }) => say.to(from),
        perform(self, { from, body: { ask, token } }, out) {
          if (ask === self.memory.ask) Object.assign(self.memory, { ask: null, sinceMs: self.clockMs })
          out.send(from, { kind: 'free', token })
        },
      }),
      shortcut: 5,
      label: () => say.decline,
    },
    note: {
      ...onCard('worker', ['copy'], {
        fits: (self, copy) => isOwn(self, copy) && heldBy(self).copy === null,
        consequence: (_self, { body }) => say.fileSays(body.count),
        perform(self, { body }, out) {
          settle(self, body.yours, out)
          heldBy(self).copy = body.count
          self.memory.sinceMs = self.clockMs
        },
      }),
      shortcut: 5,
      label: () => say.note,
    },
    answer: {
      ...onCard('worker', ['stored'], {
        fits: (self, stored) =>
          isOwn(self, stored) ? heldBy(self).job?.count === stored.body.count : isUnsureOf(self, stored.body),
        consequence: () => say.toClients,
        perform(self, stored, out) {
          noteAnswer(self, stored)
          if (!isOwn(self, stored)) {
            settle(self, stored.body, out)
            return
          }
          sayDone(self, jobOf(self), out)
          Object.assign(heldBy(self), { copy: stored.body.count, hasWritten: true, job: null })
          self.memory.sinceMs = self.clockMs
        },
      }),
      shortcut: 5,
      label: () => say.answer,
    },
    lose: {
      ...onCard('worker', ['too-old'], {
        fits: isOwn,
        consequence: self => say.drops(heldBy(self).job?.count ?? null, nodeIn('lock', self.roles)),
        perform(self, refusal, out) {
          noteAnswer(self, refusal)
          leave(self, out, refusal.body.fence)
        },
      }),
      shortcut: 5,
      label: () => say.lose,
    },
  }
}
