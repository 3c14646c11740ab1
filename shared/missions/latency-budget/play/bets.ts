// The bets, which compare what a node knew with the true state of the cluster.

import type { DebriefText } from '#text/missions/latency-budget'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { ClockMs, NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { isStalled, outstandingGets } from '../protocol.ts'
import type { LatencyBudgetTypes, Self } from '../state.ts'

type Cluster = GlobalState<LatencyBudgetTypes>

/** The queue length that a bet asks about. */
const LONG_QUEUE_LENGTH = 3

const runningNodes = ({ nodes }: Cluster): Self[] => nodes.flatMap(({ self, state }) => (state === 'ok' ? self : []))
const findRunningNode = (cluster: Cluster, id: NodeId): Self | undefined =>
  runningNodes(cluster).find(node => node.id === id)

export const createBets = (t: DebriefText): BetDefinitions<LatencyBudgetTypes> => ({
  closed: {
    isAboutPeer: true,
    // Picks a peer that the oldest request is waiting for, or else the peer that has been silent longest.
    values(self) {
      const heardAtMs = (peer: NodeId): ClockMs => self.memory.lastHeard[peer] ?? 0
      const peer = outstandingGets(self)[0]?.peer ?? self.peers.toSorted((a, b) => heardAtMs(a) - heardAtMs(b))[0]
      return peer === undefined ? null : [NODE_IDS.indexOf(peer)]
    },
    question: ([seat]) => t.bets.isStalled({ peer: nodeAtSeat(seat) }),
    settle(cluster, _self, [seat]) {
      const id = nodeAtSeat(seat)
      const peer = findRunningNode(cluster, id)
      if (peer === undefined) return settleYesNoBet(true, t.actual.down({ peer: id }))
      return settleYesNoBet(
        isStalled(peer),
        isStalled(peer)
          ? t.actual.stalled({ peer: id })
          : t.actual.running({ peer: id, count: peer.memory.queue.length }),
      )
    },
  },
  line: {
    question: () => t.bets.hasLongQueue({ count: LONG_QUEUE_LENGTH }),
    settle(cluster, { id }) {
      const longest = Math.max(0, ...runningNodes(cluster).map(node => (node.id === id ? 0 : node.memory.queue.length)))
      return settleYesNoBet(longest >= LONG_QUEUE_LENGTH, t.actual.longestQueue({ count: longest }))
    },
  },
})
