import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import { beliefAndTruth } from './belief.ts'
import type { DetectorText } from './en.ts'
import { leadsTo, looseStates, namedIn, namesATime, trustAndSuspicion, wholeArrows } from './machine.ts'
import { EMPTY_ARROW, STATES, answersShape, givenShape } from './shape.ts'
import type { Answers, Given } from './shape.ts'

/** Returns 0 if there is no path from trust to suspicion, 1 if there is one, and 2 if there is also a path back. */
function waysOf(machine: Answers): number {
  const ends = trustAndSuspicion(machine)
  if (ends === null || !leadsTo(machine, ends.trust, ends.suspicion)) return 0
  return leadsTo(machine, ends.suspicion, ends.trust) ? 2 : 1
}

/** Worksheet: draw the state machine of a failure detector. */
export const detector: Worksheet<Given, Answers, DetectorText> = {
  id: 'detector',
  givenShape,
  answersShape,
  exampleGiven: {
    node: 'C',
    peer: 'A',
    fromMs: 0,
    toMs: 150_000,
    beatsAtMs: [3, 9, 14, 21, 57, 62, 69, 75, 81, 87, 129, 135, 140, 147].map(seconds => seconds * 1_000),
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
  given: beliefAndTruth,
  blank: () => ({
    states: Array.from({ length: STATES.max }, () => ''),
    arrows: Array.from({ length: STATES.min }, () => ({ ...EMPTY_ARROW })),
  }),
  count(_given, machine) {
    const arrows = wholeArrows(machine)
    const states = namedIn(machine).length
    const reasons = arrows.filter(({ when }) => isWritten(when)).length
    return [
      atLeast('ways', waysOf(machine), 2, 'minimum'),
      atLeast('states', states, STATES.min, 'target'),
      atLeast('loose', states - looseStates(machine).length, Math.max(1, states), 'target'),
      atLeast('reasons', reasons, Math.max(1, arrows.length), 'target'),
      atLeast('time', Number(arrows.some(({ when }) => namesATime(when))), 1, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
