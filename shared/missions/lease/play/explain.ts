// The debrief of one decision in `lease`: the node's own board, every lease on a common time axis, and what to do.

import { fail } from '../../../sim/model/assert.ts'
import type { NodeEvent, NodeId } from '../../../sim/model/types.ts'
import { COMPACT_BOARD } from '../../../sim/model/view/board.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import type { BoardContext, DecisionExplanation, ReviewedDecision } from '../../../sim/model/view/play.ts'
import { sidesOf } from '../../../sim/model/view/shapes.ts'
import {
  activeGrant,
  activeWaiters,
  blockingGrant,
  canBegin,
  grantExpiresAtMs,
  hasRequests,
  hasTimeForBatch,
  hasWaiters,
  isInDriftMargin,
  isInPhase,
  leaseRemainingMs,
  lockFreeAtMs,
  nextToken,
} from '../queries.ts'
import { fileServerId, nodesWithRole, parseRole } from '../state.ts'
import type { LeaseTypes, ReceivedMessage, Self } from '../state.ts'
import { drawBoard } from './board.ts'
import type { PlayText } from './en.ts'
import { drawFence, fencePictureOf, withDecision } from './fence.ts'
import { drawTimeline } from './timeline.ts'
import type { Bar, Lane, Timeline } from './timeline.ts'

type Decision = ReviewedDecision<LeaseTypes>
type Context = BoardContext<LeaseTypes>
type DebriefText = PlayText['debrief']
type Headline = readonly [decision: string, consequence: string]

/** What the explanation of a decision depends on the role for. */
interface RoleReview {
  /** Null for a routine step. */
  headline: Headline | null
  saw: string
  advice: string
  adviceBoard: Board
}

const serverOf = ({ truth }: Decision, role: 'lock' | 'file'): Self =>
  truth.nodes.find(({ self }) => self.role === role)?.self ?? fail(`no node has the role ${role}`)

/** Returns the message that the decision was about, if any. */
function messageOfDecision({ self, action, situation }: Decision): ReceivedMessage | undefined {
  if (action !== 'nothing' && 'message' in action) return self.inbox.find(({ n }) => n === action.message)
  return situation?.event.on === 'message' ? situation.event.message : undefined
}

/** Returns the lease in a worker's memory, relative to its own clock. The memory of a crashed node is empty. */
function barOf({ memory, clockMs }: Self): Bar | null {
  const lease = memory.lease ?? null
  if (lease === null) return null
  const toMs = lease.expiresAtMs - clockMs
  return { fromMs: toMs - lease.durationMs, toMs, token: lease.token }
}

// Worker

/** The fact of a write says what remained when the student decided, which may have been before a pause. */
const remainingAtDecisionMs = ({ self, action }: Decision): number =>
  action !== 'nothing' && 'remainingMs' in action ? Number(action.remainingMs) : leaseRemainingMs(self)

function writeHeadline(decision: Decision, t: DebriefText): Headline {
  const remainingMs = remainingAtDecisionMs(decision)
  if (decision.isSound) return t.wroteInTime(Math.max(0, remainingMs))
  const { fence } = serverOf(decision, 'file').disk
  const isFenced = fence > (decision.self.memory.lease?.token ?? 0)
  return [t.wroteLate(-remainingMs), isFenced ? t.onlyTokenStops(fence) : t.noNewerToken]
}

function workerHeadline(decision: Decision, t: DebriefText): Headline | null {
  const { self, action, isSound } = decision
  const remainingMs = leaseRemainingMs(self)
  if (action === 'nothing') {
    if (isSound) return isInPhase(self, 'acquiring') ? t.waitedForLock : t.waited
    return remainingMs > 0 ? t.heldIdle : t.keptClientsWaiting
  }
  switch (action.kind) {
    case 'write':
      return writeHeadline(decision, t)
    case 'retry':
      return isInPhase(self, 'writing') ? writeHeadline(decision, t) : null
    case 'reply-without-lock':
      return t.repliedWithoutLock(self.memory.lastSeenCount + 1)
    case 'begin-batch':
      return [t.began(remainingMs), isSound ? t.enoughTime : t.tooLittleTime]
    case 'accept-grant':
      return t.leaseStarts[action.start]
    case 'set-margin':
      return [t.setMargin(action.marginMs), isSound ? t.reasonableSetting : t.badMargin]
    case 'acquire':
    case 'release':
      if (self.memory.lease === null) return t.acquired
      if (remainingMs <= 0) return t.gaveUpExpired(-remainingMs)
      return [t.gaveUp(remainingMs), isInPhase(self, 'ready') ? t.othersTurn : t.workDiscarded]
    default:
      return null
  }
}

function workerAdvice(decision: Decision): keyof DebriefText['workerAdvice'] {
  const { self, action } = decision
  if (messageOfDecision(decision)?.body.kind === 'granted') return 'countFromRequest'
  if (action !== 'nothing' && action.kind === 'set-margin') return 'margin'
  if (self.memory.lease === null) return 'getLock'
  if (remainingAtDecisionMs(decision) <= 0) return hasRequests(self) ? 'newLease' : 'release'
  if (!isInPhase(self, 'ready')) return 'write'
  if (!canBegin(self)) return 'release'
  return hasTimeForBatch(self) ? 'begin' : 'tooShort'
}

/** Returns a write under the present lease, or the present lease given up and a write under a later one. */
function workerAdviceTimeline(decision: Decision, advice: ReturnType<typeof workerAdvice>, t: PlayText): Timeline {
  const { self } = decision
  const held = barOf(self)
  const { count } = serverOf(decision, 'file').disk
  const lock = serverOf(decision, 'lock')
  const past = held === null ? [] : [{ ...held, toMs: Math.min(0, held.toMs) }]
  const next: Bar = { fromMs: 4_000, toMs: 4_000 + lock.disk.leaseMs, token: nextToken(lock) }
  if (advice === 'release') {
    const other = nodesWithRole('worker', self.roles).find(id => id !== self.id) ?? fail('there is only one worker')
    const lanes = [
      { id: self.id, bars: past },
      { id: other, bars: [next] },
    ]
    return { ownId: self.id, lanes }
  }
  const keepsLease = held !== null && (advice === 'write' || advice === 'begin')
  const batchCount = keepsLease ? self.memory.lease?.batch?.count : undefined
  const laterAtMs = keepsLease ? self.timings.workMs : 18_000
  return {
    ownId: self.id,
    lanes: [
      { id: self.id, bars: keepsLease ? [held] : [...past, next] },
      { id: fileServerId(self.roles), content: t.board.roles.file },
    ],
    write: {
      from: self.id,
      count: batchCount ?? count + Math.max(1, self.requests.length),
      atMs: batchCount === undefined ? laterAtMs : 0,
      isFaulty: false,
    },
  }
}

function reviewWorker(decision: Decision, context: Context, t: PlayText): RoleReview {
  const { lease, lastSeenCount } = decision.self.memory
  const advice = workerAdvice(decision)
  return {
    headline: workerHeadline(decision, t.debrief),
    saw:
      lease === null
        ? t.debrief.sawNoLease(lastSeenCount)
        : t.debrief.sawOwnLease(lease.token, leaseRemainingMs(decision.self)),
    advice: t.debrief.workerAdvice[advice],
    adviceBoard: drawTimeline(workerAdviceTimeline(decision, advice, t), context, t.board),
  }
}

// Lock service

function grantHeadline({ self, isSound, truth }: Decision, to: NodeId, t: DebriefText): Headline {
  const blocking = blockingGrant(self)
  if (isSound || blocking === null) return [t.granted(to), t.noOverlap]
  const holder = truth.nodes.find(node => node.self.id === blocking.node)
  const bar = holder === undefined ? null : barOf(holder.self)
  const decided = isInDriftMargin(self) ? t.grantedInMargin(to) : t.granted(to)
  if (bar?.token === blocking.token && bar.toMs > 0) return [decided, t.stillHeld(blocking.node, bar.toMs)]
  return [decided, t.notInUse(blocking.node)]
}

function lockHeadline(decision: Decision, asker: NodeId, t: DebriefText): Headline | null {
  const { self, action, isSound } = decision
  const blocking = blockingGrant(self)
  if (action === 'nothing') {
    if (!isSound) return t.keptWorkerWaiting(asker)
    return blocking === null ? t.waited : t.keptLockFor(blocking.node)
  }
  switch (action.kind) {
    case 'grant':
    case 'grant-next':
      return grantHeadline(decision, asker, t)
    case 'enqueue':
      return [t.queued(asker), isSound ? t.oneAtATime : t.lockUnused]
    case 'set-lease':
      return [t.setLease(action.leaseMs), isSound ? t.reasonableSetting : t.badLease]
    default:
      return null
  }
}

function reviewLockService(decision: Decision, context: Context, t: PlayText): RoleReview {
  const { self, action } = decision
  const { clockMs, disk } = self
  const workers = nodesWithRole('worker', self.roles)
  const message = messageOfDecision(decision)
  const asker = message?.from ?? activeWaiters(self)[0]?.node ?? workers[0] ?? fail('there is no worker')
  const grant = disk.grant?.releasedAtMs === null ? disk.grant : null
  const expiresInMs = grant === null ? 0 : grantExpiresAtMs(grant) - clockMs
  const freeInMs = grant === null ? 0 : lockFreeAtMs(grant) - clockMs
  const nextId = activeWaiters(self)[0]?.node ?? asker
  const nextFromMs = Math.max(0, freeInMs)
  const bars: [NodeId, Bar][] = [
    [nextId, { fromMs: nextFromMs, toMs: nextFromMs + disk.leaseMs, token: nextToken(self) }],
  ]
  if (grant !== null)
    bars.unshift(
      [grant.node, { fromMs: grant.grantedAtMs - clockMs, toMs: expiresInMs, token: grant.token }],
      [grant.node, { fromMs: expiresInMs, toMs: freeInMs, token: null }],
    )
  const lanes = [...new Set(bars.map(([id]) => id))].map(id => ({
    id,
    bars: bars.filter(([owner]) => owner === id).map(([, bar]) => bar),
  }))
  const isBlocked = blockingGrant(self) !== null
  const { lockAdvice } = t.debrief
  const mustQueue = message?.body.kind === 'acquire' && (isBlocked || hasWaiters(self))
  const adviceOnQueue = isBlocked ? lockAdvice.wait : lockAdvice.grant
  const adviceOnLock = mustQueue ? lockAdvice.enqueue : adviceOnQueue
  return {
    headline: lockHeadline(decision, asker, t.debrief),
    saw: grant === null ? t.debrief.sawFreeLock : t.debrief.sawLease(grant.node, expiresInMs),
    advice: action !== 'nothing' && action.kind === 'set-lease' ? lockAdvice.duration : adviceOnLock,
    adviceBoard: drawTimeline({ ownId: self.id, lanes }, context, t.board),
  }
}

// File server

function fileHeadline(decision: Decision, t: DebriefText): Headline | null {
  const { self, action, isSound } = decision
  const { fence, count } = self.disk
  if (action !== 'nothing' && action.kind === 'set-fence-tolerance')
    return [t.setTolerance(action.fenceTolerance), isSound ? t.staleKeptOut : t.staleLetIn]
  const message = messageOfDecision(decision)
  if (message === undefined || !('token' in message.body)) return action === 'nothing' ? t.waited : null
  const { from, body } = message
  if (action === 'nothing') return isSound ? t.waited : t.keptWorkerWaiting(from)
  if (action.kind === 'reject') return [t.rejected(from, body.token), isSound ? t.wasStale(fence) : t.wasNotStale]
  if (action.kind === 'resend-reply') return null
  if (isSound) return [t.accepted(from, body.token), t.noHigherToken]
  const decided = t.acceptedStale(body.token, fence)
  if (body.kind !== 'write') return [decided, t.staleRead]
  return [decided, body.count < count ? t.countFell(count, body.count) : t.staleWrite]
}

function reviewFileServer(decision: Decision, context: Context, t: PlayText): RoleReview {
  const { self } = decision
  const { fence } = self.disk
  const body = messageOfDecision(decision)?.body
  const token = body !== undefined && 'token' in body ? body.token : null
  const isCurrent = token !== null && token >= fence
  return {
    headline: fileHeadline(decision, t.debrief),
    saw: t.debrief.sawTokens(fence, token),
    advice: t.debrief.fileAdvice[isCurrent ? 'accept' : 'reject'],
    adviceBoard: drawFence(withDecision(fencePictureOf(self, context.situation), isCurrent), context, t.board),
  }
}

// The true state

function trueTimeline(decision: Decision, t: PlayText): Timeline {
  const { self, truth, action, isSound } = decision
  const { far } = sidesOf(truth, self.id)
  const lanesOf = (role: string, describe: (node: Self) => Omit<Lane, 'id'>): Lane[] =>
    truth.nodes
      .filter(node => node.self.role === role)
      .map(({ self: node, state }) => {
        const linkFault = far.includes(node.id) ? 'partitioned' : undefined
        return { id: node.id, ...describe(node), fault: state === 'ok' ? linkFault : state }
      })
  const lanes = [
    ...lanesOf('lock', lock => ({ content: t.pictures.lock(activeGrant(lock)?.node ?? null) })),
    ...lanesOf('worker', worker => ({ bars: [barOf(worker) ?? []].flat() })),
    ...lanesOf('file', ({ disk }) => ({ content: t.pictures.file(disk.count, disk.fence) })),
  ]
  const batch = self.memory.lease?.batch ?? null
  const isWrite = action !== 'nothing' && (action.kind === 'write' || action.kind === 'retry')
  if (!isWrite || batch === null) return { ownId: self.id, lanes }
  return { ownId: self.id, lanes, write: { from: self.id, count: batch.count, atMs: 0, isFaulty: !isSound } }
}

function describeTruth(decision: Decision, t: DebriefText): string {
  const grant = activeGrant(serverOf(decision, 'lock'))
  const { count, fence } = serverOf(decision, 'file').disk
  const file = t.trueFile(count, fence)
  if (grant === null) return `${t.noValidLease} ${file}`
  const holder = grant.node === decision.self.id ? null : grant.node
  return `${t.trueHolder(holder, grant.token)} ${file}`
}

/** Returns the card's situation or, for an unprompted action, one that puts its message on the board. */
function situationOf(decision: Decision): Context['situation'] {
  const message = messageOfDecision(decision)
  if (message === undefined) return decision.situation
  const event: NodeEvent<LeaseTypes> = { on: 'message', message }
  return { key: '', revision: '', event, sinceMs: message.atMs, deadlineMs: null, facts: '', rule: '', options: [] }
}

const REVIEWERS = { worker: reviewWorker, lock: reviewLockService, file: reviewFileServer }

export function explainDecision(decision: Decision, names: Context['names'], t: PlayText): DecisionExplanation {
  const { self, violation } = decision
  const context: Context = { size: COMPACT_BOARD, situation: situationOf(decision), explored: {}, names }
  const { headline, saw, advice, adviceBoard } = REVIEWERS[parseRole(self.role)](decision, context, t)
  const [decided, consequence] = headline ?? (decision.isSound ? t.debrief.routine : t.debrief.retriedLate)
  const hasOverlapped = violation?.invariant === 'one-holder' && self.role === 'lock'
  const otherwise = hasOverlapped ? t.debrief.twoHolders : consequence
  return {
    decision: decided,
    consequence: violation?.invariant === 'no-lost-update' ? t.debrief.lostUpdate : otherwise,
    saw: { board: drawBoard(self, context, t.board), caption: saw },
    truth: {
      board: drawTimeline(trueTimeline(decision, t), context, t.board),
      caption: describeTruth(decision, t.debrief),
    },
    advice: { board: adviceBoard, caption: advice },
  }
}
