// Draws a replica's decision: its own value and the value that a peer has sent, each with its version. The two stacks
// look alike, because the student must work out which is newer. The nodes stand where they do in the quorum picture.

import type { PlayText } from '#text/missions/quorum-store'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark } from '../../../sim/model/view/board.ts'
import {
  arrow,
  ellipse,
  mark,
  nodeMark,
  polygon,
  polyline,
  strong,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { comparisonOf, localValue } from '../replica.ts'
import type { StoreMessage } from '../replica.ts'
import type { Self } from '../state.ts'
import { columnIds, cylinder, fullHeightOf, layoutOf } from './quorum-picture.ts'
import type { Layout } from './quorum-picture.ts'

/** Returns a stack with its value on top, and its version in large type below. */
function stackShapes(layout: Layout, value: string, version: string, isOwn: boolean): BoardMark['shapes'] {
  const { size, radius, top, fontPx } = layout
  const height = fullHeightOf(layout)
  const outline = { stroke: 'stage', strokeWidth: size.isCompact ? 2 : 3 } as const
  const paint = { fill: isOwn ? 'accent' : 'ink', ...outline } as const
  return [
    polygon(cylinder(layout, 0, height - top), { fill: 'line', ...outline }),
    polygon(cylinder(layout, top - height, top), paint),
    ellipse([0, -height], radius, radius / 4, paint),
    text([0, top / 2 - height + radius / 4], value, strong(fontPx, isOwn ? 'on-accent' : 'ground')),
    text([0, (top - height) / 2 + radius / 4], `v${version}`, strong(Math.max(fontPx, Math.floor(radius / 1.8)))),
  ]
}

/** Returns an arrow from the top of the sender's stack to the top of the student's, with its label. */
function transferMarks(layout: Layout, senderColumn: number, label: string): BoardMark[] {
  const { size, xOf, baseY, radius, fontPx } = layout
  const [toX, fromX] = [xOf(0), xOf(senderColumn)]
  const endY = baseY - fullHeightOf(layout) - radius / 4 - 6
  const y = endY - 2 * fontPx
  const paint = { stroke: 'ink', strokeWidth: size.isCompact ? 2 : 3 } as const
  const path = polyline(
    [
      [fromX, endY],
      [fromX, y],
      [toX, y],
    ],
    paint,
  )
  return [
    mark('transfer', [0, 0], [path, ...arrow([toX, y], [toX, endY], paint)]),
    textMark('transfer label', [(fromX + toX) / 2, y - fontPx], label, strong(fontPx)),
  ]
}

/** Draws the store that a replica has received, beside the value that it holds. */
export function drawStore(self: Self, store: StoreMessage, context: PictureContext, t: PlayText): Board {
  const ids = columnIds(self)
  const layout = layoutOf(context.size, ids.length)
  const { size, xOf, baseY, nodeY, edges } = layout
  const comparison = comparisonOf(self, store)
  const { peer, key, own, ownVersion, sent, sentVersion } = comparison
  const senderColumn = ids.indexOf(peer)
  const isTie = localValue(self, key).version[0] === store.body.versionedValue.version[0]
  const styleOf = (id: NodeId) =>
    id === self.id
      ? ({ state: 'own', label: t.board.you } as const)
      : ({ state: id === peer ? 'known' : 'unknown' } as const)
  return {
    subject: key,
    summary: [t.board.comparison(comparison), ...(isTie ? [t.board.tie] : [])].join(' '),
    marks: [
      mark('own value', [xOf(0), baseY], stackShapes(layout, own, ownVersion, true)),
      mark('sent value', [xOf(senderColumn), baseY], stackShapes(layout, sent, sentVersion, false)),
      ...transferMarks(layout, senderColumn, t.board.sent({ key, value: sent })),
      ...ids.map((id, column) => nodeMark(id, [xOf(column), nodeY], context, styleOf(id))),
      ...(isTie ? [textMark('tie', [size.width / 2, edges[1] + 12], t.board.tie, { sizePx: layout.fontPx })] : []),
    ],
  }
}
