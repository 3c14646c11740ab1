// Decides at which of a step's cues (its slides, rounds and other items) the step's script is shown. The script says
// what students do and what the instructor says.

import type { Cue, SessionStep } from '../../classroom/session/plan.ts'
import type { CardId } from '../cards/ids.ts'
import type { ScriptId } from './presets.ts'

type ScriptField = 'students' | 'say'

/** The built-in texts that apply to only one card or one kind of cue. */
const TARGET_CUES: { readonly [Id in ScriptId]?: { readonly [L in ScriptField]?: CardId | Cue['kind'] } } = {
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
 * Returns true if a step's text applies at cue `index`. Built-in text with a target applies only there. Otherwise the
 * student activity applies throughout, and the instructor's notes at `first`, the step's first cue.
 */
export function appliesAtCue(step: SessionStep, field: ScriptField, index: number, first: number): boolean {
  const target =
    step[field] === undefined ? Object.entries(TARGET_CUES).find(([id]) => id === step.script)?.[1][field] : undefined
  const cue = step.cues[index]
  if (target === undefined) return field === 'students' || index === first
  return (cue?.kind === 'card' ? cue.card : cue?.kind) === target
}
