import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Canvas, Drawing } from '../../../sim/model/view/drawing.ts'
import { leftMs, nodeIn, stageOf, timeOf } from '../state.ts'
import type { Held, Self } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { beside, middleOf, ring } from './ring.ts'
import type { Stretch } from './ring.ts'

/** The lease by the worker's clock, and beside it what its memory says: that the lock is its own, however late. */

type Say = LeaseWords['drawn']

/** Who sees its work done so much later than it was, has not been there meanwhile. In ms. */
const ABSENT_MS = 10_000

function stretchesOf(self: Self, { endsMs, leaseMs, cameMs, job }: Held, say: Say): Stretch[] {
  const fromMs = endsMs - leaseMs
  const nowMs = self.clockMs - fromMs
  const lock = nodeIn('lock', self.roles)
  const hasSlept = job !== null && (job.doneMs ?? 0) - job.beganMs > timeOf(self, 'workMs') + ABSENT_MS
  const [sleptMs, wokeMs] = hasSlept ? [job.beganMs - fromMs, (job.doneMs ?? 0) - fromMs] : [nowMs, nowMs]
  // The lock began to count between the ask and the arrival of the grant. Nobody can say when.
  const atLockMs = self.clockMs - cameMs
  return [
    { track: 'own', fromMs: 0, toMs: sleptMs, tone: 'quiet', name: say.sinceAsked },
    { track: 'own', fromMs: sleptMs, toMs: wokeMs, tone: 'unknown', name: say.notThere },
    { track: 'own', fromMs: wokeMs, toMs: nowMs, tone: 'quiet' },
    { track: 'own', fromMs: nowMs, toMs: leaseMs, tone: 'own', name: say.leftByYours },
    { track: 'outside', fromMs: 0, toMs: nowMs - leaseMs, tone: 'leaving', name: say.pastEnd },
    { track: 'other', fromMs: atLockMs, toMs: nowMs, tone: 'unknown', name: say.lockCountsLater(lock) },
    { track: 'other', fromMs: nowMs, toMs: leaseMs, tone: 'own' },
  ]
}

function stageWords(self: Self, { copy, job }: Held, say: Say): string {
  if (job === null) return copy === null ? say.reading : say.ready
  const workLeftMs = job.beganMs + timeOf(self, 'workMs') - self.clockMs
  if (job.doneMs === null) return say.working(job.count, formatSecondsWithUnit(Math.max(0, workLeftMs), 'left'))
  return job.isSent ? say.sent(job.count) : say.done(job.count)
}

function withoutLease(self: Self, say: Say): string[] {
  const { place, ended } = self.memory
  const lock = nodeIn('lock', self.roles)
  const before =
    ended === null
      ? []
      : [ended.refusedBy === null ? say.gaveBack(ended.token) : say.stopped(ended.token, ended.refusedBy)]
  if (stageOf(self) === 'idle') return [say.noLock, ...before]
  if (place === null) return [say.asked(lock), say.noAnswer, ...before]
  return [say.asked(lock), say.inLine(place), say.asksAgain(formatSecondsWithUnit(timeOf(self, 'againMs')))]
}

export function workerDrawing(self: Self, canvas: Canvas, say: Say): Drawing {
  const { held } = self.memory
  const lines =
    held === null
      ? withoutLease(self, say)
      : [
          leftMs(self) > 0 ? say.believed : say.remembered,
          say.holding(held.token, held.copy),
          stageWords(self, held, say),
        ]
  const middle = held === null ? (['', say.noLease] as const) : middleOf(leftMs(self), say)
  return {
    summary: `${[...lines, middle.join(' ').trim()].join('. ')}.`,
    marks: [
      ...ring(held?.leaseMs ?? 1, held === null ? [] : stretchesOf(self, held, say), middle, canvas),
      ...beside(lines, canvas),
    ],
  }
}
