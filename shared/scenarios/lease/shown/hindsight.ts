import { surprising } from '../../from-above.ts'
import { secondsText } from '../../../i18n/format.ts'
import type { Hindsight, Review, Surprise } from '../../../sim/model/shown/screen.ts'
import { isSound } from '../allows.ts'
import { leftMs, letterOf, roleOf, running, stageOf } from '../state.ts'
import type { Action, Lease, Self } from '../types.ts'
import type { HindsightWords } from '../words/hindsight-en.ts'
import { believersIn, holderIn, keeperOf } from './truth.ts'
import type { Cluster } from './truth.ts'

type Headlines = HindsightWords['headlines']

/** Whether a write or its giving up fitted: by the file's token, which alone decides whether it would have got in. */
function reviewWorker(
  self: Self,
  kind: 'write' | 'ask' | 'release',
  truth: Cluster,
  words: HindsightWords,
): Review | null {
  const { held } = self.memory,
    { did, was } = words
  if (held === null || stageOf(self) !== 'done') return null
  const isOver = leftMs(self) <= 0,
    time = secondsText(Math.abs(leftMs(self)), 'whole'),
    holder = holderIn(truth),
    { fence } = keeperOf(truth, 'file').disk,
    isStillOwn = holder === self.id && fence <= held.token
  return {
    did: (kind === 'write' ? did.write : did.drop)(isOver ? did.after(time) : did.before(time)),
    was: fence > held.token ? was.fence(fence) : isStillOwn ? was.stillYours : was.holder(holder),
    fitted: isStillOwn === (kind === 'write'),
    weight: isOver ? 9 : 2,
  }
}

function reviewLock(self: Self, action: Action, truth: Cluster, { did, was }: HindsightWords): Review {
  const { grant } = self.disk,
    believer = believersIn(truth).find(one => one.self.id === grant?.node),
    hasRunOut = grant?.backMs === null && running(self) === null,
    isInUse = believer !== undefined && leftMs(believer.self) > 0
  return {
    did: action.kind === 'queue' ? did.queue : did.grant(running(self)?.node ?? null),
    was: believer === undefined ? was.believers(0) : (isInUse ? was.hadLease : was.stillBelieved)(believer.self.id),
    fitted: action.kind === 'queue' ? isSound(self, action) : !isInUse,
    weight: hasRunOut ? 8 : believer?.state === 'paused' ? 7 : 2,
  }
}

function review(self: Self, action: Action, truth: Cluster, words: HindsightWords): Review | null {
  const { did, was } = words,
    fitted = isSound(self, action),
    holder = was.holder(holderIn(truth))
  switch (action.kind) {
    case 'write':
    case 'ask':
    case 'release':
      return reviewWorker(self, action.kind, truth, words)
    case 'begin':
      return { did: did.begin(secondsText(Math.max(0, leftMs(self)), 'whole')), was: holder, fitted, weight: 1 }
    case 'take':
      return { did: did.counted[action.start], was: was.lockCountedFirst, fitted, weight: 1 }
    case 'grant':
    case 'next':
    case 'queue':
      return reviewLock(self, action, truth, words)
    case 'accept':
    case 'refuse': {
      const call = letterOf(
        self.inbox.find(({ n }) => n === action.letter),
        'write',
      )
      if (call === undefined) return null
      const { token } = call.message
      return {
        did: did[action.kind](token, self.disk.fence),
        was: holder,
        fitted,
        weight: token < self.disk.fence ? 9 : 1,
      }
    }
    case 'set-margin':
      return { did: did.margin(secondsText(action.marginMs)), was: holder, fitted, weight: 9 }
    case 'set-lease':
      return { did: did.lease(secondsText(action.leaseMs)), was: holder, fitted, weight: 9 }
    case 'set-slack':
      return { did: did.slack(action.slack), was: holder, fitted, weight: 9 }
    default:
      return null
  }
}

/** The gravest first, here and below. */
function workerSurprise(self: Self, truth: Cluster, say: Headlines): Surprise | null {
  const { held, late, ended } = self.memory,
    holder = holderIn(truth)
  if (late !== null && late.answer !== null)
    return surprising(98, say.late[late.answer](secondsText(late.byMs, 'whole')))
  if (held !== null && holder !== null && holder !== self.id) return surprising(90, say.notYours(holder))
  return ended === null || ended.refusedBy === null || ended.refusedBy === ended.token
    ? null
    : surprising(70, say.overtaken(ended.token, ended.refusedBy))
}

function lockSurprise(self: Self, truth: Cluster, say: Headlines): Surprise | null {
  const early = self.memory.granted.findLast(({ cut }) => cut !== null),
    holder = running(self)?.node,
    believers = believersIn(truth),
    other = believers.find(one => one.self.id !== holder)
  if (early !== undefined && early.cut !== null)
    return surprising(100, say.early(early.node, early.cut.node, secondsText(early.cut.leftMs, 'left')))
  if (holder !== undefined && other !== undefined) return surprising(75, say.twoBelieve(holder, other.self.id))
  return holder !== undefined && believers[0]?.state === 'paused' ? surprising(65, say.asleep(holder)) : null
}

function fileSurprise({ memory }: Self, _truth: Cluster, say: Headlines): Surprise | null {
  const writes = memory.visits.filter(({ count }) => count !== null),
    letIn = writes.findLast(({ token, fence, isServed }) => isServed && token < fence),
    shutOut = memory.visits.findLast(({ token, fence, isServed }) => !isServed && token >= fence),
    stopped = writes.findLast(({ isServed }) => !isServed)
  if (letIn !== undefined) return surprising(100, say.letIn(letIn.token, letIn.fence))
  if (shutOut !== undefined) return surprising(90, say.shutOut(shutOut.from))
  return stopped === undefined ? null : surprising(65, say.stopped(stopped.from, stopped.token))
}

const SURPRISES = { worker: workerSurprise, lock: lockSurprise, file: fileSurprise }

/** What a node believed and did, beside what was the case. */
export const hindsightIn = (words: HindsightWords): Hindsight<Lease> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  surprise: (self, truth) => SURPRISES[roleOf(self)](self, truth, words.headlines),
  peer(self, peer) {
    const { was } = words,
      own = self.memory.held?.token ?? Infinity
    if (peer.role === 'file') return { was: was.fence(peer.disk.fence), differs: peer.disk.fence > own }
    if (peer.role === 'lock') {
      const holder = running(peer)?.node ?? null
      return { was: was.holder(holder), differs: self.memory.held !== null && holder !== self.id }
    }
    const token = peer.memory.held?.token,
      known = { worker: self.memory.held?.token, lock: self.disk.grant?.token, file: self.disk.fence }[roleOf(self)]
    return token === undefined
      ? { was: was.noLease, differs: false }
      : { was: was.sureWith(token), differs: known !== undefined && known !== token }
  },
})
