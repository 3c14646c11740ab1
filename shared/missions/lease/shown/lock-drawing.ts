import { text } from '../../kit/drawing.ts'
import type { Canvas, Drawing, Mark } from '../../../sim/model/view/drawing.ts'
import { endOf, lineOf, running } from '../state.ts'
import type { Grant, Self } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { beside, middleOf, ring, sizesOf } from './ring.ts'
import type { Stretch } from './ring.ts'

/** The lease by the lock's clock, and who waits for it. */

type Say = LeaseWords['drawn']

const NODE_STEP_PX = 42

function stretchesOf({ clockMs }: Self, { node, fromMs, leaseMs, heardMs }: Grant, say: Say): Stretch[] {
  const nowMs = clockMs - fromMs
  return [
    { track: 'own', fromMs: 0, toMs: nowMs, tone: 'quiet', name: say.sinceGranted },
    { track: 'own', fromMs: nowMs, toMs: leaseMs, tone: 'own', name: say.leftByYours },
    { track: 'outside', fromMs: 0, toMs: nowMs - leaseMs, tone: 'leaving', name: say.pastEnd },
    // The holder counts from its ask, which left before it came here.
    { track: 'other', fromMs: clockMs - heardMs, toMs: leaseMs, tone: 'unknown', name: say.holderCountsEarlier(node) },
  ]
}

function headOf(self: Self, say: Say): string[] {
  const { grant } = self.disk
  if (grant === null) return [say.neverGranted]
  const { node, token, backMs } = grant
  if (backMs !== null) return [say.givenBack(node), say.lastToken(token)]
  return [running(self) === null ? say.notGivenBack(node) : say.heldBy(node), say.lastToken(token)]
}

export function lockDrawing(self: Self, canvas: Canvas, say: Say): Drawing {
  const { left, rowPx } = sizesOf(canvas)
  const grant = self.disk.grant?.backMs === null ? self.disk.grant : null
  const middle = grant === null ? (['', say.free] as const) : middleOf(endOf(grant) - self.clockMs, say)
  const line = lineOf(self).map(({ node }) => node)
  const head = headOf(self, say)
  const y = canvas.isCompact ? 72 : 112
  const first = left + (canvas.isCompact ? 80 : 100)
  return {
    summary: `${[...head, middle.join(' ').trim(), line.length === 0 ? say.nobodyWaits : `${say.line} ${line.join(', ')}`].join('. ')}.`,
    marks: [
      ...ring(grant?.leaseMs ?? 1, grant === null ? [] : stretchesOf(self, grant, say), middle, canvas),
      ...beside(head, canvas),
      text([left, y], line.length === 0 ? say.nobodyWaits : say.line, {
        anchor: 'start',
        sizePx: rowPx,
        color: 'strong',
      }),
      ...line.map((id, at): Mark => ({ kind: 'node', at: [first + at * NODE_STEP_PX, y], id, own: false })),
    ],
  }
}
