import type { Misconception } from '../../sim/model/mission.ts'
import { lateOf, missingOf } from './pages.ts'
import { forMessage, forRequests, isUnasked, rules } from './rules.ts'
import type { LatencyBudget } from './types.ts'
import { english } from './words/en.ts'

export const misconceptions: { readonly [id: string]: Misconception<LatencyBudget> } = {
  'nearly-whole': {
    statement: english.ideas['nearly-whole'],
    replaces: {
      whole: {
        ...rules.whole,
        on: [...rules.whole.on, 'timer hedge'],
        ...forRequests('whole', (self, request) => {
          const { length } = missingOf(self, request)
          return length === 0 || (length === 1 && lateOf(self, request).length > 0)
        }),
      },
    },
    violates: ['whole-means-whole'],
    heldBy: 'one',
  },
  'waits-for-all': {
    statement: english.ideas['waits-for-all'],
    replaces: { degrade: null },
    violates: ['bounded-wait'],
    heldBy: 'one',
  },
  'endless-line': {
    statement: english.ideas['endless-line'],
    replaces: { admit: { ...rules.admit, ...forMessage('take', () => true) } },
    violates: ['short-line'],
    heldBy: 'one',
  },
  'never-twice': {
    statement: english.ideas['never-twice'],
    replaces: { hedge: null },
    violates: [],
    missesObjective: 'in-budget',
    heldBy: 'all',
  },
  'both-at-once': {
    statement: english.ideas['both-at-once'],
    replaces: { ask: { ...rules.ask, ...forRequests('ask-both', isUnasked) } },
    violates: [],
    missesObjective: 'asks',
    heldBy: 'all',
  },
}
