// What an early commit risked, if no client noticed it: a later write at another node gets a lower timestamp.

import type { PlayText } from '#text/missions/truetime'
import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardColor, BoardMark } from '../../../sim/model/view/board.ts'
import type { DebriefPanel, ReviewedDecision } from '../../../sim/model/view/play.ts'
import { circle, line, mark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import type { Timestamp } from '../clock.ts'
import { intervalNow } from '../queries.ts'
import type { TrueTimeTypes } from '../state.ts'
import { intervalsOf, trueTimeOf } from './bets.ts'
import { PANEL } from './board.ts'

type Moment = Pick<ReviewedDecision<TrueTimeTypes>, 'self' | 'truth'>

const [LEFT_X, CENTRE_X, RIGHT_X] = [102, 195, 288]
const [WRITE_Y, AXIS_Y, OUTCOME_Y] = [76, 206, 276]
const [WRITE_WIDTH, WRITE_HEIGHT] = [176, 40]
const FONT_PX = 15

/** Returns the other owner whose `latest` is lowest. */
export const findLowestLatest = ({ self, truth }: Moment): { id: NodeId; latest: Timestamp } | undefined =>
  intervalsOf(truth)
    .flatMap(({ self: { id }, interval }) => (interval === null || id === self.id ? [] : [{ id, ...interval }]))
    .toSorted((a, b) => a.latest - b.latest)[0]

/** Draws the two writes in real-time order, with lines that cross on the way to their timestamps. */
function drawReversal(own: Timestamp, node: NodeId, lower: Timestamp, { pictures }: PlayText): BoardMark[] {
  const { risk } = pictures
  const drawWrite = (label: string, timestamp: Timestamp, fromX: number, toX: number, color: BoardColor): BoardMark =>
    mark(
      `write ${timestamp}`,
      [0, 0],
      [
        line([fromX, WRITE_Y + WRITE_HEIGHT / 2], [toX, AXIS_Y], { stroke: color, strokeWidth: 3 }),
        rect([fromX - WRITE_WIDTH / 2, WRITE_Y - WRITE_HEIGHT / 2], WRITE_WIDTH, WRITE_HEIGHT, {
          fill: 'ground',
          stroke: color,
        }),
        text([fromX, WRITE_Y], label, strong(FONT_PX, 'ink')),
        circle([toX, AXIS_Y], 7, { fill: color }),
        text([toX, AXIS_Y + 24], pictures.timestamp({ timestamp }), strong(FONT_PX, 'ink')),
      ],
    )
  return [
    mark('title', [CENTRE_X, PANEL.boundsY], [text([0, 0], risk.title, strong(FONT_PX))]),
    mark('axis', [0, AXIS_Y], [line([PANEL.left, 0], [PANEL.right, 0], { stroke: 'edge' })]),
    drawWrite(risk.first, own, LEFT_X, RIGHT_X, 'accent'),
    drawWrite(risk.second({ node }), lower, RIGHT_X, LEFT_X, 'fault'),
    mark('outcome', [CENTRE_X, OUTCOME_Y], [text([0, 0], risk.outcome({ node }), strong(FONT_PX, 'fault'))]),
  ]
}

/**
 * Pictures the risk of committing `timestamp` at this moment. If no other node's `latest` was lower, it supposes one
 * that the student could not rule out. Returns undefined if their `earliest` ruled out every lower timestamp.
 */
export function riskPanel(moment: Moment, timestamp: Timestamp, t: PlayText): DebriefPanel | undefined {
  const earliest = intervalNow(moment.self)?.earliest
  const other = findLowestLatest(moment)
  if (other === undefined || earliest === undefined || earliest >= timestamp) return undefined
  const isLower = other.latest < timestamp
  const lower = isLower ? other.latest : Math.floor((earliest + timestamp) / 2)
  const caption = isLower
    ? t.debrief.truth.couldBeLower({ trueTime: trueTimeOf(moment.truth), node: other.id, lower })
    : t.debrief.truth.couldHaveBeenLower({ node: other.id, latest: other.latest, lower })
  return {
    board: { summary: caption.replaceAll('**', ''), marks: drawReversal(timestamp, other.id, lower, t) },
    caption,
    isHypothetical: true,
  }
}
