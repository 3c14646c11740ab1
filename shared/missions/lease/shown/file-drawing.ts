import { line, text } from '../../kit/drawing.ts'
import type { Canvas, Drawing, Mark, Point } from '../../../sim/model/view/drawing.ts'
import { countIn, isUndecided, messageOf } from '../state.ts'
import type { Self, Visit } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'

/** The highest token as a line that only climbs. Each read and write stands at its token: an old one below the line. */

type Say = LeaseWords['drawn']
/** `isServed` null: it waits for its answer. */
type Shown = Pick<Visit, 'from' | 'token' | 'count' | 'fence'> & { isServed: boolean | null }

/** In px, but for the most rows and columns. */
const SIZES = {
  wide: { top: 70, bottom: 232, rows: 4, columns: 7, headPx: 18 },
  compact: { top: 56, bottom: 138, rows: 3, columns: 5, headPx: 15 },
} as const
const AXIS_PX = 34

const highestOf = ({ token, fence }: Shown): number => Math.max(token, fence)
const tokensOf = (visits: readonly Shown[], fence: number): number[] =>
  [...new Set([fence, ...visits.flatMap(one => [one.token, highestOf(one)])])].toSorted((a, b) => b - a)

/** The letters that wait come last, the newest at the very end. */
function visitsOf(self: Self): Shown[] {
  const waiting = self.inbox.flatMap(message => {
    const call = messageOf(message, 'read', 'write')
    if (call === undefined || !isUndecided(self, call)) return []
    return { from: call.from, token: call.body.token, count: countIn(call.body), fence: self.disk.fence }
  })
  return [...self.memory.visits, ...waiting.slice(-2).map(one => ({ ...one, isServed: null }))]
}

function visitMarks({ from, count, isServed }: Shown, [x, y]: Point, say: Say): Mark[] {
  const packet: Mark = { kind: 'packet', at: [x, y], message: count === null ? 'read' : 'write' }
  const name = count === null ? say.reads(from) : `${from}: ${count}`
  if (isServed === false) return [{ ...packet, dim: true }, text([x, y - 24], name), text([x, y + 24], say.refused)]
  return [packet, text([x, y - 24], name, isServed === null ? { color: 'strong', sizePx: 15 } : {})]
}

export function fileDrawing(self: Self, { width, height, isCompact }: Canvas, say: Say): Drawing {
  const { top, bottom, rows, columns, headPx } = SIZES[isCompact ? 'compact' : 'wide']
  const { fence, count } = self.disk
  const visits = visitsOf(self).slice(-columns)
  while (tokensOf(visits, fence).length > rows) visits.shift()
  const tokens = tokensOf(visits, fence)
  const step = (width - AXIS_PX) / columns
  const yOf = (token: number): number =>
    bottom - ((bottom - top) * (tokens.length - 1 - tokens.indexOf(token))) / (rows - 1)
  const xOf = (at: number): number => width - step * (visits.length - at - 0.5)
  const answered = visits.filter(({ isServed }) => isServed !== null)
  const levels = [...answered.map(highestOf), fence]
  const across = (y: number): Point[] => [
    [AXIS_PX, y],
    [width, y],
  ]
  const stairs = levels.flatMap((token, at): Point[] => [
    [at === 0 ? AXIS_PX : xOf(Math.min(at, answered.length - 1)), yOf(token)],
    [at + 1 < answered.length ? xOf(at + 1) : at === answered.length ? width : xOf(at), yOf(token)],
  ])
  const now = xOf(answered.length)
  return {
    summary: `${say.highest(fence)}. ${say.fileHolds(count)}.`,
    marks: [
      text([0, 11], say.highest(fence), { anchor: 'start', sizePx: headPx, color: 'strong' }),
      text([width, 11], say.fileHolds(count), { anchor: 'end', sizePx: headPx }),
      ...tokens.flatMap(token => [
        text([12, yOf(token)], String(token), token === fence ? { sizePx: 18, color: 'strong' } : { sizePx: 15 }),
        line(across(yOf(token)), { dash: 'dotted' }),
      ]),
      line(stairs, { color: 'strong' }),
      ...(answered.length === visits.length
        ? []
        : [
            line(
              [
                [now - step / 2, top - 30],
                [now - step / 2, height],
              ],
              { color: 'own' },
            ),
            text([(now + xOf(visits.length - 1)) / 2, height - 7], say.waits, { color: 'strong' }),
          ]),
      ...visits.flatMap((visit, at) => visitMarks(visit, [xOf(at), yOf(visit.token)], say)),
    ],
  }
}
