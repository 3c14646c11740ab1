// Compares what a node knew with the true state of the cluster, for bets, and for the debrief's headline.

import type { DebriefText } from '#text/missions/paxos'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import { acceptorState, instanceOf } from '../protocol.ts'
import type { Gate, PaxosTypes } from '../state.ts'

type Cluster = GlobalState<PaxosTypes>

// Queries on the true state

/** Returns the nodes that have accepted a proposal. */
const acceptorsOf = (global: Cluster, flight: number): NodeId[] =>
  nodesWhere(global, ({ self }) => acceptorState(self.disk, flight).accepted !== null)

/**
 * Returns a value that a majority holds with the same ballot, or that some node has learned to be chosen. Null does not
 * prove that no value is chosen, because higher ballots may have overwritten part of its majority.
 */
export function provablyChosen({ nodes }: Cluster, flight: number): Gate | null {
  const proposals = nodes.map(({ self }) => acceptorState(self.disk, flight).accepted)
  for (const { self, state } of nodes) {
    const learned = state === 'crashed' ? null : instanceOf(self, flight).chosen
    if (learned !== null) return learned.value
    const { accepted } = acceptorState(self.disk, flight)
    if (accepted !== null && proposals.filter(other => other?.ballot === accepted.ballot).length >= majority(self))
      return accepted.value
  }
  return null
}

const highestPromise = ({ nodes }: Cluster, flight: number): number =>
  Math.max(...nodes.map(({ self }) => acceptorState(self.disk, flight).promisedBallot))

// Bets

export const createBets = (t: DebriefText): BetDefinitions<PaxosTypes> => ({
  accepted: {
    values: ({ disk: { acceptorStates } }) =>
      acceptorStates.length === 0 ? null : acceptorStates.slice(-1).map(({ flight }) => flight),
    question: ([flight = 0]) => t.bets.accepted({ flight }),
    answers: t.bets.howMany,
    settle(global, self, [flight = 0]) {
      const nodes = acceptorsOf(global, flight)
      return {
        answerIndex: nodes.length === 0 ? 0 : nodes.length < majority(self) ? 1 : 2,
        actual: t.actual.acceptedAny({ nodes, nodeCount: nodes.length }),
      }
    },
  },
  higher: {
    values({ disk }) {
      const latest = disk.acceptorStates.at(-1)
      return latest === undefined ? null : [latest.flight, latest.promisedBallot]
    },
    question: ([flight = 0, promisedBallot = 0]) => t.bets.higher({ flight, promisedBallot }),
    settle(global, _self, [flight = 0, promisedBallot = 0]) {
      const highest = highestPromise(global, flight)
      return settleYesNoBet(highest > promisedBallot, t.actual.highestPromise({ ballot: highest }))
    },
  },
  clients: {
    question: () => t.bets.clients,
    settle(global, { id }) {
      const nodes = nodesWhere(
        global,
        ({ self, state }) => state !== 'crashed' && self.id !== id && self.requests.length > 0,
      )
      return settleYesNoBet(nodes.length > 0, t.actual.clientsAt({ nodes, nodeCount: nodes.length }))
    },
  },
})
