import type { Misconception } from '../../sim/model/mission.ts'
import { PLACES_MAX } from './bank-actions.ts'
import { charging, lookingUp, whenOverdue } from './rules.ts'
import type { OnceRule } from './rules.ts'
import { hasKey, twinOf } from './state.ts'
import type { Action, ExactlyOnce } from './types.ts'
import { english } from './words/en.ts'

/** Numbers of one's own, from the start. */
const setting = (role: 'bank' | 'till', action: Action, sentence: string): OnceRule => ({
  on: ['start'],
  role,
  category: 'decision',
  sentence,
  when: self => self.role === role,
  act: () => [action],
})

/** All hold each of them: an idea of one seat might fall on a role that it does not concern. */
export const misconceptions: { readonly [id: string]: Misconception<ExactlyOnce> } = {
  'new-key': {
    statement: english.ideas['new-key'],
    replaces: { again: whenOverdue('new-key') },
    violates: ['no-double-charge'],
    heldBy: 'all',
  },
  'key-of-the-till': {
    statement: english.ideas['key-of-the-till'],
    replaces: { charge: charging('new-key') },
    violates: ['no-double-charge'],
    heldBy: 'all',
  },
  'silence-means-no': {
    statement: english.ideas['silence-means-no'],
    replaces: { again: whenOverdue('unpaid') },
    violates: ['no-hidden-charge'],
    heldBy: 'all',
  },
  'silence-means-yes': {
    statement: english.ideas['silence-means-yes'],
    replaces: { again: whenOverdue('paid') },
    violates: ['no-lost-payment'],
    heldBy: 'all',
  },
  impatient: {
    statement: english.ideas.impatient,
    replaces: {
      hurry: setting('till', { kind: 'set-backoff', firstWaitMs: 3_000, growth: 1 }, english.ideas.impatient),
    },
    violates: [],
    missesObjective: 'charges',
    heldBy: 'all',
  },
  'list-in-memory': {
    statement: english.ideas['list-in-memory'],
    replaces: lookingUp(({ disk: { book }, memory }, { key }) =>
      hasKey(book.slice(book.length - memory.bookedSinceStart), key),
    ),
    violates: ['no-double-charge'],
    heldBy: 'all',
  },
  'same-amount': {
    statement: english.ideas['same-amount'],
    replaces: lookingUp((self, charge) => twinOf(self, charge) !== undefined),
    violates: ['no-lost-payment'],
    heldBy: 'all',
  },
  'endless-line': {
    statement: english.ideas['endless-line'],
    replaces: { room: setting('bank', { kind: 'set-places', places: PLACES_MAX }, english.ideas['endless-line']) },
    violates: ['short-line'],
    heldBy: 'all',
  },
}
