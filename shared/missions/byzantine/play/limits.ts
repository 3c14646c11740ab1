// Two pictures of what one relay step cannot do, for the debrief. The first shows why three generals cannot tolerate a
// traitor (figures 1 and 2 of Lamport, Shostak and Pease, 1982). The second shows why two traitors need OM(2).

import type { PlayText } from '#text/missions/byzantine'
import { majorityOf } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardMark, BoardSize, Point } from '../../../sim/model/view/board.ts'
import type { Illustration } from '../../../sim/model/view/play.ts'
import {
  arrow,
  centredRect,
  line,
  mark,
  nodeMark,
  nodeRadius,
  rect,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import type { Order } from '../state.ts'
import { drawIcon, drawMask, ORDER_COLORS } from './icons.ts'
import { lanePaint, maskMark } from './layout.ts'

type Text = PlayText['limits']

const drawGeneral = (id: NodeId, at: Point, size: BoardSize): BoardMark =>
  nodeMark(id, at, { size, names: {} }, { state: 'known' })

const headingFont = ({ isCompact }: BoardSize) => strong(isCompact ? 14 : 26)

/** Draws the marks of one half of a picture, `offsetX` px to the right, with keys of their own. */
const placed = (offsetX: number, marks: readonly BoardMark[]): BoardMark[] =>
  marks.map(({ key, at: [x, y], shapes }) => mark(`${key} ${offsetX}`, [x + offsetX, y], shapes))

/** Draws a message as an arrow between two generals, with its order halfway. */
function drawMessage(key: string, [x0, y0]: Point, [x1, y1]: Point, order: Order, size: BoardSize): BoardMark[] {
  const pointAt = (share: number): Point => [x0 + (x1 - x0) * share, y0 + (y1 - y0) * share]
  const icon = { content: order }
  return [
    mark(`arrow ${key}`, [0, 0], arrow(pointAt(0.14), pointAt(0.86), lanePaint(icon, size), size.isCompact ? 9 : 16)),
    mark(`message ${key}`, pointAt(0.48), drawIcon(icon, size.isCompact ? 28 : 56, size)),
  ]
}

/** Draws a battle in which B orders A to attack, and C relays retreat. Only the order to C depends on the traitor. */
function drawThreeGenerals(traitor: 'B' | 'C', size: BoardSize, t: Text['three']): BoardMark[] {
  const { reach, titleY, topY, bottomY, votesY, verdictY, iconPx } = size.isCompact
    ? { reach: 66, titleY: 18, topY: 66, bottomY: 190, votesY: 244, verdictY: 292, iconPx: 28 }
    : { reach: 170, titleY: 28, topY: 104, bottomY: 330, votesY: 416, verdictY: 492, iconPx: 56 }
  const at = { B: [0, topY], A: [-reach, bottomY], C: [reach, bottomY] } as const
  const font = headingFont(size)
  return [
    mark('texts', [0, 0], [text([0, titleY], t.titles[traitor], font), text([0, verdictY], t.verdicts[traitor], font)]),
    ...drawMessage('B A', at.B, at.A, 'attack', size),
    ...drawMessage('B C', at.B, at.C, traitor === 'B' ? 'retreat' : 'attack', size),
    ...drawMessage('C A', at.C, at.A, 'retreat', size),
    ...Object.entries(at).map(([id, point]) => drawGeneral(id, point, size)),
    maskMark('mask', traitor === 'B' ? at.B : [reach + 2 * nodeRadius(size), bottomY], size),
    mark(
      'held',
      [0, votesY],
      [
        centredRect(2.4 * reach, 1.4 * iconPx, { fill: 'ground', stroke: 'accent' }, 8),
        text([0, 0], t.holds, { ...font, anchor: 'end' }),
      ],
    ),
    mark('own vote', [0.9 * iconPx, votesY], drawIcon({ content: 'attack' }, iconPx, size)),
    mark('relayed vote', [2 * iconPx, votesY], drawIcon({ content: 'retreat' }, iconPx, size)),
  ]
}

function threeGenerals(size: BoardSize, { three: t }: Text): Illustration {
  const centre = size.width / 2
  const offset = size.isCompact ? 96 : 300
  const marks = [
    ...placed(centre - offset, drawThreeGenerals('C', size, t)),
    mark('divider', [centre, 0], [line([0, 8], [0, size.height - 8], { stroke: 'line' })]),
    ...placed(centre + offset, drawThreeGenerals('B', size, t)),
  ]
  return { headline: t.headline, board: { summary: t.summary, marks }, notes: t.notes }
}

/** What the traitors tell each loyal lieutenant: the commander B as its order, and the lieutenant G as its relay. */
const LIES_OF_TWO: readonly { id: NodeId; fromB: Order; fromG: Order }[] = [
  { id: 'A', fromB: 'attack', fromG: 'attack' },
  { id: 'C', fromB: 'attack', fromG: 'attack' },
  { id: 'D', fromB: 'attack', fromG: 'retreat' },
  { id: 'E', fromB: 'retreat', fromG: 'retreat' },
  { id: 'F', fromB: 'retreat', fromG: 'retreat' },
]

const majority = (votes: readonly Order[]): Order =>
  votes.filter(vote => vote === 'attack').length >= majorityOf(votes.length) ? 'attack' : 'retreat'

/**
 * Draws a row for each loyal lieutenant: what the loyal ones relayed, the vote that it counts for G, and its army. In
 * the second step they relay what G told them, and the majority of that is G's vote.
 */
function drawRelayStep(step: 'first' | 'second', size: BoardSize, t: Text['two']): BoardMark[] {
  const { cell, pitch, titleY, top } = size.isCompact
    ? { cell: 20, pitch: 38, titleY: 14, top: 84 }
    : { cell: 62, pitch: 66, titleY: 24, top: 138 }
  const orders = LIES_OF_TWO.map(({ fromB }) => fromB)
  const relayed = step === 'first' ? orders : LIES_OF_TWO.map(({ fromG }) => fromG)
  const rows = LIES_OF_TWO.map(({ id, fromG }) => {
    const voteOfG = step === 'first' ? fromG : majority(relayed)
    return { id, voteOfG, army: majority([...orders, voteOfG]) }
  })
  const [voteX, armyX] = [5.8 * cell, 7.3 * cell]
  const [lettersY, height] = [top - 0.8 * size.fontPxMin, pitch * rows.length]
  const font = { sizePx: size.fontPxMin }
  const isSplit = new Set(rows.map(({ army }) => army)).size > 1
  const verdictFont = strong(headingFont(size).sizePx, isSplit ? 'fault' : ORDER_COLORS.retreat.line)
  const shapes = [
    text([4 * cell, titleY], t.titles[step], headingFont(size)),
    text([0, lettersY - 1.7 * size.fontPxMin], t.relayed[step], { ...font, anchor: 'start' }),
    ...rows.map(({ id }, column) => text([(column + 0.5) * cell, lettersY], id, font)),
    text([voteX, lettersY], 'G', strong(size.fontPxMin)),
    rect([0, top], 5 * cell, height, { fill: 'ground' }, 6),
    rect([voteX - 0.6 * cell, top], 1.2 * cell, height, { fill: 'ground', stroke: 'accent' }, 6),
    text([8 * cell, top + height + 1.5 * size.fontPxMin], t.verdicts[step], { ...verdictFont, anchor: 'end' }),
    ...(size.isCompact ? [] : [text([armyX, lettersY], t.army, font)]),
  ]
  const icons = rows.flatMap(({ id, voteOfG, army }, row) => {
    const iconAt = (x: number, content: Order, share = 0.8): BoardMark =>
      mark(`vote ${id} ${x}`, [x, top + (row + 0.5) * pitch], drawIcon({ content }, share * cell, size))
    return [
      ...relayed.map((order, column) => iconAt((column + 0.5) * cell, order)),
      iconAt(voteX, voteOfG),
      iconAt(armyX, army, size.isCompact ? 1.2 : 0.9),
    ]
  })
  const generals = rows.map(({ id }, row) =>
    drawGeneral(id, [-1.3 * nodeRadius(size), top + (row + 0.5) * pitch], size),
  )
  const mask = mark('mask', [voteX, lettersY - 1.7 * size.fontPxMin], drawMask(0.7 * nodeRadius(size)))
  return [mark('table', [0, 0], shapes), mask, ...icons, ...(step === 'first' || !size.isCompact ? generals : [])]
}

function twoTraitors(size: BoardSize, { two: t }: Text): Illustration {
  const [firstX, secondX] = size.isCompact ? [40, 220] : [130, 790]
  const marks = [
    ...placed(firstX, drawRelayStep('first', size, t)),
    ...placed(secondX, drawRelayStep('second', size, t)),
  ]
  return { headline: t.headline, board: { summary: t.summary, marks }, notes: t.notes }
}

/** Returns both pictures after an ordinary round. After a start position, it returns only the one about it, if any. */
export function illustrateLimits(size: BoardSize, position: string | undefined, t: Text): Illustration[] {
  return Object.entries({ 'three-generals': threeGenerals, 'two-traitors': twoTraitors })
    .filter(([id]) => position === undefined || id === position)
    .map(([, illustrate]) => illustrate(size, t))
}
