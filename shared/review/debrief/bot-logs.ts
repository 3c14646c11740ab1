// Supports the exercise of finding the peer with a misconception. Most misconceptions never show in a message; for
// example, a node does not announce whom it suspects. In this exercise only, the player can therefore read lines from
// all peers' bot logs.

import { stateBefore } from '../../analysis/decisions/events.ts'
import { judgeUnprompted } from '../../analysis/decisions/judge-move.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { isCardNote } from '../../sim/model/wait.ts'

export interface BotLogEntry extends BotLogLine {
  atMs: SimMs
  node: NodeId
}

/**
 * Minimum gaps in simulated time: before an ordinary log line, and between two lines that are clues to the
 * misconception.
 */
const LINE_GAP_MS = 6_000
const CLUE_GAP_MS = 25_000

/**
 * Collects log lines from all nodes except the player's. Call `onFact` with each fact as it happens; it appends to
 * `entries`.
 */
export function watchBotLogs(
  mission: Mission,
  seat: number,
): { onFact(fact: Fact, sim: Simulation): void; entries: readonly BotLogEntry[] } {
  const entries: BotLogEntry[] = []
  return {
    entries,
    onFact(fact, sim) {
      // By the time a timer fires, all rules have handled the earlier events.
      if ((fact.kind !== 'acted' && fact.kind !== 'timer') || fact.node === sim.ids[seat]) return
      if (fact.kind === 'acted' && isCardNote(fact.action)) return
      const index = sim.ids.indexOf(fact.node)
      // A node that has just started running again has not caught up yet.
      if (fact.atMs === sim.world.nodes[index]?.runningSinceMs) return
      const self = sim.self(index)
      const action = fact.kind === 'acted' ? fact.action : null
      const mistake = action && judgeUnprompted(mission, stateBefore(self, action), action).mistake
      const line = mission.debrief.botLog?.(self, action, mistake) ?? null
      if (line === null) return
      // Take turns, so that the number of its lines does not give a peer away.
      if (!line.isClue && entries.slice(-(sim.ids.length >> 1)).some(({ node }) => node === fact.node)) return
      const previous = entries.findLast(({ isClue }) => isClue || !line.isClue)
      if (previous === undefined || fact.atMs - previous.atMs >= (line.isClue ? CLUE_GAP_MS : LINE_GAP_MS))
        entries.push({ ...line, atMs: fact.atMs, node: fact.node })
    },
  }
}
