import type { OwnRound } from '#shared/lesson/sheets/worksheet.ts'
import type { Recording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { sit } from '../../reveal/students.ts'
import type { Sitting } from '../../reveal/students.ts'

/**
 * Plays a round under the mission's fault plan, with bots unless `options` seats students. `rounds` has each node's
 * perspective.
 */
export function playedRound(
  missionId: string,
  sitting: Partial<Sitting> = {},
): { recording: Recording; facts: Fact[]; rounds: OwnRound[] } {
  const mission = scenarios[missionId]!
  const facts: Fact[] = []
  const { recording } = sit(mission, {
    seed: 1,
    seats: [],
    ...sitting,
    onFact(fact, sim) {
      facts.push(fact)
      sitting.onFact?.(fact, sim)
    },
  })
  const { header } = recording
  return { recording, facts, rounds: header.nodes.map(node => ({ header, mission, facts, node })) }
}
