// Measures how a class of five works together: how much a student's node needs the other students, and what the round
// is like for each. `test/bench/dependence.bench.ts` and `test/bench/cooperative.bench.ts` give the definitions.

import { isServed } from '#shared/analysis/served.ts'
import { nodeIds, seatCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { clamp, sumBy } from '#shared/util/arithmetic.ts'
import { answerCorrectly, judgeOption, LOOK_INTERVAL_MS, runDecisionCards, settingsOf } from './card-students.ts'
import type { DecisionCardRoundOptions } from './card-students.ts'

/** What happened at one student's node in a round. */
interface SeatRecord {
  node: NodeId
  servedCount: number
  /** The requests that got a reply or timed out. */
  endedCount: number
  answerCount: number
  /** The keys of the cards that offered a central mistake when the student answered. */
  centralKeys: Set<string>
  /** The longest time without a card to answer, while the node ran. */
  longestWaitMs: number
  /** The number of unanswered cards at each look. */
  queueLengths: number[]
}

/** Returns the nodes that students play in a round. */
export const studentNodesOf = (mission: Mission, round: DecisionCardRoundOptions): NodeId[] =>
  nodeIds(seatCountOf(mission, settingsOf(mission, round).nodes))

/** Plays a round in which the students at `frozenNodes` press nothing, no bot stands in, and the others are right. */
export function playWithFrozen(
  mission: Mission,
  round: DecisionCardRoundOptions,
  frozenNodes: readonly NodeId[],
): SeatRecord[] {
  const seats = studentNodesOf(mission, round).map((node): SeatRecord => ({
    node,
    servedCount: 0,
    endedCount: 0,
    answerCount: 0,
    centralKeys: new Set(),
    longestWaitMs: 0,
    queueLengths: [],
  }))
  const waitsMs = seats.map(() => 0)
  const contactedNodes = new Map<string, NodeId>()
  const seatAt = (id: NodeId | undefined) => seats.find(({ node }) => node === id)
  runDecisionCards(mission, {
    ...round,
    onFact(fact) {
      if (fact.kind === 'asked') contactedNodes.set(fact.request, fact.to)
      if (fact.kind === 'requested') contactedNodes.set(fact.request, fact.node)
      if (fact.kind !== 'replied' && fact.kind !== 'expired') return
      // A request that times out at a crashed node has no node.
      const seat = seatAt(fact.node ?? contactedNodes.get(fact.request))
      if (seat === undefined) return
      seat.endedCount++
      if (fact.kind === 'replied' && isServed(mission, fact)) seat.servedCount++
    },
    onLook({ seat, self, queue }) {
      if (self === null) return
      const record = seats[seat]!
      waitsMs[seat] = queue.length > 0 ? 0 : waitsMs[seat]! + LOOK_INTERVAL_MS
      record.longestWaitMs = Math.max(record.longestWaitMs, waitsMs[seat])
      record.queueLengths.push(queue.length)
    },
    strategy(turn) {
      if (frozenNodes.includes(turn.self.id)) return null
      const seat = seatAt(turn.self.id)!
      const mistakes = turn.situation.options.flatMap(option =>
        judgeOption(turn, option).flatMap(({ mistake }) => mistake ?? []),
      )
      if (mistakes.some(({ code }) => mission.scoring.centralMistakes.includes(code)))
        seat.centralKeys.add(turn.situation.key)
      seat.answerCount++
      return answerCorrectly(turn)
    },
  })
  return seats
}

/** Returns the dependence and the share that is kept over these rounds, in percent, with each seat in turn. */
export function measureDependence(mission: Mission, rounds: readonly DecisionCardRoundOptions[]) {
  const totals = { all: 0, nobody: 0, alone: 0, oneFrozen: 0 }
  for (const round of rounds) {
    const nodes = studentNodesOf(mission, round)
    const countServed = (counted: readonly NodeId[], frozen: readonly NodeId[]): number =>
      sumBy(playWithFrozen(mission, round, frozen), ({ node, servedCount }) =>
        counted.includes(node) ? servedCount : 0,
      )
    totals.all += countServed(nodes, [])
    totals.nobody += countServed(nodes, nodes)
    for (const node of nodes) {
      const others = nodes.filter(other => other !== node)
      totals.alone += countServed([node], others)
      // Each node is counted once for each of its classmates.
      totals.oneFrozen += countServed(others, [node]) / others.length
    }
  }
  const { all, nobody, alone, oneFrozen } = totals
  const toPercent = (count: number): number => (all > nobody ? clamp((100 * count) / (all - nobody), 0, 100) : 0)
  return { ...totals, dependencePercent: toPercent(all - alone), keptPercent: toPercent(oneFrozen - nobody) }
}
