// Helpers for a mission's `play/story.ts`.

import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Safeguard } from '../../sim/model/view/story.ts'

/** The state of a node that has no part in an incident. */
export const BLANK_LANE: LaneState = { label: '', tone: 'idle' }

/** Formats a safeguard's catalogue entry with the arguments of its sentence. */
export const safeguard = <Values>(
  entry: Pick<Safeguard, 'label' | 'result'> & { sentence(values: Values): string },
  values: NoInfer<Values> & { readonly [name: string]: unknown },
  priority = 0,
): Safeguard => ({ ...entry, sentence: entry.sentence(values), priority })
