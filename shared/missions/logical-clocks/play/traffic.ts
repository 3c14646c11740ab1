// The chart of `logical-clocks`: what became of the copies of each operation. A short retransmission interval shows as
// duplicates, and a long one as operations that are held back behind a lost cause.

import type { PlayText } from '#text/missions/logical-clocks'
import type { Fact } from '../../../sim/model/facts.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import type { Chart } from '../../../sim/model/view/screen.ts'
import { line, mark, nodeMark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { cloneJson } from '../../../util/json.ts'
import { sumBy } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'
import type { LogicalClocksTypes, Self } from '../state.ts'
import { eventOf } from '../tracking.ts'
import { eventShapes, layoutOf } from './layout.ts'

/** How many operations the chart follows. */
const OPERATIONS_MAX = 6

/** How far an operation has got on its way into one node's log. */
type Transfer = { status: 'sent' | 'lost' | 'resent' | 'held' | 'delivered'; duplicates: number }

export type Traffic = {
  /** The latest operations, oldest first. */
  operations: { id: string; origin: NodeId; transfers: { [to: NodeId]: Transfer } }[]
  /** The number of messages that were not lost, and the sum of their delays. */
  arrivalCount: number
  totalDelayMs: number
}

/** Returns the mean time for a message and its reply. */
const roundTripMs = ({ arrivalCount, totalDelayMs }: Traffic): number =>
  100 * Math.round((2 * totalDelayMs) / Math.max(1, arrivalCount) / 100)

const hasArrived = ({ status }: Transfer): boolean => status === 'held' || status === 'delivered'

function fold(traffic: Traffic, fact: Fact<LogicalClocksTypes>): void {
  const transfersOf = (id: string) => traffic.operations.find(operation => operation.id === id)?.transfers ?? {}
  if (fact.kind === 'acted') {
    const event = eventOf(fact)
    if (event === null) return
    if (event.applies === null)
      traffic.operations = [...traffic.operations, { id: event.name, origin: fact.node, transfers: {} }].slice(
        -OPERATIONS_MAX,
      )
    const transfer = transfersOf(event.applies ?? event.name)[fact.node]
    if (transfer !== undefined) transfer.status = 'delivered'
  } else if (fact.kind === 'sent') {
    traffic.arrivalCount += fact.arrivals.length
    for (const delayMs of fact.arrivals) traffic.totalDelayMs += delayMs
    if (fact.body.kind !== 'operation') return
    const transfers = transfersOf(fact.body.entry.id)
    const isLost = fact.arrivals.length === 0
    const transfer = (transfers[fact.to] ??= { status: isLost ? 'lost' : 'sent', duplicates: 0 })
    if (transfer.status === 'lost' && !isLost) transfer.status = 'resent'
  } else if (fact.kind === 'delivered' && fact.body.kind === 'operation') {
    const transfer = transfersOf(fact.body.entry.id)[fact.node]
    if (transfer === undefined) return
    if (hasArrived(transfer)) transfer.duplicates++
    else transfer.status = 'held'
  }
}

/** Counts what is lost, held back and duplicated among these operations. */
export function countTransfers(operations: Traffic['operations']) {
  const transfers = operations.flatMap(operation => Object.values(operation.transfers))
  return {
    lost: transfers.filter(({ status }) => status === 'lost').length,
    held: transfers.filter(({ status }) => status === 'held').length,
    duplicates: sumBy(transfers, ({ duplicates }) => duplicates),
  }
}

export const createTrafficChart = (t: PlayText['traffic']): Chart<Traffic, Traffic> => ({
  metricIds: ['spreading', 'settled', 'messages'],
  init: () => ({ operations: [], arrivalCount: 0, totalDelayMs: 0 }),
  fold,
  data: cloneJson,
  task: () => ({ text: t.task, isMet: false }),
  outcome: traffic => t.outcome({ ms: roundTripMs(traffic) }),
  historyPanel: ({ operations }) => ({
    ...t.history,
    head: [t.columns.id, t.columns.lost, t.columns.held, t.columns.duplicates],
    rows: operations.map(operation => {
      const { lost, held, duplicates } = countTransfers([operation])
      return { key: operation.id, cells: [operation.id, lost, held, duplicates].map(String) }
    }),
  }),
})

// The board of `logical-clocks` at help level L3: the latest operations at every node, above two bars that compare the
// retransmission interval with the round trip.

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
