import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { mapCues } from '#shared/lesson/plans/cues.ts'
import { withFaults } from '#shared/lesson/plans/rounds.ts'

export const withFaultsInAllRounds = (plan: LessonPlan, faults: FaultChoice): LessonPlan =>
  mapCues(plan, cue => (cue.kind === 'round' ? withFaults(cue, faults) : cue))
