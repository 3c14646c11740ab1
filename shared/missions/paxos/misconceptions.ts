import type { Misconception } from '../../sim/model/mission.ts'
import { proposing, rules, saying } from './rules.ts'
import type { PaxosRule } from './rules.ts'
import { notesOf, openAsk } from './state.ts'
import type { Paxos } from './types.ts'
import { english } from './words/en.ts'

/** The same rule, whose answer leaves without a write to the disk. */
const inMemory = (rule: PaxosRule): PaxosRule => ({
  ...rule,
  act: (...given) => rule.act(...given).map(action => ('durable' in action ? { ...action, durable: false } : action)),
})

export const misconceptions: { readonly [id: string]: Misconception<Paxos> } = {
  'my-value': {
    statement: english.ideas['my-value'],
    replaces: { propose: proposing((_highest, wish) => wish) },
    violates: ['adopt-highest', 'agreement'],
    heldBy: 'one',
  },
  'one-is-enough': {
    statement: english.ideas['one-is-enough'],
    replaces: {
      answer: saying((self, flight) => {
        const { chosen, ballot } = notesOf(self, flight)
        return chosen !== null || ballot?.acceptedBy.some(node => node !== self.id) === true
      }),
    },
    violates: ['chosen-before-said'],
    // The others mostly do accept in time: of one node alone it shows too seldom.
    heldBy: 'all',
  },
  'ack-before-disk': {
    statement: english.ideas['ack-before-disk'],
    replaces: Object.fromEntries(
      (['promise-plain', 'accept-plain', 'promise', 'accept'] as const).map(id => [id, inMemory(rules[id])]),
    ),
    violates: ['chosen-before-said'],
    heldBy: 'one',
  },
  'last-letter-wins': {
    statement: english.ideas['last-letter-wins'],
    replaces: {
      accept: {
        ...rules.accept,
        when: (_self, event) => event.on === 'message' && openAsk(event.message) !== undefined,
      },
    },
    violates: ['promise-kept'],
    heldBy: 'one',
  },
  'any-gate': {
    statement: english.ideas['any-gate'],
    replaces: { propose: proposing(highest => highest?.gate ?? 'north') },
    violates: ['validity'],
    heldBy: 'all',
  },
  'no-rest': {
    statement: english.ideas['no-rest'],
    replaces: {
      hurry: {
        on: ['start'],
        category: 'decision',
        sentence: english.ideas['no-rest'],
        when: () => true,
        act: () => [{ kind: 'set-rest', restMs: 5_000, jitterMs: 0 }],
      },
    },
    violates: [],
    missesObjective: 'in-time',
    heldBy: 'all',
  },
}
