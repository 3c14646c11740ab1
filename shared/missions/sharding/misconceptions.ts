import type { Misconception } from '../../sim/model/mission.ts'
import { copyRules, rules } from './rules.ts'
import { heldOf, isNew } from './state.ts'
import type { Sharding } from './types.ts'
import { english } from './words/en.ts'

export const misconceptions: { readonly [id: string]: Misconception<Sharding> } = {
  'copy-then-stop': {
    statement: english.ideas['copy-then-stop'],
    replaces: { give: { ...rules.give, act: self => [...rules.give.act(self), { kind: 'serve-on' }] } },
    violates: ['linearizable'],
    heldBy: 'all',
  },
  'take-again': {
    statement: english.ideas['take-again'],
    replaces: copyRules((self, shard) => isNew(self, shard) || heldOf(self, shard.range)?.epoch === shard.epoch),
    violates: ['linearizable'],
    heldBy: 'all',
  },
  'old-copy-will-do': {
    statement: english.ideas['old-copy-will-do'],
    replaces: copyRules((self, shard) => isNew(self, shard) || heldOf(self, shard.range) === undefined),
    violates: ['no-old-owner'],
    heldBy: 'all',
  },
  'send-once': {
    statement: english.ideas['send-once'],
    replaces: { give: { ...rules.give, act: self => [...rules.give.act(self), { kind: 'forget-early' }] } },
    violates: ['no-lost-range'],
    heldBy: 'all',
  },
  'keeps-all': {
    statement: english.ideas['keeps-all'],
    replaces: { pick: null },
    violates: [],
    missesObjective: 'p95',
    heldBy: 'all',
  },
}
