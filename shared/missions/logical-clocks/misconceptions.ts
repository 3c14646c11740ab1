import type { Misconception } from '../../sim/model/mission.ts'
import { answerRule, applyRule, stampRule } from './rules.ts'
import { nextStamp, pairOf, seatOf } from './state.ts'
import type { LogicalClocks, Self, Stamp } from './types.ts'
import { english } from './words/en.ts'

/** A stamp with another clock; its vector is as it should be. */
const withClock =
  (clock: (self: Self, told: Stamp | null) => number) =>
  (self: Self, told: Stamp | null): Stamp =>
    [clock(self, told), ...nextStamp(self, told).slice(1)] as unknown as Stamp
const byProjector = withClock(self => Math.max(0, self.clockMs))
const ownOnly = withClock(self => self.disk.stamp[0] + 1)

export const misconceptions: { readonly [id: string]: Misconception<LogicalClocks> } = {
  'wall-clock': {
    statement: english.ideas['wall-clock'],
    replaces: {
      stamp: stampRule('Stamp with the time on your clock.', byProjector),
      apply: applyRule('Apply it at the time on your clock.', byProjector),
    },
    violates: ['clock-condition'],
    heldBy: 'all',
  },
  'no-max': {
    statement: english.ideas['no-max'],
    replaces: {
      stamp: stampRule('Count one more.', ownOnly),
      apply: applyRule('Apply it and count one more.', ownOnly),
    },
    violates: ['clock-condition'],
    heldBy: 'one',
  },
  'no-tick': {
    statement: english.ideas['no-tick'],
    replaces: {
      apply: applyRule(
        'Apply it and take the larger clock.',
        withClock((self, told) => Math.max(self.disk.stamp[0], told?.[0] ?? 0)),
      ),
    },
    violates: ['clock-condition'],
    heldBy: 'one',
  },
  'arrival-order': {
    statement: english.ideas['arrival-order'],
    replaces: { apply: applyRule('Apply what arrives, when it arrives.', nextStamp, () => true) },
    violates: ['causal-delivery'],
    heldBy: 'one',
  },
  'total-means-causal': {
    statement: english.ideas['total-means-causal'],
    replaces: {
      answer: answerRule('The lower clock happened before.', self => {
        const pair = pairOf(self)
        return pair === null ||
          pair[0].stamp[0] < pair[1].stamp[0] ||
          (pair[0].stamp[0] === pair[1].stamp[0] && seatOf(pair[0].node) < seatOf(pair[1].node))
          ? 'before'
          : 'after'
      }),
    },
    violates: ['right-answer'],
    heldBy: 'one',
  },
}
