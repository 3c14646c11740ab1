import type { Misconception } from '../../sim/model/scenario.ts'
import { lateOf, missingOf } from './pages.ts'
import { forMessage, forRequests, isUnasked, rules } from './rules.ts'
import type { LatencyBudget } from './types.ts'
import { english } from './words/en.ts'

export const misconceptions: { readonly [id: string]: Misconception<LatencyBudget> } = {
  'nearly-whole': {
    idea: english.ideas['nearly-whole'],
    replaces: {
      whole: {
        ...rules.whole,
        on: [...rules.whole.on, 'alarm hedge'],
        ...forRequests('whole', (self, request) => {
          const { length } = missingOf(self, request)
          return length === 0 || (length === 1 && lateOf(self, request).length > 0)
        }),
      },
    },
    breaks: ['whole-means-whole'],
    heldBy: 'one',
  },
  'waits-for-all': {
    idea: english.ideas['waits-for-all'],
    replaces: { degrade: null },
    breaks: ['bounded-wait'],
    heldBy: 'one',
  },
  'endless-line': {
    idea: english.ideas['endless-line'],
    replaces: { admit: { ...rules.admit, ...forMessage('take', () => true) } },
    breaks: ['short-line'],
    heldBy: 'one',
  },
  'never-twice': {
    idea: english.ideas['never-twice'],
    replaces: { hedge: null },
    breaks: [],
    misses: 'in-budget',
    heldBy: 'all',
  },
  'both-at-once': {
    idea: english.ideas['both-at-once'],
    replaces: { ask: { ...rules.ask, ...forRequests('ask-both', isUnasked) } },
    breaks: [],
    misses: 'asks',
    heldBy: 'all',
  },
}
