// Every cue has a script: what the students do, and one sentence for the instructor to say. It follows from the cue and
// its place in the plan, so an instructor's own plan has scripts too. The texts are in
// the catalogue `lesson-scripts.json`.

import type { CuePosition, LessonPlan, ResolvedCue } from '../../classroom/lesson/plan.ts'
import type { ResultPart } from '../../classroom/lesson/slides.ts'
import { cueAt, roundsBefore } from './cues.ts'
import { missionIdAt, missionIdOfRound, shortLessonTopicOf } from './rounds.ts'

export type ScriptId =
  | Exclude<ResolvedCue['kind'], 'result' | 'screens'>
  | ResultPart
  | 'screens-question'
  | 'screens-answer'
  | 'code-without-rounds'
  | 'voted-card'
  | 'practice'
  | 'position'
  | 'position-question'
  /** The briefing between two rounds, in which each cluster agrees on a rule. */
  | 'agree'
  | 'round-again'
  | 'unguided'
  | 'compare'
  /** The comparison of a round on one's own with the easier, guided one before it. */
  | 'compare-stages'

/** Returns the id of the script of the cue at `position`, or null if there is none. */
export function scriptIdAt(plan: LessonPlan, position: CuePosition): ScriptId | null {
  const cue = cueAt(plan, position)
  if (cue === undefined) return null
  // A new mission starts afresh: its rules are news, and its results compare with no others.
  const missionId = missionIdAt(plan, position)
  const earlierRounds = roundsBefore(plan, position).filter(round => missionIdOfRound(plan, round) === missionId)
  switch (cue.kind) {
    case 'code':
      return shortLessonTopicOf(plan) === null ? 'code' : 'code-without-rounds'
    case 'card':
      return cue.isVoted === true ? 'voted-card' : 'card'
    case 'rules':
      return earlierRounds.length > 0 ? 'agree' : 'rules'
    case 'round':
      if (cue.isPractice === true) return 'practice'
      if (cue.position !== undefined) return 'position'
      if (cue.stage === 'unguided') return 'unguided'
      return earlierRounds.length > 0 ? 'round-again' : 'round'
    case 'screens':
      return `screens-${cue.part}`
    case 'result': {
      const [last, beforeLast] = earlierRounds.toReversed()
      if (last?.position !== undefined) return cue.part === 'cause' ? 'position-question' : cue.part
      if (cue.part !== 'chart' || beforeLast === undefined) return cue.part
      return last?.stage === 'unguided' && beforeLast.stage !== 'unguided' ? 'compare-stages' : 'compare'
    }
    default:
      return cue.kind
  }
}
