import { assert } from '#shared/sim/model/assert.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { selectForDisplay } from '#shared/consistency/verdict.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import { sum } from '#shared/util/arithmetic.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { estimateTextWidth } from './text.ts'

/** Maximum number of witness operations drawn. A diagram with more is unreadable. */
const WITNESS_BARS_MAX = 30
const NEIGHBOURS_MAX = 12
/** Clients outside the witness get rows only up to this total, which fits the projector view without scrolling. */
const ROWS_MAX = 9
/** Width reserved for an operation's number before its label, in px. */
export const NUMBER_WIDTH = 26
/** Total horizontal padding around a label, in px. */
export const LABEL_PADDING = 14

/**
 * Sizes in px. `label` and `neighbour` are the font sizes for witness operations and for the others, `gap` is the
 * minimum distance between events, and `neighbourMax` caps the width reserved for a non-witness label.
 */
interface Spacing {
  label: number
  neighbour: number
  gap: number
  neighbourMax: number
}
/**
 * The first spacing that fits is used, or else the last. Non-witness labels are truncated to make room for the witness.
 */
const SPACINGS: readonly Spacing[] = [
  { label: 14, neighbour: 12, gap: 14, neighbourMax: 240 },
  { label: 14, neighbour: 12, gap: 12, neighbourMax: 80 },
  { label: 12, neighbour: 11, gap: 6, neighbourMax: 46 },
]

/** One operation in the diagram. */
export interface OperationBar {
  operation: Operation
  /** The 1-based number in invocation order, or null if the operation is not in the witness. */
  number: number | null
  /** The key to show above the label, if the witness spans several keys. */
  key: string | null
  label: string
  /**
   * The position of the response in the original history, even if the witness treats the operation as unanswered. Null
   * if there was no response.
   */
  ret: number | null
  /** True if the operation completed, but the violation remains even if it took effect later or never. */
  relaxed: boolean
  fromX: number
  toX: number
  /**
   * The lane within the client's row, from 0. A client needs several if it continued after an indeterminate operation.
   */
  lane: number
}

interface Row {
  client: number
  bars: OperationBar[]
  lanes: number
}
export interface DiagramLayout {
  rows: Row[]
  bars: OperationBar[]
  spacing: Spacing
  witnessOmitted: number
  neighboursOmitted: number
}

/**
 * Lays out the witness and the operations concurrent with it between `fromX` and `toX`, with one row per client. Events
 * keep their order but are spaced to fit the labels, because a true time scale would hide most of them. O(n log n).
 */
export function computeLayout(
  witness: Witness,
  history: History,
  model: Model,
  fromX: number,
  toX: number,
): DiagramLayout {
  const originals = new Map(history.operations.map(operation => [operation.id, operation]))
  const retOf = (operation: Operation): number | null => (originals.get(operation.id) ?? operation).ret
  const numbered = selectForDisplay(witness.operations, WITNESS_BARS_MAX)
  const drawn = numbered.map(({ operation }) => operation)
  const toBar = (operation: Operation, number: number | null): OperationBar => ({
    operation,
    number,
    key: keyLabel(operation, witness, model),
    label: `${operation.status === 'fail' ? 'failed: ' : ''}${model.describe(operation)}`,
    ret: retOf(operation),
    relaxed: operation.ret === null && retOf(operation) !== null,
    fromX: 0,
    toX: 0,
    lane: 0,
  })
  const { chosen, omitted } = selectNeighbours(witness, drawn, retOf, history, model)
  const bars = [
    ...numbered.map(({ operation, number }) => toBar(operation, number)),
    ...chosen.map(operation => toBar(operation, null)),
  ].sort((a, b) => a.operation.call - b.operation.call)
  const spacing = placeEvents(bars, fromX, toX)
  return {
    rows: rowsOf(bars),
    bars,
    spacing,
    witnessOmitted: witness.operations.length - drawn.length,
    neighboursOmitted: omitted,
  }
}

/** Returns the key to show above a label, or null if the witness has only one key or the label already names it. */
function keyLabel(operation: Operation, { partition }: Pick<Witness, 'partition'>, model: Model): string | null {
  return partition !== null || model.describe(operation) !== model.describe({ ...operation, key: null })
    ? null
    : operation.key
}

/**
 * Selects other operations on the same object during the witness's time span, nearest first. Failed operations had no
 * effect and are omitted. `omitted` counts the candidates that did not fit.
 */
function selectNeighbours(
  witness: Witness,
  drawn: readonly Operation[],
  retOf: (operation: Operation) => number | null,
  history: History,
  model: Model,
): { chosen: Operation[]; omitted: number } {
  const ids = new Set(witness.operations.map(({ id }) => id))
  const spans = drawn.map(operation => ({ from: operation.call, to: retOf(operation) ?? operation.call }))
  const from = Math.min(...spans.map(span => span.from))
  const to = Math.max(...spans.map(span => span.to))
  const distance = (operation: Operation): number =>
    Math.min(...spans.map(span => Math.max(0, operation.call - span.to, span.from - (operation.ret ?? operation.call))))
  const all = history.operations
    .filter(
      operation =>
        operation.status !== 'fail' &&
        !ids.has(operation.id) &&
        operation.call < to &&
        (operation.ret ?? operation.call) > from &&
        (witness.partition === null || model.partition(operation) === witness.partition),
    )
    .map(operation => ({ operation, gap: distance(operation) }))
    .sort((a, b) => a.gap - b.gap || a.operation.call - b.operation.call)
  const clients = new Set(drawn.map(({ client }) => client))
  const chosen: Operation[] = []
  for (const { operation } of all) {
    if (chosen.length === NEIGHBOURS_MAX) break
    if (!clients.has(operation.client) && clients.size >= ROWS_MAX) continue
    clients.add(operation.client)
    chosen.push(operation)
  }
  return { chosen, omitted: all.length - chosen.length }
}

const textWidth = ({ key, label }: OperationBar, size: number): number =>
  Math.max(estimateTextWidth(label, size, true), key === null ? 0 : estimateTextWidth(key, size, true))

/**
 * Sets each bar's `fromX` and `toX`, preserving event order and fitting the labels if the width allows. Returns the
 * spacing used.
 */
function placeEvents(bars: readonly OperationBar[], fromX: number, toX: number): Spacing {
  const events = [
    ...new Set(bars.flatMap(({ operation, ret }) => (ret === null ? [operation.call] : [operation.call, ret]))),
  ].sort((a, b) => a - b)
  const order = new Map(events.map((position, n) => [position, n]))
  const spans = bars
    .map(bar => ({
      bar,
      start: order.get(bar.operation.call) ?? 0,
      // An operation without a response extends to the right edge.
      end: bar.ret === null ? events.length : (order.get(bar.ret) ?? events.length),
    }))
    .sort((a, b) => a.end - b.end)
  const gapsWith = ({ label, neighbour, gap, neighbourMax }: Spacing): number[] => {
    const gaps = events.map(() => gap)
    for (const { bar, start, end } of spans) {
      const need =
        bar.number === null
          ? Math.min(neighbourMax, textWidth(bar, neighbour) + LABEL_PADDING)
          : textWidth(bar, label) + LABEL_PADDING + NUMBER_WIDTH
      const have = gaps.slice(start, end).reduce((sum, item) => sum + item, 0)
      for (let n = start; n < end; n++) gaps[n] = (gaps[n] ?? 0) + Math.max(0, need - have) / (end - start)
    }
    return gaps
  }
  const spacing = SPACINGS.find(item => sum(gapsWith(item)) <= toX - fromX) ?? SPACINGS.at(-1)
  assert(spacing !== undefined, 'no spacing fits')
  const gaps = gapsWith(spacing)
  const scale = (toX - fromX) / sum(gaps)
  const eventXs = [fromX]
  for (const gap of gaps) eventXs.push((eventXs.at(-1) ?? fromX) + gap * scale)
  for (const { bar, start, end } of spans) {
    bar.fromX = eventXs[start] ?? fromX
    bar.toX = eventXs[end] ?? toX
  }
  return spacing
}

/** Groups the bars into rows sorted by client, and assigns overlapping bars of one client to separate lanes. */
function rowsOf(bars: readonly OperationBar[]): Row[] {
  const rows = [...groupBy(bars, bar => bar.operation.client)].map(([client, ownBars]) => {
    const laneEnds: number[] = []
    for (const bar of ownBars) {
      const free = laneEnds.findIndex(x => x <= bar.fromX)
      bar.lane = free < 0 ? laneEnds.length : free
      laneEnds[bar.lane] = bar.toX
    }
    return { client, bars: ownBars, lanes: laneEnds.length }
  })
  return rows.sort((a, b) => a.client - b.client)
}
