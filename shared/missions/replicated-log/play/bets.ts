// Compares what a node knew with the true state of the cluster: surprises and bets. Also the log
// in which a bot explains its decisions.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import type { Bet, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodesWhere, settleYesNoBet } from '../../kit/debrief.ts'
import { majority, messageOf, requestOf } from '../../kit/protocol.ts'
import type { ReplicatedLogText } from '../en.ts'
import {
  appliedResult,
  entryIdAt,
  hasEntry,
  isActionAllowed,
  isLeader,
  lastEntryId,
  lastNewIndex,
  lengthAfterTruncation,
  replicaCount,
} from '../protocol.ts'
import type { Action, EntryId, ReplicatedLogTypes, Self } from '../state.ts'

type DebriefText = ReplicatedLogText['debrief']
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
  leader === undefined ? t.actual.noLeader : t.actual.leader(leader.id, leader.disk.term)

// Surprises

// Bets

/** Returns the index and term of the node's last entry, or null if the node knows that it is committed. */
const lastUncommittedEntry = ({ disk: { log }, memory }: Self): number[] | null =>
  log.length > memory.commitIndex ? [log.length, lastEntryId(log).term] : null

const createBets = (t: DebriefText): { readonly [id: string]: Bet<ReplicatedLogTypes> } => ({
  copies: {
    values: lastUncommittedEntry,
    question: ([index = 0]) => t.bets.onMajority(index),
    answers: t.bets.noYes,
    settle(cluster, self, [index = 0, term = 0]) {
      const replicas = actualReplicaCount(cluster, { index, term })
      return settleYesNoBet(replicas >= majority(self), t.actual.replicaCount(replicas, cluster.nodes.length))
    },
  },
  fate: {
    values: lastUncommittedEntry,
    question: ([index = 0]) => t.bets.survives(index, SURVIVAL_BET_MS / 1_000),
    answers: t.bets.noYes,
    offsetMs: () => SURVIVAL_BET_MS,
    settle(_cluster, self, [index = 0, term = 0]) {
      const hasSurvived = hasEntry(self.disk.log, { index, term })
      return settleYesNoBet(hasSurvived, hasSurvived ? t.actual.survived : t.actual.truncated)
    },
  },
  longer: {
    values: ({ disk }) => [disk.log.length],
    question: ([length = 0]) => t.bets.longerLog(length),
    answers: t.bets.noYes,
    settle({ nodes }, _self, [length = 0]) {
      const lengthMax = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return settleYesNoBet(lengthMax > length, t.actual.longestLog(lengthMax))
    },
  },
  leader: {
    values: ({ memory }) => (memory.leader === null ? [] : null),
    question: () => t.bets.leader,
    answers: t.bets.noYes,
    settle(cluster) {
      const leader = latestLeader(cluster)
      return settleYesNoBet(leader !== undefined, describeLeader(leader, t))
    },
  },
})

// Bot log

/** Returns a bot's explanation of its action, or null for a routine one. */
function explainAction(self: Self, action: Action, t: DebriefText['botLog']): string | null {
  const { log, term } = self.disk
  switch (action.kind) {
    case 'grant-vote':
    case 'deny-vote': {
      const { from, body } = messageOf(self, action.message)
      return body.term < term
        ? null
        : `${t.compareLogs(from, body.lastLog, lastEntryId(log))} ${action.kind === 'grant-vote' ? t.grant : t.deny}`
    }
    case 'accept':
    case 'truncate-and-accept':
    case 'reject': {
      const { body } = messageOf(self, action.message)
      const deletedCount = action.kind === 'truncate-and-accept' ? log.length - lengthAfterTruncation(log, body) : 0
      if (body.commands.length === 0 && deletedCount === 0) return null
      const situation = t.appendEntries(body.prevLog, lastNewIndex(body), lastEntryId(log))
      if (action.kind === 'reject') return `${situation} ${t.reject}`
      if (deletedCount > 0) return `${situation} ${t.truncate(deletedCount)}`
      return `${situation} ${action.durable ? t.accept : t.acceptWithoutSync}`
    }
    case 'commit':
      return t.commit(entryIdAt(log, action.index), replicaCount(self, action.index), term)
    case 'reply': {
      const request = requestOf(self, action.request)
      return t.reply(request.operation, appliedResult(self, request)?.index ?? null)
    }
    default:
      return null
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<ReplicatedLogTypes> => ({
  bets: createBets(t),
  botLog(self, action) {
    if (action === null) return null
    const text = explainAction(self, action, t.botLog)
    return text === null ? null : { text, isClue: !isActionAllowed(self, action) }
  },
})
