// Lays an overview out in a given width. Lengths are in the units of the drawing's view box, in which text is
// `FONT` high.

import { formatClock } from '#shared/i18n/format.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/lanes'
import { textWidth } from '../sequence/geometry.ts'
import type { Mark, MistakeMark, Overview, Shade, Span, StateSpan } from './overview.ts'

export const FONT = 13
export const MARK_HEIGHT = 16
/** The space on each side of a label. */
export const PADDING = 4
const LANE_HEIGHT = 21
/** Below a lane, with room for the line of a fault. */
const LANE_GAP = 5
const INTERCEPT_SPACING = 4
const ROW_GAP = 2
const AXIS_HEIGHT = 18
const LEGEND_LINE_HEIGHT = 20
const LEGEND_GLYPH_WIDTH = 22
/** Half of a tick's label, and of a mark at the round's end. */
const RIGHT_MARGIN = 18
/** A row's heading takes at most this share of the width. */
const GUTTER_SHARE_MAX = 0.28
/** The least width of a fault's band, with the gap to the next. */
const BAND_WIDTH_MIN = 8
/** The most rows that overlapping faults take. A drawing of a single node's lane has one row of faults. */
const FAULT_ROWS_MAX = 4
const TICK_SPACING_MIN = 56
const TICK_INTERVALS_MS = [1_000, 5_000, 10_000, 30_000, 60_000, 120_000, 300_000, 600_000, 1_800_000]
const TICKS_MAX = 10
/** In a narrower drawing, the legend also uses the room below the headings. */
const NARROW_WIDTH = 600

export interface Box {
  x: number
  y: number
  width: number
  height: number
}

/** A span's box. `label` is null if no text fits. */
interface Bar extends Box, Pick<Span, 'id' | 'text'> {
  kind: StateSpan['fill'] | 'fault'
  label: { x: number; text: string } | null
}

export type MarkKind = 'mistake' | 'harm' | 'violation' | 'served' | 'unserved'

/** Marks that would touch, drawn as one around `x` and `y`. `id` and `text` are those of one of them. */
export interface MarkGroup extends Pick<Mark, 'id' | 'text'> {
  kind: MarkKind
  x: number
  y: number
  width: number
  count: number
}

interface LegendItem {
  kind: MarkKind | Shade | 'hit' | 'intercepted'
  text: string
}

export interface LanesLayout {
  width: number
  height: number
  /** Where time runs. It reaches down to the axis. */
  track: Box
  headings: { y: number; text: string; node?: NodeId }[]
  bars: Bar[]
  /** The lines below the lanes that a fault hit. */
  hits: Box[]
  /** The points below the lanes at which the adversary took a message. */
  intercepts: { x: number; y: number }[]
  marks: MarkGroup[]
  ticks: { x: number; text: string }[]
  legend: (LegendItem & { x: number; y: number })[]
}

export interface LayoutOptions {
  width: number
  /** Limits the drawing to this node's lane, the faults that mark it, and the violations. */
  onlyNode?: NodeId | undefined
  names?: { readonly [node: NodeId]: string | undefined } | undefined
}

/**
 * Puts each band in the first row in which it touches no earlier band. If there is none, the band that ends first grows
 * to include it, and lists it in `others`.
 */
export function placeBands<B extends Pick<Span, 'fromMs' | 'toMs'>>(
  bands: readonly B[],
  msPerUnit: number,
  rowsMax: number,
): { band: B; row: number; toMs: number; others: B[] }[] {
  const placed: ReturnType<typeof placeBands<B>> = []
  const lastInRow: typeof placed = []
  for (const band of bands) {
    const free = lastInRow.findIndex(
      last => Math.max(last.toMs, last.band.fromMs + BAND_WIDTH_MIN * msPerUnit) <= band.fromMs,
    )
    const row = free === -1 ? lastInRow.length : free
    const joined = row < rowsMax ? undefined : lastInRow.toSorted((a, b) => a.toMs - b.toMs)[0]
    if (joined === undefined) placed.push((lastInRow[row] = { band, row, toMs: band.toMs, others: [] }))
    else {
      joined.toMs = Math.max(joined.toMs, band.toMs)
      joined.others.push(band)
    }
  }
  return placed
}

/** Returns a text, or as much of it as fits before an ellipsis. */
function truncate(text: string, width: number): string {
  if (textWidth(text, FONT) <= width) return text
  const characters = Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment)
  while (characters.length > 0 && textWidth(`${characters.join('')}…`, FONT) > width) characters.pop()
  return characters.length === 0 ? '' : `${characters.join('').trimEnd()}…`
}

/** A mistake and a violation have a glyph, and a number if they are several. Requests have only their number. */
export function markWidth(kind: MarkKind, count: number): number {
  const digits = textWidth('0', FONT) * String(count).length
  return kind === 'served' || kind === 'unserved' ? digits + 7 : MARK_HEIGHT + (count > 1 ? digits + 2 : 0)
}

/** Counts together the marks that would touch. A group stands for its first mark, or its first harmful one. */
function groupMarks(
  kind: MarkKind,
  marks: readonly MistakeMark[],
  y: number,
  xOf: (atMs: SimMs) => number,
): MarkGroup[] {
  const groups: { first: MistakeMark; x: number; count: number }[] = []
  const touch = (a: (typeof groups)[number], b: typeof a): boolean =>
    b.x - a.x < (markWidth(kind, a.count) + markWidth(kind, b.count)) / 2 + ROW_GAP
  for (const first of marks) {
    let group = { first, x: xOf(first.atMs), count: 1 }
    // A group that grows wider may come to touch the one before it.
    for (let last = groups.at(-1); last !== undefined && touch(last, group); last = groups.at(-1)) {
      const isWorse = group.first.isHarmful === true && last.first.isHarmful !== true
      group = { first: isWorse ? group.first : last.first, x: last.x, count: last.count + group.count }
      groups.pop()
    }
    groups.push(group)
  }
  return groups.map(({ first: { id, atMs, text, isHarmful }, x, count }) => ({
    kind: isHarmful === true ? 'harm' : kind,
    id,
    x,
    y,
    count,
    width: markWidth(kind, count),
    text: texts.mark({ atMs, text, more: count - 1 }),
  }))
}

/** Returns the first of some texts that fits in a bar beside its marks, in the earliest gap that holds it. */
function placeLabel({ x, width }: Box, choices: readonly string[], marks: readonly MarkGroup[]): Bar['label'] {
  const inside = marks.filter(mark => mark.x + mark.width / 2 > x && mark.x - mark.width / 2 < x + width)
  const starts = [x, ...inside.map(mark => mark.x + mark.width / 2)]
  const ends = [...inside.map(mark => mark.x - mark.width / 2), x + width]
  for (const text of choices.filter(choice => choice !== '')) {
    const needed = textWidth(text, FONT) + 1.5 * PADDING
    const start = starts.find((from, index) => from + needed <= (ends[index] ?? 0))
    if (start !== undefined) return { x: start + PADDING, text }
  }
  return null
}

function layOutTicks(endMs: SimMs, { x, width }: Pick<Box, 'x' | 'width'>): LanesLayout['ticks'] {
  const countMax = Math.min(TICKS_MAX, width / TICK_SPACING_MIN)
  const intervalMs = TICK_INTERVALS_MS.find(ms => endMs / ms < countMax) ?? endMs
  return Array.from({ length: Math.floor(endMs / intervalMs) + 1 }, (_, n) => ({
    x: x + (width * n * intervalMs) / endMs,
    text: formatClock(n * intervalMs, 'm:ss'),
  }))
}

/** Places a legend's items in as many lines as they need. */
function layOutLegend(items: readonly LegendItem[], left: number, top: number, width: number): LanesLayout['legend'] {
  let x = left
  let y = top + LEGEND_LINE_HEIGHT / 2
  return items.map(({ kind, text: fullText }) => {
    const text = truncate(fullText, width - left - LEGEND_GLYPH_WIDTH)
    const itemWidth = LEGEND_GLYPH_WIDTH + textWidth(text, FONT)
    if (x > left && x + itemWidth > width) [x, y] = [left, y + LEGEND_LINE_HEIGHT]
    const item = { kind, x, y, text }
    x += itemWidth + 4 * PADDING
    return item
  })
}

/** Lays out an overview. A row without contents is left out. */
export function layOutLanes(overview: Overview, { width, onlyNode, names = {} }: LayoutOptions): LanesLayout {
  const endMs = Math.max(1, overview.endMs)
  const isWhole = onlyNode === undefined
  const lanes = overview.lanes.filter(({ node }) => isWhole || node === onlyNode)
  const requests = isWhole ? overview.requests : []
  const faults = overview.faults.filter(({ nodes }) => isWhole || lanes.length === 0 || nodes.includes(onlyNode))
  const titleOf = (node: NodeId): string => `${node} ${names[node] ?? ''}`.trim()
  const rowTitles = isWhole ? [texts.faults, texts.clients, overview.violations.length > 0 ? texts.violations : ''] : []
  const nameWidths = lanes.map(({ node }) => Math.min(textWidth(titleOf(node), FONT), width * GUTTER_SHARE_MAX))
  const gutter = Math.max(0, ...nameWidths, ...rowTitles.map(title => textWidth(title, FONT)))
  const left = gutter + RIGHT_MARGIN
  const trackWidth = Math.max(1, width - left - RIGHT_MARGIN)
  const xOf = (atMs: SimMs): number => left + (trackWidth * Math.min(atMs, endMs)) / endMs
  const boxOf = (
    { fromMs, toMs }: Pick<Span, 'fromMs' | 'toMs'>,
    y: number,
    height: number,
    widthMin: number,
  ): Box => ({
    x: xOf(fromMs),
    y,
    width: Math.max(widthMin, xOf(toMs) - xOf(fromMs)),
    height,
  })
  const layout: Pick<LanesLayout, 'headings' | 'bars' | 'hits' | 'intercepts' | 'marks'> = {
    headings: [],
    bars: [],
    hits: [],
    intercepts: [],
    marks: [],
  }
  let top = ROW_GAP
  const addHeading = (text: string, height: number): void =>
    void (isWhole && layout.headings.push({ y: top + height / 2, text }))

  const bands = placeBands(faults, endMs / trackWidth, isWhole ? FAULT_ROWS_MAX : 1)
  for (const [index, { band, row, toMs, others }] of bands.entries()) {
    const box = boxOf({ ...band, toMs }, top + row * (MARK_HEIGHT + ROW_GAP), MARK_HEIGHT, BAND_WIDTH_MIN / 2)
    const all = [band, ...others].map(fault => fault.text)
    const text = others.length === 0 ? band.text : texts.joinedFaults({ count: all.length, faults: all })
    const next = bands.find((other, otherIndex) => otherIndex > index && other.row === row)
    const gap = { ...box, x: box.x + box.width, width: xOf(next?.band.fromMs ?? endMs) - box.x - box.width }
    const shortText = box.width > 3 * FONT ? truncate(text, box.width - 2 * PADDING) : ''
    // The label of a short band stands behind it, if its row is free there.
    const label = placeLabel(box, [text], []) ?? placeLabel(gap, [text], []) ?? placeLabel(box, [shortText], [])
    layout.bars.push({ ...box, kind: 'fault', id: band.id, text, label })
  }
  if (bands.length > 0) {
    addHeading(texts.faults, MARK_HEIGHT)
    top += (1 + Math.max(...bands.map(({ row }) => row))) * (MARK_HEIGHT + ROW_GAP) + ROW_GAP
  }

  for (const { node, states, mistakes, interceptedMs } of lanes) {
    const y = top + LANE_HEIGHT / 2
    const marks = groupMarks('mistake', mistakes, y, xOf)
    layout.headings.push({ y, text: truncate(titleOf(node), gutter), node })
    layout.marks.push(...marks)
    for (const { id, text, shortText, fill, ...span } of states) {
      const box = boxOf(span, top, LANE_HEIGHT, 1)
      layout.bars.push({ ...box, kind: fill, id, text, label: placeLabel(box, [text, shortText], marks) })
    }
    for (const fault of overview.faults)
      if (fault.nodes.includes(node)) layout.hits.push(boxOf(fault, top + LANE_HEIGHT + 0.5, 2.5, 2))
    const columns = new Set(interceptedMs.map(atMs => INTERCEPT_SPACING * Math.round(xOf(atMs) / INTERCEPT_SPACING)))
    layout.intercepts.push(...Array.from(columns, x => ({ x, y: top + LANE_HEIGHT })))
    top += LANE_HEIGHT + LANE_GAP
  }

  function addMarkRow(kind: MarkKind, marks: readonly Mark[]): void {
    if (marks.length === 0) return
    layout.marks.push(...groupMarks(kind, marks, top + MARK_HEIGHT / 2, xOf))
    top += MARK_HEIGHT + ROW_GAP
  }
  if (overview.violations.length > 0) addHeading(texts.violations, MARK_HEIGHT)
  addMarkRow('violation', overview.violations)
  if (requests.length > 0) addHeading(texts.clients, MARK_HEIGHT)
  for (const kind of ['served', 'unserved'] as const) {
    const matching = requests.filter(({ isServed }) => isServed === (kind === 'served'))
    addMarkRow(
      kind,
      matching.map(({ id, atMs }) => ({ id, atMs, text: texts.legend[kind] })),
    )
  }

  const track = { x: left, y: 0, width: trackWidth, height: top }
  const served = requests.filter(({ isServed }) => isServed).length
  const totals = { served, unserved: requests.length - served }
  const kinds = [
    ...(layout.hits.length > 0 ? (['hit'] as const) : []),
    ...(layout.intercepts.length > 0 ? (['intercepted'] as const) : []),
    ...(['mistake', 'harm', 'violation'] as const).filter(kind => layout.marks.some(mark => mark.kind === kind)),
  ]
  const items: LegendItem[] = [
    ...overview.shades.map(({ fill, text }) => ({ kind: fill, text })),
    ...kinds.map(kind => ({ kind, text: texts.legend[kind] })),
    ...(['served', 'unserved'] as const).flatMap(kind =>
      totals[kind] > 0 ? { kind, text: texts.total({ text: texts.legend[kind], count: totals[kind] }) } : [],
    ),
  ]
  const legend = layOutLegend(isWhole ? items : [], width < NARROW_WIDTH ? 0 : left, top + AXIS_HEIGHT, width)
  const bottom = legend.at(-1)?.y
  const height = bottom === undefined ? top + AXIS_HEIGHT : bottom + LEGEND_LINE_HEIGHT / 2
  return { ...layout, width, height, track, ticks: layOutTicks(endMs, track), legend }
}
