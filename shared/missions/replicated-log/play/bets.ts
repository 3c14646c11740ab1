// Compares what a node knew with the true state of the cluster, to settle the bets.

import type { DebriefText } from '#text/missions/replicated-log'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import { entryIdAt, hasEntry, lastEntryId } from '../log.ts'
import { isLeader } from '../protocol.ts'
import type { EntryId, ReplicatedLogTypes, Self } from '../state.ts'

type Cluster = GlobalState<ReplicatedLogTypes>

/** How far ahead the bet on an entry's survival looks. */
const SURVIVAL_BET_MS = 30_000

// Queries on the global state. A crashed node has only a disk.

const liveNodes = ({ nodes }: Cluster): Self[] => nodes.flatMap(({ self, state }) => (state === 'crashed' ? [] : self))

/** Returns how many nodes really have the entry. */
export const actualReplicaCount = (cluster: Cluster, entry: EntryId): number =>
  nodesWhere(cluster, ({ self }) => hasEntry(self.disk.log, entry)).length

/** Returns the leader with the highest term. */
export const latestLeader = (cluster: Cluster): Self | undefined =>
  liveNodes(cluster)
    .filter(isLeader)
    .toSorted((a, b) => b.disk.term - a.disk.term)[0]

/** Returns the entry at the highest commit index of any node. */
export function lastCommittedEntry(cluster: Cluster): EntryId {
  const [node] = liveNodes(cluster).toSorted((a, b) => b.memory.commitIndex - a.memory.commitIndex)
  return node === undefined ? { index: 0, term: 0 } : entryIdAt(node.disk.log, node.memory.commitIndex)
}

const describeLeader = (leader: Self | undefined, t: DebriefText): string =>
  leader === undefined ? t.actual.noLeader : t.actual.leader({ node: leader.id, term: leader.disk.term })

// Bets

/** Returns the index and term of the node's last entry, or null if the node knows that it is committed. */
const lastUncommittedEntry = ({ disk: { log }, memory }: Self): number[] | null =>
  log.length > memory.commitIndex ? [log.length, lastEntryId(log).term] : null

export const createBets = (t: DebriefText): BetDefinitions<ReplicatedLogTypes> => ({
  copies: {
    values: lastUncommittedEntry,
    question: ([index = 0]) => t.bets.onMajority({ index }),
    settle(cluster, self, [index = 0, term = 0]) {
      const replicas = actualReplicaCount(cluster, { index, term })
      return settleYesNoBet(
        replicas >= majority(self),
        t.actual.replicaCount({ replicas, nodes: cluster.nodes.length }),
      )
    },
  },
  fate: {
    values: lastUncommittedEntry,
    question: ([index = 0]) => t.bets.survives({ index, ms: SURVIVAL_BET_MS }),
    offsetMs: () => SURVIVAL_BET_MS,
    settle(_cluster, self, [index = 0, term = 0]) {
      const hasSurvived = hasEntry(self.disk.log, { index, term })
      return settleYesNoBet(hasSurvived, hasSurvived ? t.actual.survived : t.actual.truncated)
    },
  },
  longer: {
    values: ({ disk }) => [disk.log.length],
    question: ([length = 0]) => t.bets.longerLog({ length }),
    settle({ nodes }, _self, [length = 0]) {
      const lengthMax = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return settleYesNoBet(lengthMax > length, t.actual.longestLog({ length: lengthMax }))
    },
  },
  leader: {
    values: ({ memory }) => (memory.leader === null ? [] : null),
    question: () => t.bets.leader,
    settle(cluster) {
      const leader = latestLeader(cluster)
      return settleYesNoBet(leader !== undefined, describeLeader(leader, t))
    },
  },
})
