import { surprising } from '../../from-above.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Surprise } from '../../../sim/model/view/screen.ts'
import { roleOf, running } from '../state.ts'
import type { Self, Visit } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { believersIn, holderIn, keeperOf } from './truth.ts'
import type { Cluster } from './truth.ts'

/** A surprise whose picture is of the moment of the write, not of the end of the round. */
const staged = (weight: number, headline: readonly string[], caption: string): Surprise => ({
  ...surprising(weight, headline),
  scene: { caption, peers: {} },
})

const isStopped = ({ count, token, fence, isServed }: Visit): boolean => count !== null && !isServed && token < fence

/** What a write under an old token would have done to the file. */
const harmOf = ({ disk }: Self, token: number, { captions }: DebriefWords): string =>
  disk.writtenUnder > token ? captions.wouldErase(disk.count) : captions.wouldBeErased(disk.fence)

/** A crashed node has no memory. */
const memoryOf = (truth: Cluster, role: 'lock' | 'file'): Partial<Self['memory']> => keeperOf(truth, role).memory

/** A worker's last write that left in time and was stopped, though the lock had not cut its lease short. */
function slowWriteOf({ id, memory: { late } }: Self, truth: Cluster): Visit | undefined {
  const visits = memoryOf(truth, 'file').visits ?? []
  const granted = memoryOf(truth, 'lock').granted ?? []
  const wasCut = (token: number): boolean => granted.some(next => next.token === token + 1 && next.cut !== null)
  return visits.findLast(one => one.from === id && isStopped(one) && one.token !== late?.token && !wasCut(one.token))
}

function workerSurprise(self: Self, truth: Cluster, words: DebriefWords): Surprise | null {
  const { headlines: say, captions } = words
  const { held, late, ended } = self.memory
  const holder = holderIn(truth)
  const file = keeperOf(truth, 'file')
  const slow = slowWriteOf(self, truth)
  if (late !== null && late.answer !== null) {
    const isOld = late.token < file.disk.fence
    const headline = say.late[late.answer](formatSecondsWithUnit(late.byMs, 'whole'))
    if (late.answer === 'stored') return staged(98, headline, isOld ? captions.letIn : captions.lucky)
    return isOld ? staged(98, headline, harmOf(file, late.token, words)) : surprising(98, headline)
  }
  if (slow !== undefined && (file.disk.lastOf[self.id]?.token ?? 0) < slow.token)
    return staged(92, say.slow, harmOf(file, slow.token, words))
  if (held !== null && holder !== null && holder !== self.id) return surprising(90, say.notYours(holder))
  if (slow !== undefined) return staged(82, say.slowCopy, harmOf(file, slow.token, words))
  return ended === null || ended.refusedBy === null || ended.refusedBy === ended.token
    ? null
    : surprising(70, say.overtaken(ended.token, ended.refusedBy))
}

function lockSurprise(self: Self, truth: Cluster, { headlines: say }: DebriefWords): Surprise | null {
  const early = self.memory.granted.findLast(({ cut }) => cut !== null)
  const holder = running(self)?.node
  const believers = believersIn(truth)
  const other = believers.find(one => one.self.id !== holder)
  if (early !== undefined && early.cut !== null)
    return surprising(100, say.early(early.node, early.cut.node, formatSecondsWithUnit(early.cut.leftMs, 'left')))
  if (holder !== undefined && other !== undefined) return surprising(75, say.twoBelieve(holder, other.self.id))
  return holder !== undefined && believers[0]?.state === 'paused' ? surprising(65, say.asleep(holder)) : null
}

function fileSurprise(self: Self, _truth: Cluster, words: DebriefWords): Surprise | null {
  const { headlines: say, captions } = words
  const { visits } = self.memory
  const letIn = visits.findLast(({ count, token, fence, isServed }) => count !== null && isServed && token < fence)
  const shutOut = visits.findLast(({ token, fence, isServed }) => !isServed && token >= fence)
  const stopped = visits.findLast(isStopped)
  if (letIn !== undefined) {
    const { token, fence, before, count } = letIn
    return count !== null && count < before
      ? staged(100, say.letIn(token, fence), captions.fell(before, count))
      : staged(99, say.letIn(token, fence), captions.didNotFall)
  }
  if (shutOut !== undefined) return surprising(90, say.shutOut(shutOut.from))
  return stopped === undefined
    ? null
    : staged(65, say.stopped(stopped.from, stopped.token), harmOf(self, stopped.token, words))
}

const SURPRISES = { worker: workerSurprise, lock: lockSurprise, file: fileSurprise }

/** Where a node's picture was wrong, or what it did: the gravest that holds now; null for none. */
export const surpriseOf = (self: Self, truth: Cluster, words: DebriefWords): Surprise | null =>
  SURPRISES[roleOf(self)](self, truth, words)
