// The trace of one page: the page as its client would get it now and, beside each part, a bar for each replica that has
// been asked for it. The longest bar is the latency of the page.

import type { PlayText } from '#text/missions/latency-budget'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type {
  Board,
  BoardColor,
  BoardMark,
  BoardSize,
  Font,
  Handle,
  Paint,
  Point,
  Shape,
} from '../../../sim/model/view/board.ts'
import { centredRect, circle, line, mark, polygon, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { dueHedges, issuedAtMs, needsFanOut, possibleHedges, replicasOf, requestAgeMs } from '../protocol.ts'
import { PAGE_PARTS, fanOutOf } from '../state.ts'
import type { FinishedPage, PagePart, PageRequest, PartFetch, Reply, Self } from '../state.ts'
import { drawAxis, labelWithin, xOf } from './axis.ts'
import type { Plot } from './axis.ts'

/** The GETs for one part at one replica. Times count from the client's request. */
export interface Span {
  replica: NodeId
  /**
   * `unused` lost to the other replica, or outlasted the reply. `advised` and `stalled` are for the coach and debrief.
   */
  state: 'unasked' | 'pending' | 'answered' | 'rejected' | 'unused' | 'advised' | 'stalled'
  fromMs: number
  toMs: number
}

export interface Trace {
  /** Null before the node's first request. */
  page: number | null
  spans: { readonly [Part in PagePart]: readonly Span[] }
  reply: Reply['kind'] | null
  /** The age of a pending page, on a live board. No bar shows it if every GET was rejected. */
  nowMs?: number
  /** A time to point out, such as the end of the hedging delay. */
  marker: { atMs: number; label: string } | null
  /** The node's latest pages, and how many of all its finished pages met the budget. */
  earlier: { pages: readonly FinishedPage[]; inBudgetCount: number; count: number }
  /** Marks the missing parts as a fault. */
  isFaulty?: boolean
  /** The request for which a touch on an unasked replica sends a hedge. */
  hedgeRequest?: number
}

/** Pending bars grow in steps of this length, because each change repaints them. */
const GROWTH_STEP_MS = 250

/** Rounds a page's age down, so that it never reads as if the budget or a delay had run out before it has. */
export const floorToSecond = (ms: number): number => ms - (ms % 1_000)

/** Returns a page's age as it is drawn: in steps, but never short of a hedge that is due. */
export function drawnAgeMs(self: Self, request: PageRequest): number {
  const ageMs = requestAgeMs(self, request)
  const dueAgesMs = dueHedges(self, request).map(({ dueAtMs }) => dueAtMs - issuedAtMs(request))
  return Math.max(ageMs - (ageMs % GROWTH_STEP_MS), ...dueAgesMs)
}

const mapParts = <T>(of: (part: PagePart) => T): { [Part in PagePart]: T } => ({
  picture: of('picture'),
  text: of('text'),
  prices: of('prices'),
})

/** Returns the trace with each part's spans replaced. */
export const withSpans = (trace: Trace, change: (spans: readonly Span[]) => readonly Span[]): Trace => ({
  ...trace,
  spans: mapParts(part => change(trace.spans[part])),
})

export const hasArrived = (spans: readonly Span[]): boolean => spans.some(({ state }) => state === 'answered')

function spanOf(
  replica: NodeId,
  fetch: PartFetch | undefined,
  startMs: number,
  endMs: number,
  isOpen: boolean,
): Span[] {
  const attempts = fetch?.attempts.filter(({ to }) => to === replica) ?? []
  const received = fetch?.received ?? null
  const toMs = (received?.atMs ?? endMs) - startMs
  const isAwaited = isOpen && received === null
  const [first] = attempts
  if (first === undefined) return isAwaited ? [{ replica, state: 'unasked', fromMs: toMs, toMs }] : []
  const fromMs = first.atMs - startMs
  if (received?.from === replica) return [{ replica, state: 'answered', fromMs, toMs }]
  if (attempts.every(({ isRejected }) => isRejected)) return [{ replica, state: 'rejected', fromMs, toMs: fromMs }]
  return [{ replica, state: isAwaited ? 'pending' : 'unused', fromMs, toMs }]
}

/** Returns the trace of a pending request or, without one, of the node's latest reply. */
export function traceOf(self: Self, request: PageRequest | undefined, t: PlayText): Trace {
  const { lastReply, recentPages, pageCounts } = self.memory
  const pendingCount = self.requests.filter(pending => !needsFanOut(self, pending)).length
  const empty: Trace = {
    page: null,
    spans: mapParts(() => []),
    reply: null,
    marker: null,
    earlier: { pages: recentPages, inBudgetCount: pageCounts.inBudget, count: pageCounts.begun - pendingCount },
  }
  if (request === undefined) {
    if (lastReply === null) return empty
    const { page, kind, fanOut, atMs } = lastReply
    const spans = mapParts(part =>
      replicasOf(self, page, part).flatMap(id => spanOf(id, fanOut?.[part], lastReply.issuedAtMs, atMs, false)),
    )
    return { ...empty, page, spans, reply: kind }
  }
  const { page } = request.operation
  const startMs = issuedAtMs(request)
  const nowMs = startMs + drawnAgeMs(self, request)
  const fanOut = fanOutOf(self, request)
  const spans = mapParts(part =>
    replicasOf(self, page, part).flatMap(id => spanOf(id, fanOut?.[part], startMs, nowMs, true)),
  )
  const isComplete = Object.values(spans).every(hasArrived)
  return { ...empty, page, spans, marker: isComplete ? null : nextStepMarker(self, request, t) }
}

/** Returns the marker for the next hedge or, if none comes in time, for giving up. */
function nextStepMarker(self: Self, request: PageRequest, t: PlayText): Trace['marker'] {
  const { giveUpDelayMs } = request.operation
  const [hedge] = possibleHedges(self, request).toSorted((a, b) => a.dueAtMs - b.dueAtMs)
  const atMs = (hedge?.dueAtMs ?? Infinity) - issuedAtMs(request)
  if (hedge === undefined || atMs >= giveUpDelayMs) return delayMarker('giveUpDelayMs', giveUpDelayMs, t)
  // A later hedge counts from the latest GET, so its time on the axis is not the delay in the rule.
  const isFirst = fanOutOf(self, request)?.[hedge.part].attempts.length === 1
  return isFirst ? delayMarker('hedgeDelayMs', atMs, t) : { atMs, label: t.board.nextHedge }
}

/** Returns the marker for the end of a delay. */
const delayMarker = (name: 'hedgeDelayMs' | 'giveUpDelayMs', atMs: number, t: PlayText): Trace['marker'] => ({
  atMs,
  label: t.board[name]({ ms: floorToSecond(atMs) }),
})

const WIDE = {
  plot: { left: 330, right: 950, top: 96, bottom: 426 },
  page: { left: 84, width: 204, titleHeight: 46 },
  barHeight: 34,
  earlierY: 478,
}
const COMPACT = {
  plot: { left: 106, right: 378, top: 82, bottom: 244 },
  page: { left: 4, width: 86, titleHeight: 24 },
  barHeight: 19,
  earlierY: 275,
}
type Layout = typeof WIDE

const rowHeightOf = ({ top, bottom }: Plot): number => (bottom - top) / PAGE_PARTS.length

/** Draws the content of a part, in a box of the given size around the origin. */
function drawContent(part: PagePart, width: number, height: number): Shape[] {
  const at = (x: number, y: number): Point => [x * width, y * height]
  const ink: Paint = { fill: 'on-packet' }
  const textLine = (y: number, share: number): Shape => rect(at(-0.38, y), share * width, 0.09 * height, ink)
  switch (part) {
    case 'picture':
      return [
        polygon([at(-0.38, 0.32), at(-0.14, -0.26), at(0.04, 0.12), at(0.16, -0.06), at(0.38, 0.32)], ink),
        circle(at(0.28, -0.24), 0.1 * height, ink),
      ]
    case 'text':
      return [textLine(-0.26, 0.76), textLine(-0.045, 0.76), textLine(0.17, 0.48)]
    case 'prices':
      return [text([0, 0], '$19.90', strong(Math.round(0.4 * height), 'on-packet'))]
  }
}

function drawPage(trace: Trace, { plot, page }: Layout, { isCompact, fontPxMin }: BoardSize, t: PlayText): BoardMark[] {
  const rowHeight = rowHeightOf(plot)
  const margin = isCompact ? 8 : 18
  const [width, height] = [page.width - margin, rowHeight - margin]
  const centreX = page.left + page.width / 2
  const isSent = trace.reply !== null
  const pendingTitle = trace.page === null ? t.board.noPage : t.board.page({ page: trace.page })
  const title = trace.reply === null ? pendingTitle : t.board.sent[trace.reply]
  const frame = mark(
    'page',
    [centreX, plot.top],
    [
      rect(
        [-page.width / 2, -page.titleHeight],
        page.width,
        plot.bottom - plot.top + page.titleHeight + 2,
        { fill: 'raised', stroke: isSent ? 'edge' : 'ink' },
        8,
      ),
      text([0, 2 - page.titleHeight / 2], title, strong(isCompact ? fontPxMin : 22, trace.isFaulty ? 'fault' : 'ink')),
    ],
  )
  const gap: Paint = trace.isFaulty
    ? { fill: 'hatch', stroke: 'fault' }
    : { fill: 'stage', stroke: 'ink-3', dash: 'dotted' }
  const slots = PAGE_PARTS.map((part, row) =>
    mark(
      `part ${part}`,
      [centreX, plot.top + (row + 0.5) * rowHeight],
      hasArrived(trace.spans[part])
        ? [centredRect(width, height, { fill: 'answer' }), ...drawContent(part, width, height)]
        : [centredRect(width, height, gap), text([0, 0], t.board.parts[part], { sizePx: fontPxMin, color: 'ink' })],
    ),
  )
  return [frame, ...slots]
}

const SPAN_PAINT: { readonly [State in Span['state']]: Paint & { ink: BoardColor } } = {
  unasked: { fill: 'stage', stroke: 'ink-3', dash: 'dotted', ink: 'ink-2' },
  pending: { fill: 'ask', stroke: 'ask-line', ink: 'on-ask' },
  answered: { fill: 'answer', ink: 'on-packet' },
  rejected: { fill: 'stage', stroke: 'ink-2', ink: 'ink-2' },
  unused: { fill: 'stage', stroke: 'ink-3', dash: 'dashed', ink: 'ink-2' },
  advised: { fill: 'accent', stroke: 'accent-ink', ink: 'on-accent' },
  stalled: { fill: 'hatch', stroke: 'fault', ink: 'ink' },
}

/** Draws a span as a bar whose round end holds the replica's name, and is centred on the time of the first GET. */
function drawSpan({ replica, state, fromMs, toMs }: Span, layout: Layout, size: BoardSize, t: PlayText): Shape[] {
  const { plot, barHeight } = layout
  const { ink, ...paint } = SPAN_PAINT[state]
  const radius = barHeight / 2
  const length = Math.max(radius, xOf(plot, toMs) - xOf(plot, fromMs))
  const notes: { [State in Span['state']]?: string } = {
    answered: t.board.seconds({ ms: toMs }),
    rejected: t.board.busy,
    stalled: t.board.stalled,
  }
  const note = notes[state] ?? ''
  const noteWidth = estimateTextWidth(note, size.fontPxMin)
  const hasRoom = xOf(plot, fromMs) + length + noteWidth < plot.right
  // The patch keeps the vertical lines from striking through the note.
  const noteShapes = [
    rect([length + 2, -radius], noteWidth + 6, barHeight, { fill: 'stage' }),
    text([length + 6, 0], note, { ...strong(size.fontPxMin), anchor: 'start' }),
  ]
  return [
    rect([-radius, -radius], radius + length, barHeight, paint, radius),
    text([0, 0], replica, strong(size.fontPxMin, ink)),
    ...(note !== '' && hasRoom ? noteShapes : []),
  ]
}

function drawRow(trace: Trace, part: PagePart, layout: Layout, size: BoardSize, t: PlayText): BoardMark[] {
  const { plot, barHeight } = layout
  const { spans, hedgeRequest } = trace
  const centreY = plot.top + (PAGE_PARTS.indexOf(part) + 0.5) * rowHeightOf(plot)
  return spans[part].map((span, lane) => {
    const handle: Handle | undefined =
      span.state === 'unasked' && hedgeRequest !== undefined
        ? {
            kind: 'act',
            label: t.board.hedgeTo({ replica: span.replica }),
            size: [barHeight, barHeight],
            action: { kind: 'hedge', request: hedgeRequest },
          }
        : undefined
    const y = centreY + (spans[part].length === 1 ? 0 : (lane - 0.5) * 1.25 * barHeight)
    return mark(`span ${part} ${lane}`, [xOf(plot, span.fromMs), y], drawSpan(span, layout, size, t), handle)
  })
}

/** Draws a dot below the axis for each of the latest pages, which shows the tail. A page with a gap is a ring. */
function drawEarlierPages({ earlier }: Trace, { plot, page, earlierY }: Layout, size: BoardSize, t: PlayText) {
  if (earlier.count === 0) return []
  const dots = earlier.pages.map(({ latencyMs, isComplete }) =>
    circle(
      [xOf(plot, latencyMs), 0],
      size.isCompact ? 4 : 7,
      isComplete ? { fill: 'answer', opacity: 0.6 } : { stroke: 'fault', strokeWidth: 2 },
    ),
  )
  const font: Font = { ...strong(size.fontPxMin), anchor: 'start' }
  return [mark('earlier pages', [0, earlierY], [text([page.left, 0], t.board.inTime(earlier), font), ...dots])]
}

/** Draws a pointer on the axis at the page's age. */
function drawNow({ nowMs }: Trace, plot: Plot, { isCompact }: BoardSize): BoardMark[] {
  if (nowMs === undefined) return []
  const px = isCompact ? 6 : 12
  return [
    mark(
      'now',
      [xOf(plot, nowMs), plot.bottom],
      [
        polygon(
          [
            [0, 0],
            [-px, -px],
            [px, -px],
          ],
          { fill: 'ink' },
        ),
      ],
    ),
  ]
}

function describeTrace({ page, spans, reply, marker, nowMs, earlier }: Trace, { board: t }: PlayText): string {
  if (page === null) return `${t.noPage}.`
  const parts = PAGE_PARTS.map(part => {
    const awaited = spans[part].filter(({ state }) => state === 'pending').map(({ replica }) => replica)
    return t.partStatus({
      hasArrived: hasArrived(spans[part]),
      part: t.parts[part],
      awaitedCount: awaited.length,
      awaited,
    })
  })
  const ageMs = nowMs ?? Math.max(0, ...Object.values(spans).flatMap(row => row.map(({ toMs }) => toMs)))
  const times =
    marker === null
      ? []
      : [t.times({ ageMs: floorToSecond(ageMs), label: marker.label, atMs: floorToSecond(marker.atMs) })]
  return [
    `${t.page({ page })}.`,
    ...(reply === null ? [] : [`${t.sent[reply]}.`]),
    ...parts,
    ...times,
    ...(earlier.count === 0 ? [] : [`${t.inTime(earlier)}.`]),
  ].join(' ')
}

export function drawTrace(trace: Trace, size: BoardSize, t: PlayText): Board {
  const layout = size.isCompact ? COMPACT : WIDE
  const { plot } = layout
  const markers = (trace.marker === null ? [] : [trace.marker]).map(({ atMs, label }) => {
    const x = xOf(plot, atMs)
    return mark(
      'marker',
      [x, plot.top],
      [
        line([0, -2], [0, plot.bottom - plot.top], { stroke: 'accent-ink', strokeWidth: 2.5, dash: 'dashed' }),
        labelWithin(plot, x, -size.fontPxMin, label, strong(size.isCompact ? size.fontPxMin : 22, 'accent-ink')),
      ],
    )
  })
  const dividers = PAGE_PARTS.map((_, row) =>
    line([plot.left, row * rowHeightOf(plot)], [plot.right, row * rowHeightOf(plot)], {
      stroke: 'line',
      strokeWidth: 1,
    }),
  )
  return {
    summary: describeTrace(trace, t),
    marks: [
      ...drawAxis(plot, size, t),
      mark('rows', [0, plot.top], dividers),
      ...drawPage(trace, layout, size, t),
      ...markers,
      ...drawNow(trace, plot, size),
      ...PAGE_PARTS.flatMap(part => drawRow(trace, part, layout, size, t)),
      ...drawEarlierPages(trace, layout, size, t),
    ],
  }
}
