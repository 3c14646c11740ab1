import { texts } from '#text/lesson/sheets/detector'
import type { DetectorText } from '#text/lesson/sheets/detector'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import { selectBeliefWindow } from './belief.ts'
import {
  isReachable,
  disconnectedStates,
  namedStates,
  mentionsDuration,
  findTrustAndSuspicion,
  completeArrows,
} from './state-machine.ts'
import { EMPTY_ARROW, STATE_COUNT_RANGE, answersSchema, prefillSchema } from './schema.ts'
import type { Answers, Prefill } from './schema.ts'

/** Returns 0 if there is no path from trust to suspicion, 1 if there is one, and 2 if there is also a path back. */
function countSuspicionPaths(machine: Answers): number {
  const ends = findTrustAndSuspicion(machine)
  if (ends === null || !isReachable(machine, ends.trust, ends.suspicion)) return 0
  return isReachable(machine, ends.suspicion, ends.trust) ? 2 : 1
}

/** Worksheet: draw the state machine of a failure detector. */
export const detectorWorksheet: Worksheet<Prefill, Answers, DetectorText> = {
  id: 'detector',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    node: 'C',
    peer: 'A',
    fromMs: 0,
    toMs: 150_000,
    heartbeatTimesMs: [3, 9, 14, 21, 57, 62, 69, 75, 81, 87, 129, 135, 140, 147].map(seconds => seconds * 1_000),
    belief: [
      { atMs: 0, state: 'trusted' },
      { atMs: 39_000, state: 'suspected' },
      { atMs: 57_000, state: 'trusted' },
      { atMs: 105_000, state: 'suspected' },
      { atMs: 129_000, state: 'trusted' },
    ],
    truth: [
      { atMs: 0, state: 'runs' },
      { atMs: 89_000, state: 'crashed' },
      { atMs: 126_000, state: 'runs' },
    ],
    link: [
      { atMs: 0, state: 'open' },
      { atMs: 23_000, state: 'cut' },
      { atMs: 53_000, state: 'open' },
    ],
  },
  prefill: selectBeliefWindow,
  blank: () => ({
    states: Array.from({ length: STATE_COUNT_RANGE.max }, () => ''),
    arrows: Array.from({ length: STATE_COUNT_RANGE.min }, () => ({ ...EMPTY_ARROW })),
  }),
  evaluate(_prefill, machine) {
    const arrows = completeArrows(machine)
    const states = namedStates(machine).length
    const reasons = arrows.filter(({ when }) => hasContent(when)).length
    return [
      atLeastCriterion('ways', countSuspicionPaths(machine), 2, 'minimum'),
      atLeastCriterion('states', states, STATE_COUNT_RANGE.min, 'target'),
      atLeastCriterion('loose', states - disconnectedStates(machine).length, Math.max(1, states), 'target'),
      atLeastCriterion('reasons', reasons, Math.max(1, arrows.length), 'target'),
      atLeastCriterion('time', Number(arrows.some(({ when }) => mentionsDuration(when))), 1, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ states, arrows }) => ({
    states: [...states, '', ''],
    arrows: [
      { from: 0, to: 1, when: arrows.suspect },
      { from: 1, to: 0, when: arrows.trust },
      { from: 1, to: 2, when: arrows.replace },
      { from: 2, to: 3, when: arrows.rejoin },
      { from: 3, to: 0, when: arrows.caughtUp },
    ],
  }),
}
