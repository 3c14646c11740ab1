import type { Misconception, Rule } from '../../sim/model/mission.ts'
import { messageOf, rules } from './rules.ts'
import { timing } from './state.ts'
import type { Election } from './types.ts'
import { english } from './words/en.ts'

type ElectionRule = Rule<Election>

const changed = (rule: ElectionRule, change: Partial<ElectionRule>): ElectionRule => ({ ...rule, ...change })

export const misconceptions: { readonly [id: string]: Misconception<Election> } = {
  eager: {
    statement: english.ideas.eager,
    replaces: {
      lead: changed(rules.lead, { when: self => self.memory.role === 'candidate' && self.memory.votes.length >= 2 }),
    },
    violates: ['quorum-to-lead'],
    heldBy: 'one',
  },
  'double-voter': {
    statement: english.ideas['double-voter'],
    replaces: {
      grant: changed(rules.grant, {
        when: (self, event) => (messageOf(event)?.term ?? -1) >= self.disk.term && self.memory.role === 'follower',
      }),
      deny: changed(rules.deny, {
        when: (self, event) => (messageOf(event)?.term ?? -1) < self.disk.term || self.memory.role !== 'follower',
      }),
    },
    violates: ['one-vote'],
    heldBy: 'one',
  },
  'forgetful-voter': {
    statement: english.ideas['forgetful-voter'],
    replaces: {
      grant: changed(rules.grant, {
        act: (_self, event) => [
          { kind: 'grant', letter: event.on === 'message' ? event.message.n : -1, durable: false },
        ],
      }),
      stand: changed(rules.stand, {
        act: (self, event, rng) =>
          rules.stand.act(self, event, rng).map(one => (one.kind === 'stand' ? { ...one, durable: false } : one)),
      }),
      'adopt-term': changed(rules['adopt-term'], {
        act: (_self, event) => [
          { kind: 'adopt-term', letter: event.on === 'message' ? event.message.n : -1, durable: false },
        ],
      }),
    },
    violates: ['one-vote'],
    heldBy: 'one',
  },
  deaf: {
    statement: english.ideas.deaf,
    replaces: {
      'adopt-term': changed(rules['adopt-term'], {
        when: (self, event) => self.memory.role !== 'leader' && rules['adopt-term'].when(self, event),
      }),
    },
    violates: ['steps-down'],
    heldBy: 'one',
  },
  overconfident: {
    statement: english.ideas.overconfident,
    replaces: {
      serve: changed(rules.serve, { when: self => self.memory.role === 'leader' && self.requests.length > 0 }),
    },
    violates: ['no-stale-serve'],
    heldBy: 'one',
  },
  'in-step': {
    statement: english.ideas['in-step'],
    replaces: {
      'same-timeout': {
        on: ['start'],
        category: 'decision',
        sentence: 'Everybody waits equally long.',
        when: () => true,
        act: self => [{ kind: 'draw-timeout', timeoutMs: timing(self, 'timeoutLeastMs') }],
      },
      stand: changed(rules.stand, {
        act: self => [
          { kind: 'draw-timeout', timeoutMs: timing(self, 'timeoutLeastMs') },
          { kind: 'stand', durable: true },
        ],
      }),
    },
    violates: [],
    missesObjective: 'leaderless',
    heldBy: 'all',
  },
}
