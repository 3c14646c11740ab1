import type { StudentRound } from '#shared/lesson/sheets/worksheet.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import type { StudentSetup } from '../../review/debrief/students.ts'

/**
 * Plays a round under the mission's fault plan, with bots unless `options` seats students. `rounds` has each node's
 * perspective.
 */
export function playedRound(
  missionId: string,
  options: Partial<StudentSetup> = {},
): { recording: Recording; facts: Fact[]; rounds: StudentRound[] } {
  const mission = missions[missionId]!
  const facts: Fact[] = []
  const { recording } = playWithStudents(mission, {
    seed: 1,
    seats: [],
    ...options,
    onFact(fact, sim) {
      facts.push(fact)
      options.onFact?.(fact, sim)
    },
  })
  const { header } = recording
  return { recording, facts, rounds: header.nodes.map(node => ({ header, mission, facts, node })) }
}
