import type { Misconception } from '../../sim/model/scenario.ts'
import { copyRules, rules } from './rules.ts'
import { heldOf, isNew } from './state.ts'
import type { Sharding } from './types.ts'
import { english } from './words/en.ts'

export const misconceptions: { readonly [id: string]: Misconception<Sharding> } = {
  'copy-then-stop': {
    idea: english.ideas['copy-then-stop'],
    replaces: { give: { ...rules.give, act: self => [...rules.give.act(self), { kind: 'serve-on' }] } },
    breaks: ['linearizable'],
    heldBy: 'all',
  },
  'take-again': {
    idea: english.ideas['take-again'],
    replaces: copyRules((self, shard) => isNew(self, shard) || heldOf(self, shard.range)?.epoch === shard.epoch),
    breaks: ['linearizable'],
    heldBy: 'all',
  },
  'old-copy-will-do': {
    idea: english.ideas['old-copy-will-do'],
    replaces: copyRules((self, shard) => isNew(self, shard) || heldOf(self, shard.range) === undefined),
    breaks: ['no-old-owner'],
    heldBy: 'all',
  },
  'send-once': {
    idea: english.ideas['send-once'],
    replaces: { give: { ...rules.give, act: self => [...rules.give.act(self), { kind: 'forget-early' }] } },
    breaks: ['no-lost-range'],
    heldBy: 'all',
  },
  'keeps-all': {
    idea: english.ideas['keeps-all'],
    replaces: { pick: null },
    breaks: [],
    misses: 'p95',
    heldBy: 'all',
  },
}
