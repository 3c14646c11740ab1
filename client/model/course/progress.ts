import type { RoundResult } from '#shared/sim/model/results.ts'
import type { CourseEntry } from '#shared/missions/meta.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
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

/** Returns the stages that a student alone plays, in order. */
export const soloStagesOf = (mission: Mission): Stage[] => [...selfPacedStagesOf(mission), 'challenge']

/** Returns the most stars in either stage before the challenge. */
export const starsBeforeChallenge = ({ guided = 0, unguided = 0 }: StageStars = {}): RoundResult['stars'] =>
  guided > unguided ? guided : unguided

/** Returns the most stars in one of `soloStagesOf`. A mission's only round also has those of its guided stage. */
export function starsOfStage(mission: Mission, stage: Stage, { bestStars }: CourseProgress): RoundResult['stars'] {
  const stars = bestStars?.get(mission.id)
  const isOnlyRound = stage !== 'challenge' && selfPacedStagesOf(mission).length === 1
  return isOnlyRound ? starsBeforeChallenge(stars) : (stars?.[stage] ?? 0)
}

/** Returns a mission's first unfinished stage, or the challenge if all are finished. */
export const nextStage = (mission: Mission, progress: CourseProgress): Stage =>
  soloStagesOf(mission).find(stage => !finishesStage(starsOfStage(mission, stage, progress))) ?? 'challenge'
