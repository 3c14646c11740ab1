import type { Misconception, Rule } from '../../sim/model/mission.ts'
import { TIMEOUT_MS } from './types.ts'
import type { Heartbeat } from './types.ts'
import { timing } from './state.ts'
import { english } from './words/en.ts'

type HeartbeatRule = Rule<Heartbeat>

/** The same timeout for everybody, from the start. */
const sameForAll = (timeoutMs: (self: Parameters<HeartbeatRule['when']>[0]) => number): HeartbeatRule => ({
  on: ['start'],
  category: 'decision',
  sentence: 'One timeout is good for every peer.',
  when: () => true,
  act: self => [{ kind: 'set-all', timeoutMs: timeoutMs(self) }],
})

export const misconceptions: { readonly [id: string]: Misconception<Heartbeat> } = {
  impatient: {
    statement: english.ideas.impatient,
    replaces: { 'short-timeout': sameForAll(() => TIMEOUT_MS.min), tune: null },
    violates: ['suspicion-earned'],
    heldBy: 'one',
  },
  trusting: {
    statement: english.ideas.trusting,
    replaces: { suspect: null },
    violates: ['strong-completeness'],
    heldBy: 'one',
  },
  'one-size': {
    statement: english.ideas['one-size'],
    replaces: { 'same-timeout': sameForAll(self => timing(self, 'tuneLeastMs')), tune: null },
    violates: [],
    missesObjective: 'mistakes',
    heldBy: 'all',
  },
  'no-forgiveness': {
    statement: english.ideas['no-forgiveness'],
    replaces: { trust: null },
    violates: ['accuracy-returns'],
    heldBy: 'one',
  },
}
