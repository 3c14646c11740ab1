// The two kinds of picture in the debrief of `truetime`: one node's timeline, and every node's interval.

import type { PlayText } from '#text/missions/truetime'
import { COMPACT_BOARD, estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardMark } from '../../../sim/model/view/board.ts'
import type { DebriefPanel, ReviewedDecision } from '../../../sim/model/view/play.ts'
import { line, mark, nodeMark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import type { Timestamp } from '../clock.ts'
import type { TrueTimeTypes } from '../state.ts'
import { intervalsOf, trueTimeOf } from './bets.ts'
import { drawPanel, PANEL } from './board.ts'
import { drawAxis, keepInside, windowAround } from './timeline.ts'
import type { Timeline } from './timeline.ts'

export const panelOf = (timeline: Timeline, caption: string, t: PlayText): DebriefPanel => ({
  board: drawPanel(timeline, t.board),
  caption,
})

/** Draws every owner's interval, with true time, which none of them knew, and the timestamp of the decision. */
export function intervalsPanel(
  review: Pick<ReviewedDecision<TrueTimeTypes>, 'self' | 'truth'>,
  timestamp: Timestamp | undefined,
  caption: string,
  t: PlayText,
): DebriefPanel {
  const { self, truth } = review
  const size = COMPACT_BOARD
  const owners = intervalsOf(truth)
  const trueTime = trueTimeOf(truth)
  const ends = owners.flatMap(({ interval }) => (interval === null ? [] : [interval.earliest, interval.latest]))
  const window = windowAround([...ends, trueTime, timestamp ?? trueTime], { left: 40, right: PANEL.right })
  const { xOf } = window
  const pitch = (PANEL.axisY - PANEL.top) / owners.length
  const rows = owners.flatMap(({ self: { id }, interval }, index): BoardMark[] => {
    const y = PANEL.top + (index + 0.5) * pitch
    const node = nodeMark(id, [18, y], { size, names: {} }, { state: id === self.id ? 'own' : 'known' })
    if (interval === null) return [node]
    const width = xOf(interval.latest) - xOf(interval.earliest)
    return [node, mark(`interval ${id}`, [xOf(interval.earliest), y], [rect([0, -8], width, 16, { fill: 'beat' })])]
  })
  const name = t.pictures.trueTime({ timestamp: trueTime })
  const nameX = keepInside(xOf(trueTime), estimateTextWidth(name, 15), size)
  const label = timestamp === undefined ? undefined : { timestamp, content: t.pictures.timestamp({ timestamp }) }
  const pole = line([0, PANEL.top], [0, PANEL.axisY + 9], { stroke: 'accent', strokeWidth: 3, dash: 'dashed' })
  const marks = [
    ...drawAxis(window, PANEL.axisY, size, label),
    ...rows,
    ...(timestamp === undefined ? [] : [mark('timestamp', [xOf(timestamp), 0], [pole])]),
    mark(
      'true time',
      [xOf(trueTime), 0],
      [line([0, PANEL.top - 8], [0, PANEL.axisY], { stroke: 'ink', strokeWidth: 3 })],
    ),
    mark('true time label', [nameX, PANEL.boundsY], [text([0, 0], name, strong(15))]),
  ]
  return { board: { summary: caption.replaceAll('**', ''), marks }, caption }
}
