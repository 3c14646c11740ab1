// Compares a node's suspicions with the global state, for bets and the debrief. Also writes the bot log.

import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/debrief.ts'
import { messageOf, requestOf } from '../../kit/protocol.ts'
import type { DebriefText } from '../en.ts'
import { hasResult } from '../jobs.ts'
import { refutesSuspicion, silenceMs, suspects } from '../protocol.ts'
import type { Action, HeartbeatTypes, Self } from '../state.ts'

/** How long after it was due a heartbeat or a suspicion counts as late. */
const GRACE_MS = 2_000
/** How long the bot log mentions a heartbeat that the bot has ignored. */
const IGNORED_HEARTBEAT_MS = 3_000

const formatSilence = (self: Self, peer: NodeId): string => formatSecondsWithUnit(silenceMs(self, peer), 'whole')

/** Returns what keeps a peer's heartbeats from reaching `observer`, or `open` if nothing does. */
export function silenceCause(
  global: GlobalState<HeartbeatTypes>,
  peer: NodeId,
  observer: NodeId,
): 'crashed' | 'paused' | 'cut' | 'held' | 'open' {
  const state = global.nodes.find(({ self }) => self.id === peer)?.state ?? 'crashed'
  return state === 'ok' ? global.link(peer, observer) : state
}

const nodesSuspecting = (global: GlobalState<HeartbeatTypes>, node: NodeId): NodeId[] =>
  nodesWhere(global, ({ self, state }) => state !== 'crashed' && suspects(self, node))

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<HeartbeatTypes> } => ({
  silence: {
    isAboutPeer: true,
    values(self) {
      const [peer = ''] = self.peers.toSorted((a, b) => silenceMs(self, b) - silenceMs(self, a))
      const longestMs = silenceMs(self, peer)
      if (longestMs < self.timings.heartbeatIntervalMs + GRACE_MS) return null
      return [NODE_IDS.indexOf(peer), Math.floor(longestMs / 1_000)]
    },
    question: ([seat, seconds = 0]) => bets.silence(nodeAtSeat(seat), seconds),
    answers: bets.causes,
    // The bet is settled against the state at the middle of the silence, because the cause may have ended while the
    // next heartbeat is still in flight.
    offsetMs: ([, seconds = 0]) => -500 * seconds,
    settle(global, { id }, [seat]) {
      const cause = silenceCause(global, nodeAtSeat(seat), id)
      return { answerIndex: cause === 'crashed' ? 0 : cause === 'cut' ? 2 : 1, actual: actual[cause](nodeAtSeat(seat)) }
    },
  },
  suspected: {
    values: () => [],
    question: () => bets.suspected,
    answers: bets.noYes,
    settle(global, { id }) {
      const observers = nodesSuspecting(global, id)
      return settleYesNoBet(observers.length > 0, actual.suspectedBy(observers))
    },
  },
  agreed: {
    values: () => [],
    question: () => bets.agreed,
    answers: bets.noYes,
    settle(global, { id }) {
      const observerLists = global.nodes.map(({ self }) => nodesSuspecting(global, self.id))
      const disagreeing = nodesWhere(
        global,
        ({ self, state }) => state === 'ok' && observerLists.some(list => list.includes(id) !== list.includes(self.id)),
      )
      return settleYesNoBet(disagreeing.length === 0, actual.disagreed(disagreeing))
    },
  },
})

function botLog(self: Self, action: Action | null, t: DebriefText['botLog']): BotLogLine | null {
  const { normalGapMs, adaptiveTimeoutMaxMs, heartbeatIntervalMs } = self.timings
  if (action?.kind === 'suspect')
    return {
      text: t.suspect(action.peer, formatSilence(self, action.peer)),
      isClue: silenceMs(self, action.peer) < normalGapMs,
    }
  if (action?.kind === 'trust') return { text: t.trust(messageOf(self, action.message).from), isClue: false }
  if (action?.kind === 'reply') {
    const request = requestOf(self, action.request)
    return hasResult(self, request) ? null : { text: t.replyEarly(request.operation.job), isClue: true }
  }
  if (action !== null) return null
  const ignored = self.inbox.findLast(
    message => refutesSuspicion(self, message) && self.clockMs - message.atMs < IGNORED_HEARTBEAT_MS,
  )
  if (ignored !== undefined) return { text: t.stillSuspect(ignored.from), isClue: true }
  const trustedAndSilentFor = (ms: number): NodeId | undefined =>
    self.peers.find(peer => !suspects(self, peer) && silenceMs(self, peer) > ms)
  const overdue = trustedAndSilentFor(adaptiveTimeoutMaxMs + GRACE_MS)
  const peer = overdue ?? trustedAndSilentFor(heartbeatIntervalMs + GRACE_MS)
  if (peer === undefined) return null
  return { text: t.stillTrust(peer, formatSilence(self, peer)), isClue: overdue !== undefined }
}

export const createDebrief = (t: DebriefText): MissionDebrief<HeartbeatTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLog(self, action, t.botLog),
})
