import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { DebriefSpec, DecisionReview } from '../../../sim/model/view/screen.ts'
import { enoughMsOf, isSound } from '../allows.ts'
import { leftMs, messageOf, roleOf, running, stageOf } from '../state.ts'
import type { Action, Lease, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { surpriseOf } from './surprises.ts'
import { believersIn, holderIn, keeperOf } from './truth.ts'
import type { Cluster } from './truth.ts'

/** Whether a write or its giving up fitted: by the file's token, which alone decides whether it would have got in. */
function reviewWorker(
  self: Self,
  kind: 'write' | 'ask' | 'release',
  truth: Cluster,
  words: DebriefWords,
): DecisionReview | null {
  const { held } = self.memory
  const { did, was } = words
  if (held === null || stageOf(self) !== 'done') return null
  const isOver = leftMs(self) <= 0
  const time = formatSecondsWithUnit(Math.abs(leftMs(self)), 'whole')
  const holder = holderIn(truth)
  const { fence } = keeperOf(truth, 'file').disk
  const isStillOwn = holder === self.id && fence <= held.token
  return {
    knowledge: (kind === 'write' ? did.write : did.drop)(isOver ? did.after(time) : did.before(time)),
    actual: fence > held.token ? was.overtaken(fence) : isStillOwn ? was.stillYours : was.holder(holder),
    suitedActual: isStillOwn === (kind === 'write'),
    weight: isOver ? 9 : 2,
  }
}

function reviewLock(self: Self, action: Action, truth: Cluster, { did, was }: DebriefWords): DecisionReview {
  const { grant } = self.disk
  const believer = believersIn(truth).find(one => one.self.id === grant?.node)
  const hasRunOut = grant?.backMs === null && running(self) === null
  const isInUse = believer !== undefined && leftMs(believer.self) > 0
  return {
    knowledge: action.kind === 'queue' ? did.queue : did.grant(running(self)?.node ?? null),
    actual: believer === undefined ? was.believers(0) : (isInUse ? was.hadLease : was.stillBelieved)(believer.self.id),
    suitedActual: action.kind === 'queue' ? isSound(self, action) : !isInUse,
    weight: hasRunOut ? 8 : believer?.state === 'paused' ? 7 : 2,
  }
}

function review(self: Self, action: Action, truth: Cluster, words: DebriefWords): DecisionReview | null {
  const { did, was } = words
  const suitedActual = isSound(self, action)
  const holder = was.holder(holderIn(truth))
  switch (action.kind) {
    case 'write':
    case 'ask':
    case 'release':
      return reviewWorker(self, action.kind, truth, words)
    case 'begin':
      return {
        knowledge: did.begin(formatSecondsWithUnit(Math.max(0, leftMs(self)), 'whole')),
        actual: holder,
        suitedActual: leftMs(self) >= enoughMsOf(self),
        weight: 1,
      }
    case 'take':
      return { knowledge: did.counted[action.start], actual: was.lockCountedFirst, suitedActual, weight: 1 }
    case 'grant':
    case 'next':
    case 'queue':
      return reviewLock(self, action, truth, words)
    case 'accept':
    case 'refuse': {
      const call = messageOf(
        self.inbox.find(({ n }) => n === action.letter),
        'read',
        'write',
      )
      if (call === undefined) return null
      const { token } = call.body
      return {
        knowledge: did[action.kind](token, self.disk.fence),
        actual: holder,
        suitedActual,
        weight: token < self.disk.fence && call.body.kind === 'write' ? 9 : 1,
      }
    }
    case 'set-margin':
      return { knowledge: did.margin(formatSecondsWithUnit(action.marginMs)), actual: holder, suitedActual, weight: 9 }
    case 'set-lease':
      return { knowledge: did.lease(formatSecondsWithUnit(action.leaseMs)), actual: holder, suitedActual, weight: 9 }
    case 'set-slack':
      return { knowledge: did.slack(action.slack), actual: holder, suitedActual, weight: 9 }
    default:
      return null
  }
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<Lease> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  surprise: (self, truth) => surpriseOf(self, truth, words),
  peer(self, peer) {
    const { was } = words
    const own = self.memory.held?.token ?? Infinity
    if (peer.role === 'file') return { actual: was.fence(peer.disk.fence), differs: peer.disk.fence > own }
    if (peer.role === 'lock') {
      const holder = running(peer)?.node ?? null
      return { actual: was.holder(holder), differs: self.memory.held !== null && holder !== self.id }
    }
    const token = peer.memory.held?.token
    const known = { worker: self.memory.held?.token, lock: self.disk.grant?.token, file: self.disk.fence }[roleOf(self)]
    return token === undefined
      ? { actual: was.noLease, differs: false }
      : { actual: was.sureWith(token), differs: known !== undefined && known !== token }
  },
})
