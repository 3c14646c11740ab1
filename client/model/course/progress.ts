import type { RoundResult } from '#shared/sim/model/results.ts'
import type { CourseEntry } from '#shared/missions/meta.ts'
import { STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import type { StageStars } from '../../link/storage/course.ts'

/** The ids of the missions played so far. */
export interface CourseProgress {
  played: ReadonlySet<string>
  /** The most stars in a whole practice round, by mission id. */
  bestStars?: ReadonlyMap<string, StageStars>
}

/** Returns the course's first mission that has not been played, or null if all have. */
export const nextMission = (entries: readonly CourseEntry[], { played }: CourseProgress): CourseEntry | null =>
  entries.find(entry => !played.has(entry.id)) ?? null

/** Returns whether a round with these stars is good enough to move on to the next stage. */
export const finishesStage = (stars: RoundResult['stars'] | null = null): boolean => stars !== null && stars >= 2

/** Returns a mission's first unfinished stage, or the challenge if all are finished. */
export const nextStage = (missionId: string, { bestStars }: CourseProgress): Stage =>
  STAGES.find(stage => !finishesStage(bestStars?.get(missionId)?.[stage])) ?? 'challenge'
