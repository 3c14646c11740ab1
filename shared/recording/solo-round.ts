import { missionSteps } from '../chaos/mission-plan.ts'
import { minutesToSimulatedMs } from '../classroom/round-length.ts'
import { nodeIds } from '../sim/create-world.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Level, PlayedBy, Seed, Settings } from '../sim/model/types.ts'
import { createSettings } from './header.ts'

/** Options for a solo round, in which one student plays with bots. `minutes` is wall-clock time. */
export interface SoloRoundOptions {
  level: Level
  nodes: number
  minutes: number
  seed: Seed
  /** The student's role. If the mission has no such role, roles are assigned from the seed. */
  role?: string | undefined
  /** The start position, which must allow `nodes` nodes. Defaults to the mission's initial state. */
  position?: string | undefined
}

/** Returns the settings of a solo round with the student at `seat`, and the mission's default fault plan for it. */
export function setUpSoloRound(
  mission: Mission,
  { level, nodes, minutes, seed, role, position }: SoloRoundOptions,
  seat: number,
): { settings: Settings; steps: readonly PlanStep[] } {
  const ids = nodeIds(nodes)
  const durationMs = minutesToSimulatedMs(mission, level, minutes)
  const playedBy = ids.map((_, index): PlayedBy => (index === seat ? 'student' : 'bot'))
  const specialSeat = ids.findIndex(
    (_, index) => role !== undefined && mission.setup.assignRoles?.(ids, index)['A'] === role,
  )
  return {
    settings: {
      ...createSettings(mission, seed, nodes, durationMs, level, playedBy),
      ...(specialSeat < 0 ? {} : { turn: specialSeat }),
      ...(position === undefined ? {} : { position }),
    },
    steps: missionSteps(mission, seed, durationMs, position),
  }
}
