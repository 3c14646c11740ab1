// Puts a node's role, its messages and the facts into words, for the instructor and the replay.

import type { BadgesText, DebriefText, FactsText, LeaseText, ViewText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { BotLogLine, NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { messageOf } from '../../kit/protocol.ts'
import { describeFactByKind, describeTimer, lastHeardView, peerViews } from '../../kit/view.ts'
import { activeGrant, grantExpiresAtMs, isInDriftMargin, leaseRemainingMs } from '../queries.ts'
import { parseRole } from '../state.ts'
import type { Action, LeaseStart, LeaseTypes, Self } from '../state.ts'

function studentView(self: Self, t: ViewText): StudentView {
  return {
    statePanel: [],
    peers: peerViews(self, peer => lastHeardView(self.memory.lastHeard, peer, t.role[parseRole(self.roles?.[peer])])),
  }
}

function describeFact(fact: Fact<LeaseTypes>, t: FactsText): string | null {
  if (fact.kind !== 'timer') return describeFactByKind(t, fact)
  return describeTimer(t.timerFired, fact)
}

export const createView = ({ view: t, facts, invariants }: LeaseText): ViewDefinition<LeaseTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, { from, body }) => formatByKind(t.message, { ...body, from }),
  describeRequest: (_self, { operation }) => t.operations[operation.kind],
  describeReply: reply => formatByKind(t.replies, reply),
  describeOperation: ({ kind }) => t.operations[kind],
  describeFact: fact => describeFact(fact, facts),
  invariants,
  badge({ disk, memory }, self): NodeBadge<Coded<BadgesText>> {
    const role = parseRole(self.role)
    // The memory of a crashed node is empty, so `lease` may be undefined.
    const token = { worker: memory.lease?.token, lock: disk.grant?.token, file: disk.fence }[role] ?? 0
    return {
      fill: role !== 'worker' ? 'third' : token === 0 ? 'empty' : 'full',
      isLeader: false,
      label: token === 0 ? '' : String(token),
      summary: { code: role, token },
    }
  },
})

// Bot log

const accessOf = (self: Self, { message }: Extract<Action, { kind: 'accept-write' | 'reject' }>) =>
  messageOf<LeaseTypes['message'], 'read' | 'write'>(self, message).body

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

/** Returns a bot's log entry about the action that it is about to take, or null. */
export function describeBotAction(
  self: Self,
  action: Action,
  isMistake: boolean,
  t: DebriefText['botLog'],
): BotLogLine | null {
  const text = botLogText(self, action, t)
  if (text === null) return null
  return {
    text,
    // A line about a sound move can still mention an earlier mistake.
    isClue: isMistake || (mentionedLeaseStart(self, action) ?? 'acquire-sent') !== 'acquire-sent',
  }
}
