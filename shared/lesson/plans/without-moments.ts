import type { Cue, LessonPlan } from '../../classroom/lesson/plan.ts'

function withoutMoment(cue: Cue): Cue {
  if (cue.kind !== 'question') return cue
  const { moment: _moment, ...question } = cue
  return question
}

/**
 * Turns a lesson's moments into plain questions. A lesson that leaves its class must pass through this, because a
 * moment holds the id of a recording, and whoever knows that id can open the round.
 */
export const withoutMoments = (plan: LessonPlan): LessonPlan => ({
  ...plan,
  steps: plan.steps.map(step => ({ ...step, cues: step.cues.map(withoutMoment) })),
})
