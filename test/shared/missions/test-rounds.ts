// Rounds in which a mission's test plan takes the place of its guided plans, unless they have a stage or a start
// position. A change to a stage's plot leaves them as they are.

import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { playHeadlessRound, recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'
import { testPlanOf } from './test-plans.ts'

type PlanChoice = Pick<HeadlessOptions, 'stage' | 'position'>

/** Returns the mission with `plan` as its only guided plan, which rounds without a stage play too. */
export const withPlan = (mission: Mission, plan: readonly MissionStep[]): Mission => ({
  ...mission,
  stages: { ...mission.stages, guided: { ...mission.stages.guided, plans: [plan] } },
})

export const withTestPlan = (mission: Mission): Mission => withPlan(mission, testPlanOf(mission))

export const hasTestPlan = ({ stage, position }: PlanChoice): boolean => stage === undefined && position === undefined

const missionFor = (mission: Mission, options: HeadlessOptions): Mission =>
  options.chaos === 'default' && hasTestPlan(options) ? withTestPlan(mission) : mission

export const testSteps = (mission: Mission, seed: number, durationMs: number, choice: PlanChoice = {}) =>
  missionSteps(hasTestPlan(choice) ? withTestPlan(mission) : mission, seed, durationMs, choice)

export const playTestRound: typeof playHeadlessRound = (mission, options, sink) =>
  playHeadlessRound(missionFor(mission, options), options, sink)

export const recordTestRound: typeof recordHeadlessRound = (mission, options, sink) =>
  recordHeadlessRound(missionFor(mission, options), options, sink)
