import type { Misconception } from '../../sim/model/mission.ts'
import { answering, fencing, granting, leaving, pressing, taking } from './rules.ts'
import { running, stageOf } from './state.ts'
import type { Lease } from './types.ts'
import { english } from './words/en.ts'

/** After so long without the lock back, a lock that goes by silence takes its holder for dead, in ms. */
const SILENCE_MS = 20_000

const wrongIdeas = {
  'no-fence': {
    replaces: { ...fencing(() => true), show: answering('show', 'handler', 'read'), 'refuse-read': null },
    violates: ['fencing-monotonic'],
  },
  'fence-writes-only': {
    replaces: fencing(({ disk }, token) => token >= disk.writtenUnder),
    violates: ['fencing-monotonic'],
  },
  'check-then-act': {
    replaces: {
      write: pressing('write', 'decision', ['timer done'], () => true),
      ...leaving(self => stageOf(self) !== 'working' && stageOf(self) !== 'done'),
    },
    violates: ['lease-kept'],
  },
  'counts-from-the-answer': { replaces: { take: taking('answer') }, violates: ['lease-kept'] },
  'other-clock': { replaces: { take: taking('lock') }, violates: ['lease-kept'] },
  'early-regrant': {
    replaces: granting(self => self.clockMs - (running(self)?.fromMs ?? -Infinity) >= SILENCE_MS),
    violates: ['one-holder'],
  },
} satisfies { [id in keyof typeof english.ideas]: Pick<Misconception<Lease>, 'replaces' | 'violates'> }

/** All hold each of them: an idea of one seat might fall on a role that it does not concern. */
export const misconceptions: { readonly [id: string]: Misconception<Lease> } = Object.fromEntries(
  Object.entries(wrongIdeas).map(([id, wrong]) => [
    id,
    { ...wrong, statement: english.ideas[id as keyof typeof wrongIdeas], heldBy: 'all' },
  ]),
)
