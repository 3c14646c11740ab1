// Compares what a node believed with the global state, for the students' predictions (bets) and for the
// surprises shown after a round. Also writes the bot log, in which a bot explains its decisions.

import type { DebriefText } from '#text/missions/lease'
import { fail } from '../../../sim/model/assert.ts'
import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalNodeState, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/debrief.ts'
import { messageOf } from '../../kit/protocol.ts'
import { activeGrant, grantExpiresAtMs, isInDriftMargin, leaseRemainingMs } from '../queries.ts'
import type { Action, LeaseStart, LeaseTypes, Self } from '../state.ts'

type Global = GlobalState<LeaseTypes>

const serverOf = ({ nodes }: Global, role: 'lock' | 'file'): Self =>
  nodes.find(({ self }) => self.role === role)?.self ?? fail(`no node has the role ${role}`)

/** Returns the worker whose lease is valid on the lock service's clock. */
const actualHolder = (global: Global): NodeId | null => activeGrant(serverOf(global, 'lock'))?.node ?? null

/** Returns the workers that have a lease in memory, whether or not it has expired. */
const selfDeclaredHolders = ({ nodes }: Global): GlobalNodeState<LeaseTypes>[] =>
  nodes.filter(({ self, state }) => state !== 'crashed' && self.memory.lease !== null)

const accessOf = (self: Self, { message }: Extract<Action, { kind: 'accept-write' | 'reject' }>) =>
  messageOf<LeaseTypes['message'], 'read' | 'write'>(self, message).body

// Bets. Each role has at least two.

const createBets = ({ bets: t, actual }: DebriefText): { readonly [id: string]: Bet<LeaseTypes> } => ({
  awake: {
    values(self) {
      const grant = activeGrant(self)
      return grant === null ? null : [NODE_IDS.indexOf(grant.node)]
    },
    isAboutPeer: true,
    question: ([seat]) => t.holderRunning({ node: nodeAtSeat(seat) }),
    answers: t.noYes,
    settle({ nodes }, _self, [seat = 0]) {
      const state = nodes[seat]?.state ?? 'crashed'
      return settleYesNoBet(state === 'ok', actual.state[state]({ node: nodeAtSeat(seat) }))
    },
  },
  newer: {
    values: self => (self.role === 'file' ? [self.disk.fence] : null),
    question: ([token = 0]) => t.newerToken({ token }),
    answers: t.noYes,
    settle(global, _self, [token = 0]) {
      const latestToken = serverOf(global, 'lock').disk.grant?.token ?? 0
      return settleYesNoBet(latestToken > token, actual.latestToken({ token: latestToken }))
    },
  },
  taken: {
    values: self => (self.role === 'worker' && self.memory.lease === null ? [] : null),
    question: () => t.lockHeld,
    answers: t.noYes,
    settle: global => settleYesNoBet(actualHolder(global) !== null, actual.holder({ node: actualHolder(global) })),
  },
  believers: {
    values: () => [],
    question: () => t.holderCount,
    answers: t.holderCounts,
    settle(global) {
      const count = selfDeclaredHolders(global).length
      return { answerIndex: Math.min(count, 2), actual: actual.holderCount({ count }) }
    },
  },
})

// Bot log

/**
 * Returns the instant from which a bot measures its lease, which its log mentions with each ACQUIRE or write. If the
 * log mentioned it only with grants, students would see it too rarely to spot a wrong one.
 */
const mentionedLeaseStart = ({ memory: { lease, previousLease } }: Self, { kind }: Action): LeaseStart | null =>
  kind === 'acquire' || kind === 'write' ? ((lease ?? previousLease)?.start ?? null) : null

function botLogText(self: Self, action: Action, t: DebriefText['botLog']): string | null {
  const start = mentionedLeaseStart(self, action)
  const startNote = start === null ? '' : ` ${t.leaseStart[start]}`
  switch (action.kind) {
    case 'acquire':
      return `${t.actions.acquire}${startNote}`
    case 'accept-grant':
      return `${t.acquired} ${t.leaseStart[action.start]}`
    case 'begin-batch':
    case 'write':
    case 'release': {
      const ms = Math.abs(leaseRemainingMs(self))
      return `${leaseRemainingMs(self) > 0 ? t.remaining({ ms }) : t.expired({ ms })}${startNote} ${t.actions[action.kind]}`
    }
    case 'grant':
    case 'grant-next':
    case 'enqueue': {
      if (isInDriftMargin(self)) return `${t.inDriftMargin} ${t.actions[action.kind]}`
      const grant = activeGrant(self)
      const status =
        grant === null ? t.lockFree : t.lockHeld({ node: grant.node, ms: grantExpiresAtMs(grant) - self.clockMs })
      return `${status} ${t.actions[action.kind]}`
    }
    case 'accept-write':
    case 'reject':
      return `${t.tokenArrives({ token: accessOf(self, action).token, fence: self.disk.fence })} ${t.actions[action.kind]}`
    default:
      return null
  }
}

function botLog(self: Self, action: Action, isMistake: boolean, t: DebriefText['botLog']): BotLogLine | null {
  const text = botLogText(self, action, t)
  if (text === null) return null
  return {
    text,
    // A line about a sound move can still mention an earlier mistake.
    isClue: isMistake || (mentionedLeaseStart(self, action) ?? 'acquire-sent') !== 'acquire-sent',
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<LeaseTypes> => ({
  bets: createBets(t),
  botLog: (self, action, mistake) => action && botLog(self, action, mistake !== null, t.botLog),
})
