import { buildActionPanel } from '#client/model/student/actions.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Self } from '#shared/missions/sharding/types.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { Level, PlayedBy } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

export const sharding = missions['sharding']!
export const NOTHING_PICKED = { message: null, request: null, pinnedMessage: null, lastColumn: null }
export const A = 0
export const B = 1
export const E = 4

/** A cluster of students, twenty seconds into a round in which none has pressed a key. `others`: all but A. */
export function students(nodes = 5, seed = 3, others: PlayedBy = 'student', level: Level = 'L2') {
  const facts: Fact[] = []
  const playedBy = nodeIds(nodes).map((_, seat) => (seat === A ? 'student' : others))
  const sim = startSimulation(
    { mission: sharding, faults, sink: fact => facts.push(fact) },
    seed,
    createSettings(sharding, seed, nodes, 300_000, level, playedBy),
  )
  const wait = (ms: number): void => sim.runUntil(sim.world.nowMs + ms)
  const act = (seat: number, action: RecordedAction): void =>
    sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action })
  wait(20_000)
  return {
    sim,
    facts,
    wait,
    act,
    self: (seat: number) => sim.self(seat) as Self,
    keys(seat: number): string[] {
      const { dock, cards } = buildActionPanel(sharding, sim.self(seat), level, NOTHING_PICKED, null)
      return [...dock, ...cards.flatMap(card => card.buttons)].map(({ shortcut, label }) => `${shortcut} ${label}`)
    },
    give(range: number, to = 'E'): void {
      act(B, { kind: 'pick', range: String(range) })
      act(B, { kind: 'give', to })
    },
    /** The node at a seat answers the last copy that it got. */
    answer(kind: 'take' | 'confirm', seat = E): void {
      const copy = facts.findLast(one => one.kind === 'delivered' && one.body.kind === 'move')
      act(seat, { kind, letter: copy?.kind === 'delivered' ? copy.message : '' })
    },
    fail(type: 'power-cut' | 'crash', node: string): void {
      sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: type, type, params: { nodes: [node] }, durationMs: 2_000 })
    },
  }
}
