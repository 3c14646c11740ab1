// Compares what a node knew with the true state of the cluster: surprises, bets and the bot log.

import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { ClockMs, NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/debrief.ts'
import type { DebriefText } from '../en.ts'
import {
  dueHedges,
  requestAgeMs,
  findRequest,
  hasAllParts,
  isQueueFull,
  isStalled,
  outstandingGets,
  receivedCount,
  shouldDegrade,
} from '../protocol.ts'
import { PAGE_PARTS } from '../state.ts'
import type { Action, LatencyBudgetTypes, PageRequest, Self } from '../state.ts'

type Cluster = GlobalState<LatencyBudgetTypes>

/** A correct bot acts within this time of an action becoming due, even on a slow node. */
const BOT_REACTION_MS = 6_000
/** The queue length that a bet asks about. */
const LONG_QUEUE_LENGTH = 3

const formatDuration = (ms: number): string => formatSecondsWithUnit(ms, 'whole')

const runningNodes = ({ nodes }: Cluster): Self[] => nodes.flatMap(({ self, state }) => (state === 'ok' ? self : []))
const findRunningNode = (cluster: Cluster, id: NodeId): Self | undefined =>
  runningNodes(cluster).find(node => node.id === id)

// Surprises

// Bets

const createBets = (t: DebriefText): { readonly [id: string]: Bet<LatencyBudgetTypes> } => ({
  closed: {
    isAboutPeer: true,
    // Picks a peer that the oldest request is waiting for, or else the peer that has been silent longest.
    values(self) {
      const heardAtMs = (peer: NodeId): ClockMs => self.memory.lastHeard[peer] ?? 0
      const peer = outstandingGets(self)[0]?.peer ?? self.peers.toSorted((a, b) => heardAtMs(a) - heardAtMs(b))[0]
      return peer === undefined ? null : [NODE_IDS.indexOf(peer)]
    },
    question: ([seat]) => t.bets.isStalled(nodeAtSeat(seat)),
    answers: t.bets.noYes,
    settle(cluster, _self, [seat]) {
      const id = nodeAtSeat(seat)
      const peer = findRunningNode(cluster, id)
      if (peer === undefined) return settleYesNoBet(true, t.actual.down(id))
      return settleYesNoBet(
        isStalled(peer),
        isStalled(peer) ? t.actual.stalled(id) : t.actual.running(id, peer.memory.queue.length),
      )
    },
  },
  line: {
    values: () => [],
    question: () => t.bets.hasLongQueue(LONG_QUEUE_LENGTH),
    answers: t.bets.noYes,
    settle(cluster, { id }) {
      const longest = Math.max(0, ...runningNodes(cluster).map(node => (node.id === id ? 0 : node.memory.queue.length)))
      return settleYesNoBet(longest >= LONG_QUEUE_LENGTH, t.actual.longestQueue(longest))
    },
  },
})

// The bot log

function botLogLine(self: Self, action: Action | null, t: DebriefText['botLog']): BotLogLine | null {
  const elapsed = (request: PageRequest): string => formatDuration(requestAgeMs(self, request))
  if (action === null) {
    const earlier = { ...self, clockMs: self.clockMs - BOT_REACTION_MS }
    const neglected = self.requests.find(
      request => shouldDegrade(earlier, request) || dueHedges(earlier, request).length > 0,
    )
    return neglected === undefined ? null : { text: t.wait(elapsed(neglected)), isClue: true }
  }
  const queueLength = self.memory.queue.length
  if (action.kind === 'enqueue') return isQueueFull(self) ? { text: t.enqueue(queueLength), isClue: true } : null
  if (action.kind === 'shed-load') return { text: t.reject(queueLength), isClue: false }
  const request = 'request' in action ? findRequest(self, action.request) : undefined
  if (request === undefined) return null
  switch (action.kind) {
    case 'fan-out':
      return { text: t.fanOut(PAGE_PARTS.length), isClue: false }
    case 'fan-out-to-both':
      return { text: t.fanOut(2 * PAGE_PARTS.length), isClue: true }
    case 'hedge':
      return { text: t.hedge(elapsed(request)), isClue: false }
    case 'reply-complete':
      return { text: t.replyComplete(receivedCount(self, request)), isClue: !hasAllParts(self, request) }
    case 'reply-partial':
      return { text: t.replyPartial(elapsed(request)), isClue: false }
    default:
      return null
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<LatencyBudgetTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLogLine(self, action, t.botLog),
})
