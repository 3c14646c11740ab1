// The parts that every board of `crdt` has: the nodes, of which some may be silent, and the legend.

import type { PlayText } from '#text/missions/crdt'
import type { BoardMark, BoardSize, Point, Shape } from '../../../sim/model/view/board.ts'
import { line, mark, nodeMark, packet, strong, text } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { protocol } from '../protocol.ts'
import { silentPeersOf } from '../state.ts'
import type { Self } from '../state.ts'
import { checkButton, liveTag, outlinedTag, removedTag } from './shapes.ts'

const OWN_X = 1_128
const PEER_X = 1_268

/** Draws the link to a peer. That to a silent peer is dotted and crossed out. */
function linkShapes([x0, y0]: Point, [x1, y1]: Point, isSilent: boolean): Shape[] {
  const along = (share: number): Point => [x0 + share * (x1 - x0), y0 + share * (y1 - y0)]
  if (!isSilent) return [line(along(0.22), along(0.78), { stroke: 'ink-3' })]
  const [x, y] = along(0.5)
  return [
    line(along(0.22), along(0.78), { stroke: 'ink-3', dash: 'dotted' }),
    ...[-9, 9].map(dx => line([x + dx, y - 9], [x - dx, y + 9], { stroke: 'ink', strokeWidth: 4 })),
  ]
}

/** Draws the nodes, between which the messages travel: at the right of a wide board, and on top of a compact one. */
export function drawNodes(self: Self, context: PictureContext, t: PlayText): BoardMark[] {
  const { width, height, isCompact } = context.size
  const { id, peers } = self
  const silent = silentPeersOf(self)
  const spacing = Math.min(96, 420 / peers.length)
  const ownAt: Point = [OWN_X, height / 2 - 16]
  return [id, ...peers].toSorted().flatMap((node, seat, nodes) => {
    const compactAt: Point = [((seat + 0.5) * width) / nodes.length, 18]
    if (node === id) return [nodeMark(id, isCompact ? compactAt : ownAt, context, { state: 'own', label: t.board.you })]
    const silentMs = silent.find(({ peer }) => peer === node)?.silentMs
    const state = silentMs === undefined ? 'known' : 'unknown'
    if (isCompact)
      return [nodeMark(node, compactAt, context, { state, label: silentMs === undefined ? undefined : t.board.silent })]
    const at: Point = [PEER_X, ownAt[1] + (peers.indexOf(node) - (peers.length - 1) / 2) * spacing]
    const label = silentMs === undefined ? undefined : t.board.silentFor({ silentMs })
    return [
      mark(`link ${node}`, [0, 0], linkShapes(ownAt, at, silentMs !== undefined)),
      nodeMark(node, at, context, { state, label }),
    ]
  })
}

/** Explains the row of numbers, the kinds of tag and the messages. A compact board has room for only some of these. */
export function drawLegend(
  { isCompact, fontPxMin }: BoardSize,
  hasCover: boolean,
  { board: t }: PlayText,
): BoardMark[] {
  const y = isCompact ? 308 : 492
  const icon = { width: isCompact ? 14 : 22, height: isCompact ? 18 : 27, fontPx: fontPxMin }
  const entry = (key: string, x: number, shapes: Shape[], label: string): BoardMark =>
    mark(
      `legend ${key}`,
      [x, y],
      [...shapes, text([0.9 * icon.width, 0], label, { sizePx: fontPxMin, anchor: 'start' })],
    )
  const vectorFont = { ...strong(fontPxMin, 'ink-2'), anchor: 'start' } as const
  const coverLabel = isCompact ? t.shortCover : t.cover
  const wideOnly = [
    entry('live', 490, liveTag(icon, '', 'accent'), t.liveTag),
    entry('message', OWN_X, packet(protocol.messages.state.family, '', icon.width, fontPxMin), t.message),
  ]
  return [
    mark('legend vector', [isCompact ? 14 : 84, y], [text([0, 0], isCompact ? t.shortVector : t.vector, vectorFont)]),
    entry('removed', isCompact ? 172 : 720, removedTag(icon, ''), t.removedTag),
    entry(
      'unseen',
      isCompact ? 310 : 930,
      hasCover ? checkButton(icon) : outlinedTag(icon, '', 'dashed'),
      hasCover ? coverLabel : t.notSeen,
    ),
    ...(isCompact ? [] : wideOnly),
  ]
}
