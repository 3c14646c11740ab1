// The five steps of the tour, and what the page shows at each moment of the class.

import type { Moment } from '#shared/wire/demo.ts'
import type { View } from './view-frame.tsx'

/** The moment at which each step begins. */
export const STEP_STARTS = ['request', 'healthy', 'violation', 'vote', 'comparison'] as const satisfies Moment[]

interface Scene {
  /** An index into `STEP_STARTS`. */
  step: number
  largeView: View
  /** Where the yellow button leads. Null at the end of the tour. */
  next: Moment | null
  /** Selects the part of the instructor view that the text talks about. */
  highlight?: string
}

export const SCENES: { readonly [M in Moment]: Scene } = {
  lobby: { step: 0, largeView: 'student', next: 'request' },
  request: { step: 0, largeView: 'student', next: 'healthy' },
  healthy: { step: 1, largeView: 'instructor', next: 'split', highlight: '.quick-fault' },
  split: { step: 1, largeView: 'instructor', next: 'violation' },
  violation: { step: 2, largeView: 'instructor', next: 'vote', highlight: '.live-incident' },
  vote: { step: 3, largeView: 'projector', next: 'answer' },
  answer: { step: 3, largeView: 'projector', next: 'story' },
  story: { step: 3, largeView: 'projector', next: 'whatIf' },
  whatIf: { step: 3, largeView: 'projector', next: 'comparison' },
  comparison: { step: 4, largeView: 'projector', next: null },
}
