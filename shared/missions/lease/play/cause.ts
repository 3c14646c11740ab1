// The class's debrief of a violation in `lease`: each worker's lease by its own clock, the lock service's latest grant,
// and the file with its highest token.

import type { PlayText } from '#text/missions/lease'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { CauseCell, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { messageOfAction } from '../../kit/play.ts'
import { cachedReadOf } from '../blame.ts'
import type { Mistake } from '../protocol.ts'
import { grantExpiresAtMs, isInDriftMargin, leaseRemainingMs, nextToken } from '../queries.ts'
import { fileServerId, lockServiceId, parseRole } from '../state.ts'
import type { ActionInFact, LeaseFactTypes, Self } from '../state.ts'

type Cause = TracedCause<LeaseFactTypes, Mistake>
type CauseText = PlayText['cause']
type Scene = CauseScene<LeaseFactTypes>
type Explanation = CausePictures<LeaseFactTypes>
type LeaseFact = Fact<LeaseFactTypes>
type ActionOf<Kind> = Extract<ActionInFact, { kind: Kind }>

const STATE_COLUMN = 1

/** What differs between the mistakes. */
interface Story {
  symptom: keyof CauseText['symptoms']
  decision: Omit<Scene, 'fact'> | undefined
  context: Explanation['fault'] | undefined
  effect: Scene | undefined
  /** The other node in the pictures. It must have followed the rules there. */
  otherNode: string | null
}

function stateCell(self: Self, t: CauseText): CauseCell {
  const { disk, memory, clockMs } = self
  if (self.role === 'file')
    return { label: t.count({ count: disk.count }), note: t.highestToken({ token: disk.fence }) }
  const leaseCell = (label: string, remainingMs: number, expired: string): CauseCell =>
    remainingMs > 0 ? { label, note: t.left({ remainingMs }), fill: 'solid' } : { label, note: expired }
  if (self.role !== 'lock') {
    const { lease } = memory
    return lease === null
      ? { label: t.noLease }
      : leaseCell(t.token({ token: lease.token }), leaseRemainingMs(self), t.expired)
  }
  if (disk.grant?.releasedAtMs !== null) return { label: t.free }
  const { node, token } = disk.grant
  const expired = isInDriftMargin(self) ? t.inDriftMargin : t.expired
  return leaseCell(`${node}: ${t.token({ token })}`, grantExpiresAtMs(disk.grant) - clockMs, expired)
}

const outcomeOf = (node: string, heading: string, value: string) => ({ node, sources: [node], heading, value })

function replyScene(fact: LeaseFact | undefined, isWrong: boolean, t: CauseText): Scene | undefined {
  if (fact?.kind !== 'replied' || !('count' in fact.reply)) return undefined
  const { node, client, reply } = fact
  return {
    fact,
    title: t.answers({ node }),
    outcome: { ...outcomeOf(node, t.client({ number: client + 1 }), t.count({ count: reply.count })), isWrong },
  }
}

/** Returns whether a worker gave this reply without writing to the file. */
function isWithoutLock({ facts }: Cause, reply: LeaseFact): boolean {
  const move = facts.slice(0, reply.n).findLast(({ kind, node }) => kind === 'acted' && node === reply.node)
  return move?.kind === 'acted' && move.action.kind === 'reply-without-lock'
}

/** Returns whether the lock service had granted leases that still overlapped at this fact. */
const hasOverlapAt = ({ facts }: Cause, { n, atMs }: LeaseFact): boolean =>
  facts
    .slice(0, n)
    .some(
      fact =>
        fact.kind === 'violated' &&
        fact.invariant === 'one-holder' &&
        fact.atMs + Number(fact.values['remainingMs']) > atMs,
    )

function staleWriteStory(
  cause: Cause,
  self: Self,
  { from, token, fence }: ActionOf<'accept-write'>,
  t: CauseText,
): Story {
  const { node, decision, violation, witness, facts } = cause
  const write = facts
    .slice(0, decision.n)
    .findLast(fact => fact.kind === 'acted' && fact.action.kind === 'write' && fact.action.token === token)
  const isInTime = write?.kind === 'acted' && write.action.kind === 'write' && write.action.remainingMs > 0
  const raised = facts.find(
    fact => fact.kind === 'sent' && fact.node === node && 'token' in fact.body && fact.body.token === fence,
  )
  const replies = witness.filter(fact => fact.kind === 'replied')
  const isLost = violation.invariant === 'no-lost-update'
  const lostUpdate = replies.some(reply => isWithoutLock(cause, reply))
    ? undefined
    : replyScene(replies.at(-1), true, t)
  const context: Scene | undefined = isInTime
    ? {
        fact: write,
        title: t.writes({ node: from }),
        outcome: outcomeOf(from, t.writesWith, t.token({ token })),
        evidence: { nodes: [from], column: STATE_COLUMN, text: t.hadLease({ node: from }), isCorrect: true },
      }
    : raised && {
        fact: raised,
        title: t.seesToken({ node, token: fence }),
      }
  // If the pictures show several holders, the lock service is no fair alternative.
  const lock = lockServiceId(self.roles)
  const isOverlapping = [context?.fact ?? decision, decision].some(fact => hasOverlapAt(cause, fact))
  const bystander = isOverlapping ? self.peers.find(peer => peer !== lock && peer !== from) : lock
  return {
    symptom: isLost ? 'lostUpdate' : 'staleWrite',
    decision: {
      title: t.acceptsWrite({ node }),
      outcome: outcomeOf(node, t.writeOf({ node: from }), t.token({ token })),
    },
    context,
    effect: isLost ? lostUpdate : { fact: violation, title: t.acknowledges({ node }) },
    otherNode: isInTime ? from : (bystander ?? from),
  }
}

function lateWriteStory(cause: Cause, self: Self, t: CauseText): Story | undefined {
  const { node, decision, violation, witness, facts } = cause
  if (violation.invariant !== 'lease-kept') return undefined
  const token = Number(violation.values['token'])
  const [accepted] = witness
  const pause = witness.find(({ kind }) => kind === 'paused')
  const arrival = facts
    .slice(decision.n)
    .find(fact => fact.kind === 'delivered' && fact.body.kind === 'write' && fact.body.token === token)
  const file = fileServerId(self.roles)
  const start = accepted && { fact: accepted, title: t.receivesGrant({ node }) }
  return {
    symptom: 'lateWrite',
    decision: { title: t.writes({ node }), outcome: outcomeOf(node, t.writesWith, t.token({ token })) },
    context:
      pause === undefined ? start : (facts.slice(0, pause.n).findLast(fact => fact.kind === 'fault-started') ?? start),
    effect: {
      fact: arrival ?? violation,
      title: arrival === undefined ? t.writeLeaves : t.writeArrives({ node: file }),
      ...(arrival && { notes: { [file]: linesOf(t.receivesToken({ token })) } }),
    },
    otherNode: file,
  }
}

function wrongStartStory(cause: Cause, self: Self, action: ActionOf<'accept-grant'>, t: CauseText): Story | undefined {
  const { node, violation, witness, facts, decision } = cause
  const { start, token } = action
  if (
    violation.invariant !== 'lease-kept' ||
    violation.values['token'] !== token ||
    violation.values['isRead'] === true ||
    start === 'acquire-sent'
  )
    return undefined
  const grant = messageOfAction(self, action)?.body
  const acquire = facts
    .slice(0, decision.n)
    .findLast(
      fact =>
        fact.kind === 'sent' &&
        fact.node === node &&
        fact.body.kind === 'acquire' &&
        grant?.kind === 'granted' &&
        fact.body.sentAtMs === grant.sentAtMs,
    )
  const lateByMs = Number(violation.values['lateByMs'])
  return {
    symptom: 'lateWrite',
    decision: { title: t.receivesGrant({ node }), outcome: outcomeOf(node, t.countsFrom, t.starts[start]) },
    context: acquire && { fact: acquire, title: t.asksForLock({ node }) },
    effect: {
      fact: witness.at(-1) ?? violation,
      title: t.writes({ node }),
      outcome: { ...outcomeOf(node, t.lateBy, t.lateness({ lateByMs })), isWrong: true },
    },
    otherNode: lockServiceId(self.roles),
  }
}

function earlyGrantStory(cause: Cause, self: Self, { to, holder }: ActionOf<'grant' | 'grant-next'>, t: CauseText) {
  const { node, violation, witness, facts } = cause
  if (violation.invariant !== 'one-holder' || violation.values['first'] !== holder || holder === null) return undefined
  const token = nextToken(self)
  const earlier = witness.find(fact => fact.kind === 'sent' && fact.body.kind === 'granted')
  const remainingMs = Number(violation.values['remainingMs'])
  // The new holder reads the file as soon as it has the lease.
  const firstRead = facts.find(fact => fact.kind === 'sent' && fact.body.kind === 'read' && fact.body.token === token)
  const isOverlapping = firstRead !== undefined && firstRead.atMs < violation.atMs + remainingMs
  return {
    symptom: 'overlap',
    decision: { title: t.grants({ node }), outcome: outcomeOf(node, t.grantsTo({ node: to }), t.token({ token })) },
    context: earlier && {
      fact: earlier,
      title: t.grants({ node }),
      outcome: outcomeOf(node, t.grantsTo({ node: holder }), t.token({ token: token - 1 })),
    },
    effect: {
      fact: isOverlapping ? firstRead : violation,
      title: isOverlapping ? t.usesLock({ node: to }) : t.grantInTransit,
    },
    otherNode: to,
  } satisfies Story
}

function withoutLockStory(cause: Cause, t: CauseText): Story | undefined {
  const { node, decision, witness, facts } = cause
  const own = facts.slice(decision.n).find(fact => fact.kind === 'replied' && fact.node === node)
  const replies = witness.filter(fact => fact.kind === 'replied')
  const other = replies.find(({ n }) => n !== own?.n)
  if (own?.kind !== 'replied' || other === undefined || !replies.includes(own)) return undefined
  const request = facts.find(fact => fact.kind === 'requested' && fact.request === own.request)
  return {
    symptom: 'lostUpdate',
    decision: replyScene(own, own.n > other.n, t),
    context: request && {
      fact: request,
      title: t.requestArrives({ node }),
    },
    effect: replyScene(other, other.n > own.n, t),
    otherNode: isWithoutLock(cause, other) ? null : other.node,
  }
}

function cachedReadStory(cause: Cause, self: Self, t: CauseText): Story | undefined {
  const { node, decision } = cause
  const read = cachedReadOf(cause)
  if (read === undefined) return undefined
  return {
    symptom: 'cachedRead',
    decision: { title: t.readsCache({ node }), outcome: outcomeOf(node, t.cached, t.count({ count: read.count })) },
    context: replyScene(read.missed, false, t) ?? { fact: read.request ?? decision, title: t.requestArrives({ node }) },
    effect: replyScene(read.replied, true, t),
    otherNode: read.missed?.node ?? fileServerId(self.roles),
  }
}

function storyOf(cause: Cause, self: Self, action: ActionInFact, t: CauseText): Story | undefined {
  switch (action.kind) {
    case 'accept-write':
      return staleWriteStory(cause, self, action, t)
    case 'write':
    case 'retry':
      return lateWriteStory(cause, self, t)
    case 'accept-grant':
      return wrongStartStory(cause, self, action, t)
    case 'grant':
    case 'grant-next':
      return earlyGrantStory(cause, self, action, t)
    case 'answer-from-cache':
      return cachedReadStory(cause, self, t)
    case 'reply-without-lock':
      return withoutLockStory(cause, t)
    default:
      return undefined
  }
}

export function explainCause(cause: Cause, t: CauseText): Explanation | null {
  const { node, decision } = cause
  const self = selfAt(cause, decision, node)
  if (decision.kind !== 'acted' || self === undefined) return null
  const story = storyOf(cause, self, decision.action, t)
  if (story?.decision === undefined || story.effect === undefined) return null
  return {
    ...t.symptoms[story.symptom],
    otherNode: otherNodeOf(self, story.otherNode, fileServerId(self.roles)),
    rowsOf: ({ nodes }) =>
      nodes.map(({ self: member, state }) => ({
        node: member.id,
        cells: [
          { label: t.roles[parseRole(member.role)], fill: 'muted' },
          state === 'crashed' ? { label: '' } : stateCell(member, t),
        ],
      })),
    decision: {
      ...story.decision,
      fact: decision,
      evidence: { nodes: [node], column: STATE_COLUMN },
    },
    ...(story.context && { fault: story.context }),
    effect: story.effect,
  }
}
