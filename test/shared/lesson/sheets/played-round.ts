import type { OwnRound } from '#shared/lesson/sheets/worksheet.ts'
import type { Recording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { sit } from '../../reveal/students.ts'
import type { Sitting } from '../../reveal/students.ts'

/** A round under its mission's plan, of bots unless `sitting` seats students, and that round as each node's own. */
export function playedRound(
  mission: string,
  sitting: Partial<Sitting> = {},
): { recording: Recording; facts: Fact[]; rounds: OwnRound[] } {
  const scenario = scenarios[mission]!
  const facts: Fact[] = []
  const { recording } = sit(scenario, {
    seed: 1,
    seats: [],
    ...sitting,
    onFact(fact, sim) {
      facts.push(fact)
      sitting.onFact?.(fact, sim)
    },
  })
  const { header } = recording
  return { recording, facts, rounds: header.nodes.map(node => ({ header, scenario, facts, node })) }
}
