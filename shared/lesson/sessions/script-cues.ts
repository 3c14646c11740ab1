import type { Cue, SessionStep } from '../../classroom/session/plan.ts'
import type { CardId } from '../cards/ids.ts'
import type { ScriptId } from './ready.ts'

/** At which cues of a step its words hold. */

type Line = 'students' | 'say'

/** The ready lines that are about one card, or one kind of cue. */
const ABOUT: { readonly [Id in ScriptId]?: { readonly [L in Line]?: CardId | Cue['kind'] } } = {
  join: { students: 'code', say: 'code' },
  'time-concepts': { students: 'lamport', say: 'failures' },
  pairs: { students: 'blank', say: 'blank' },
  sentences: { students: 'sheet', say: 'sentences' },
  terms: { students: 'terms', say: 'home' },
  rules: { say: 'rules' },
  'election-rules': { say: 'rules' },
  moment: { students: 'result' },
  compare: { students: 'result' },
  loop: { students: 'loop', say: 'loop' },
  home: { say: 'home' },
}

/**
 * Whether a line of a step holds at its cue `index`. A ready line that is about a cue holds there alone. Of all others,
 * what students do holds throughout, and what to say at `first`, the cue with which the step begins.
 */
export function holdsAt(step: SessionStep, line: Line, index: number, first: number): boolean {
  const about =
    step[line] === undefined ? Object.entries(ABOUT).find(([id]) => id === step.script)?.[1][line] : undefined
  const cue = step.cues[index]
  if (about === undefined) return line === 'students' || index === first
  return (cue?.kind === 'card' ? cue.card : cue?.kind) === about
}
