import { missionSteps } from '../chaos/mission-plan.ts'
import { minutesToSimulatedMs } from '../classroom/round-length.ts'
import { nodeIds } from '../sim/create-world.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Level, PlayedBy, RoundStage, Seed, Settings, Stage } from '../sim/model/types.ts'
import { levelOfStage } from '../sim/model/stages.ts'
import { findStartPosition } from '../sim/model/start-position.ts'
import { createSettings } from './header.ts'

/** Options for a solo round, in which one student plays with bots. `minutes` is wall-clock time. */
export interface SoloRoundOptions {
  stage?: Stage | undefined
  level: Level
  nodes: number
  minutes: number
  seed: Seed
  /** The student's role. If the mission has no such role, roles are assigned from the seed. */
  role?: string | undefined
  /** The start position, which must allow `nodes` nodes. Defaults to the mission's initial state. */
  position?: string | undefined
  /** Whether the clock follows the student. */
  isSelfPaced?: boolean
  /** With `isSelfPaced`: whether the student answers every card, without its rule. */
  isHomework?: boolean
}

/** The length of a solo round without a start position, in wall-clock minutes. */
const SOLO_MINUTES = 3

/** Returns the stages that a student alone plays at their own pace. */
export const selfPacedStagesOf = ({ lesson }: Mission): RoundStage[] =>
  lesson.soloRounds === undefined ? ['unguided'] : ['guided', 'unguided']

/**
 * Returns the options with which a student plays a stage alone, and the student's seat. A start `position` brings its
 * own size, length and seat.
 */
export function soloOptionsOfStage(
  mission: Mission,
  stage: Stage,
  position?: string,
): Omit<SoloRoundOptions, 'seed'> & { seat: number } {
  const { role, seat = 0 } = mission.stages[stage] ?? {}
  const start = findStartPosition(mission, position)
  const nodes = start?.nodes ?? mission.setup.nodes.defaultCount
  return {
    stage,
    level: levelOfStage(stage),
    nodes,
    minutes: start?.minutes ?? SOLO_MINUTES,
    role,
    position,
    seat: start === undefined ? seat : nodeIds(nodes).indexOf(start.seats[0] ?? 'A'),
  }
}

/** Returns the settings of a solo round with the student at `seat`, and the mission's fault plan for it. */
export function setUpSoloRound(
  mission: Mission,
  { stage, level, nodes, minutes, seed, role, position, isSelfPaced, isHomework }: SoloRoundOptions,
  seat: number,
): { settings: Settings; steps: readonly PlanStep[] } {
  const ids = nodeIds(nodes)
  const durationMs = minutesToSimulatedMs(mission, level, minutes)
  const playedBy = ids.map((_, index): PlayedBy => (index === seat ? 'student' : 'bot'))
  const specialSeat = ids.findIndex(
    (_, index) => role !== undefined && mission.setup.assignRoles?.(ids, index)[ids[seat] ?? ''] === role,
  )
  const setup = stage && mission.stages[stage]
  return {
    settings: {
      ...createSettings(mission, seed, nodes, durationMs, level, playedBy),
      ...(stage && { stage }),
      ...setup?.settings,
      ...(isSelfPaced && { isSelfPaced }),
      ...(isHomework && { isHomework }),
      ...(setup && mission.setup.giveHeadStart && { turn: setup.favoursPeer ? (seat + 1) % nodes : seat }),
      ...(specialSeat < 0 ? {} : { turn: specialSeat }),
      ...(position === undefined ? {} : { position }),
    },
    steps: missionSteps(mission, seed, durationMs, { position, stage }),
  }
}
