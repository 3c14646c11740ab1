// The board of `logical-clocks` at help level L3: the latest operations at every node, above two bars that compare the
// retransmission interval with the round trip.

import type { PlayText } from '#text/missions/logical-clocks'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import { line, mark, nodeMark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import type { Self } from '../state.ts'
import { eventShapes, layoutOf } from './layout.ts'
import { countTransfers, OPERATIONS_MAX, roundTripMs } from './traffic.ts'
import type { Traffic, Transfer } from './traffic.ts'

const WIDE = { nodeX: 156, left: 250, right: 1256, top: 60, bottom: 370, legendY: 432, barY: 478, barX: 480 }
const COMPACT = { nodeX: 18, left: 56, right: 386, top: 20, bottom: 212, legendY: 248, barY: 280, barX: 190 }
const STYLES = { sent: 'gap', resent: 'gap', lost: 'missed', held: 'pending', delivered: 'applied' } as const
/** The bars' scale covers at least this long. */
const SCALE_MS_MIN = 16_000

/** Draws the chart's data. The compact board has no room for words in the lanes, and relies on its legend. */
export function drawTraffic(
  self: Self,
  traffic: Traffic,
  { size, names }: PictureContext,
  { traffic: t }: PlayText,
): Board {
  const { nodeX, left, right, top, bottom, legendY, barY, barX } = size.isCompact ? COMPACT : WIDE
  const nodes = NODE_IDS.slice(0, self.peers.length + 1)
  const layout = layoutOf(size, nodes.length, false)
  const font = { ...strong(size.fontPxMin), anchor: 'start' } as const
  const note = (words: string) => (words === '' ? [] : [text([0.8 * layout.eventPx, 0], words, font)])
  const symbol = (id: string, status: Transfer['status']) =>
    eventShapes(layout, status === 'lost' ? '×' : id, STYLES[status])
  function noteOf({ status, duplicates }: Transfer): string {
    if (!size.isCompact && status !== 'sent' && status !== 'delivered') return t.status[status]
    return duplicates === 0 ? '' : `+${duplicates}`
  }
  const lanes = nodes.flatMap((node, lane) => {
    const y = top + (lane * (bottom - top)) / (nodes.length - 1)
    const state = node === self.id ? 'own' : 'known'
    return [
      nodeMark(node, [nodeX, y], { size, names: size.isCompact ? {} : names }, { state, nameSide: 'left' }),
      ...traffic.operations.map(({ id, origin, transfers }, column) => {
        const transfer = transfers[node] ?? { status: 'sent', duplicates: 0 }
        const shapes =
          origin === node ? eventShapes(layout, id, 'own') : [...symbol(id, transfer.status), ...note(noteOf(transfer))]
        return mark(`${id} at ${node}`, [left + (column * (right - left)) / OPERATIONS_MAX, y], shapes)
      }),
    ]
  })
  const counts = countTransfers(traffic.operations)
  const legend = [
    { shapes: symbol('', 'lost'), label: t.lost(counts) },
    { shapes: symbol('', 'held').slice(0, 1), label: t.held(counts) },
    { shapes: [text([0, 0], '+1', strong(size.fontPxMin))], label: t.duplicates(counts) },
  ]
  const intervalMs = self.disk.retransmitIntervalMs
  const tripMs = roundTripMs(traffic)
  const bars = [
    { ms: tripMs, label: traffic.arrivalCount === 0 ? t.noRoundTrip : t.roundTrip({ ms: tripMs }), fill: 'ink-2' },
    { ms: intervalMs, label: t.interval({ ms: intervalMs }), fill: 'accent' },
  ] as const
  const pxPerMs = (right - barX) / Math.max(SCALE_MS_MIN, ...bars.map(({ ms }) => ms))
  return {
    summary: [...legend, ...bars].map(({ label }) => `${label}.`).join(' '),
    marks: [
      ...lanes,
      mark(
        'rule',
        [nodeX, (bottom + legendY) / 2],
        [line([0, 0], [right - nodeX, 0], { stroke: 'edge', strokeWidth: 1 })],
      ),
      ...legend.map(({ shapes, label }, index) =>
        mark(
          `legend ${index}`,
          [nodeX + (index * (right - nodeX)) / legend.length, legendY],
          [...shapes, ...note(label)],
        ),
      ),
      ...bars.map(({ ms, label, fill }, row) =>
        mark(
          `bar ${row}`,
          [barX, barY + 1.6 * row * size.fontPxMin],
          [
            text([-10, 0], label, { ...font, anchor: 'end' }),
            rect([0, -size.fontPxMin / 2], Math.max(1, Math.round(ms * pxPerMs)), size.fontPxMin, { fill }),
          ],
        ),
      ),
    ],
  }
}
