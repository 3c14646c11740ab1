import type { Misconception } from '../../sim/model/scenario.ts'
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
  sort: 'judgement',
  sentence,
  when: self => self.role === role,
  act: () => [action],
})

/** All hold each of them: an idea of one seat might fall on a role that it does not concern. */
export const misconceptions: { readonly [id: string]: Misconception<ExactlyOnce> } = {
  'new-key': {
    idea: english.ideas['new-key'],
    replaces: { again: whenOverdue('new-key') },
    breaks: ['no-double-charge'],
    heldBy: 'all',
  },
  'key-of-the-till': {
    idea: english.ideas['key-of-the-till'],
    replaces: { charge: charging('new-key') },
    breaks: ['no-double-charge'],
    heldBy: 'all',
  },
  'silence-means-no': {
    idea: english.ideas['silence-means-no'],
    replaces: { again: whenOverdue('unpaid') },
    breaks: ['no-hidden-charge'],
    heldBy: 'all',
  },
  'silence-means-yes': {
    idea: english.ideas['silence-means-yes'],
    replaces: { again: whenOverdue('paid') },
    breaks: ['no-lost-payment'],
    heldBy: 'all',
  },
  impatient: {
    idea: english.ideas.impatient,
    replaces: {
      hurry: setting('till', { kind: 'set-backoff', firstWaitMs: 3_000, growth: 1 }, english.ideas.impatient),
    },
    breaks: [],
    misses: 'charges',
    heldBy: 'all',
  },
  'list-in-memory': {
    idea: english.ideas['list-in-memory'],
    replaces: lookingUp(({ disk: { book }, memory }, { key }) =>
      hasKey(book.slice(book.length - memory.bookedSinceStart), key),
    ),
    breaks: ['no-double-charge'],
    heldBy: 'all',
  },
  'same-amount': {
    idea: english.ideas['same-amount'],
    replaces: lookingUp((self, charge) => twinOf(self, charge) !== undefined),
    breaks: ['no-lost-payment'],
    heldBy: 'all',
  },
  'endless-line': {
    idea: english.ideas['endless-line'],
    replaces: { room: setting('bank', { kind: 'set-places', places: PLACES_MAX }, english.ideas['endless-line']) },
    breaks: ['short-line'],
    heldBy: 'all',
  },
}
