import { missionSteps } from '../chaos/mission-plan.ts'
import { simulatedMs } from '../classroom/round-length.ts'
import { nodeIds } from '../sim/create.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Level, PlayedBy, Seed, Settings } from '../sim/model/types.ts'
import { settingsFor } from './header.ts'

/** What is chosen of a round that one student plays against bots. `minutes`: by the wall's clock. */
export interface AloneChoice {
  level: Level
  nodes: number
  minutes: number
  seed: Seed
  /** The student's role; where the mission has no such role, the seed deals. */
  role?: string | undefined
  /** The start position, which `nodes` must fit; absent: the beginning. */
  position?: string | undefined
}

/** The settings of that round, with the student at `seat`, and the mission's own plan for it. */
export function roundAlone(
  mission: Scenario,
  { level, nodes, minutes, seed, role, position }: AloneChoice,
  seat: number,
): { settings: Settings; steps: readonly PlanStep[] } {
  const ids = nodeIds(nodes)
  const durationMs = simulatedMs(mission, level, minutes)
  const playedBy = ids.map((_, at): PlayedBy => (at === seat ? 'student' : 'bot'))
  const turn = ids.findIndex((_, at) => role !== undefined && mission.cast?.(ids, at)['A'] === role)
  return {
    settings: {
      ...settingsFor(mission, seed, nodes, durationMs, level, playedBy),
      ...(turn < 0 ? {} : { turn }),
      ...(position === undefined ? {} : { position }),
    },
    steps: missionSteps(mission, seed, durationMs, position),
  }
}
