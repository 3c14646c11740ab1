// Compares a node's suspicions with the global state, for bets and the debrief.

import type { DebriefText } from '#text/missions/heartbeat'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { findNode, nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { silenceMs, suspects } from '../protocol.ts'
import type { HeartbeatTypes } from '../state.ts'

/** How long after it was due a heartbeat or a suspicion counts as late. */
const GRACE_MS = 2_000

/** Returns what keeps a peer's heartbeats from reaching `observer`, or `open` if nothing does. */
export function silenceCause(
  global: GlobalState<HeartbeatTypes>,
  peer: NodeId,
  observer: NodeId,
): 'crashed' | 'paused' | 'cut' | 'held' | 'open' {
  const state = findNode(global, peer)?.state ?? 'crashed'
  return state === 'ok' ? global.link(peer, observer) : state
}

const nodesSuspecting = (global: GlobalState<HeartbeatTypes>, node: NodeId): NodeId[] =>
  nodesWhere(global, ({ self, state }) => state !== 'crashed' && suspects(self, node))

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<HeartbeatTypes> => ({
  silence: {
    isAboutPeer: true,
    values(self) {
      const [peer = ''] = self.peers.toSorted((a, b) => silenceMs(self, b) - silenceMs(self, a))
      const longestMs = silenceMs(self, peer)
      if (longestMs < self.timings.heartbeatIntervalMs + GRACE_MS) return null
      return [NODE_IDS.indexOf(peer), Math.floor(longestMs / 1_000)]
    },
    question: ([seat, seconds = 0]) => bets.silence({ peer: nodeAtSeat(seat), seconds }),
    answers: bets.causes,
    // The bet is settled against the state at the middle of the silence, because the cause may have ended while the
    // next heartbeat is still in flight.
    offsetMs: ([, seconds = 0]) => -500 * seconds,
    settle(global, { id }, [seat]) {
      const cause = silenceCause(global, nodeAtSeat(seat), id)
      return {
        answerIndex: cause === 'crashed' ? 0 : cause === 'cut' ? 2 : 1,
        actual: actual[cause]({ peer: nodeAtSeat(seat) }),
      }
    },
  },
  suspected: {
    question: () => bets.suspected,
    settle(global, { id }) {
      const observers = nodesSuspecting(global, id)
      return settleYesNoBet(observers.length > 0, actual.suspectedBy({ peerCount: observers.length, peers: observers }))
    },
  },
  agreed: {
    question: () => bets.agreed,
    settle(global, { id }) {
      const observerLists = global.nodes.map(({ self }) => nodesSuspecting(global, self.id))
      const disagreeing = nodesWhere(
        global,
        ({ self, state }) => state === 'ok' && observerLists.some(list => list.includes(id) !== list.includes(self.id)),
      )
      return settleYesNoBet(
        disagreeing.length === 0,
        actual.disagreed({ peerCount: disagreeing.length, peers: disagreeing }),
      )
    },
  },
})
