import type { DiaryLine } from '../sim/model/shown/screen.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'

/**
 * The search for a peer with a wrong idea. Most wrong ideas never show in a message: nobody is told whom a node
 * suspects. So in this exercise, and only here, the player reads lines from the diaries of all peers.
 */

export interface DiaryEntry extends DiaryLine {
  atMs: SimMs
  node: NodeId
}

/** Simulated ms from any line to an ordinary one, and from a clue to the next clue. */
const LINE_APART_MS = 6_000
const CLUE_APART_MS = 25_000

/** Watches all nodes but the player's. `take` is given each fact as it happens; `entries` grows. */
export function watchDiaries(
  scenario: Scenario,
  seat: number,
): { take(fact: Fact, sim: Simulation): void; entries: readonly DiaryEntry[] } {
  const entries: DiaryEntry[] = []
  return {
    entries,
    take(fact, sim) {
      // When a timer goes off, all rules have had their turn at what came before.
      if ((fact.kind !== 'acted' && fact.kind !== 'timer') || fact.node === sim.ids[seat]) return
      const at = sim.ids.indexOf(fact.node)
      // A node that has just woken up has not caught up yet.
      if (fact.atMs === sim.world.nodes[at]?.runsSinceMs) return
      const line = scenario.diary?.(sim.self(at), fact.kind === 'acted' ? fact.action : null) ?? null
      if (line === null) return
      // The number of its lines must not give a peer away.
      if (!line.isClue && entries.slice(-(sim.ids.length >> 1)).some(({ node }) => node === fact.node)) return
      const before = entries.findLast(({ isClue }) => isClue || !line.isClue)
      if (before === undefined || fact.atMs - before.atMs >= (line.isClue ? CLUE_APART_MS : LINE_APART_MS))
        entries.push({ ...line, atMs: fact.atMs, node: fact.node })
    },
  }
}
