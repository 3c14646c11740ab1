import { formatSeconds } from '../../../i18n/format.ts'
import { box, labelled, line, text } from '../../kit/drawing.ts'
import type { Canvas, Drawing, Mark } from '../../../sim/model/view/drawing.ts'
import { closedForMs, placesOf } from '../desk.ts'
import { beganAtMs, holdersOf, isAgain, missingOf, owingOf, pageOf, waitedMs } from '../pages.ts'
import { BUDGET_MS, DEADLINE_MS } from '../timings.ts'
import { PARTS } from '../types.ts'
import type { Part, Request, Self } from '../types.ts'
import type { LatencyWords } from '../words/en.ts'

/** The page as its customer would get it now, and beside each part its wait on one line of time. Lengths in px. */

type Say = LatencyWords['page']

/** The line at the own desk is drawn up to so many. */
const LINE_DRAWN_MAX = 12

function layoutOf({ width, height, isCompact }: Canvas) {
  const top = isCompact ? 22 : 34
  const bottom = height - (isCompact ? 38 : 52)
  const pageWidth = isCompact ? 92 : 160
  const left = pageWidth + (isCompact ? 14 : 26)
  const right = width - 4
  return {
    isCompact,
    top,
    bottom,
    pageWidth,
    left,
    right,
    rowHeight: (bottom - top) / PARTS.length,
    /** Where a wait lies on the line of time. */
    xOf: (ms: number): number => left + ((right - left) * Math.min(Math.max(ms, 0), DEADLINE_MS)) / DEADLINE_MS,
  }
}
type Layout = ReturnType<typeof layoutOf>

/** What is known of a part, in a few words. */
function statusOf(self: Self, request: Request, part: Part, say: Say): string {
  const fetch = pageOf(self, request)?.[part]
  const [first, second] = holdersOf(self, request.operation.page, part)
  if (fetch === undefined) return say.heldBy(first, second)
  if (fetch.got !== null) return say.came(fetch.got.from, formatSeconds(fetch.got.atMs - beganAtMs(request), 'whole'))
  const owing = owingOf(fetch)
  if (fetch.asks.length > 1) return owing.length === 0 ? say.bothBusy : say.waitsFor(owing)
  return `${owing.length === 0 ? say.isBusy(first) : say.waitsFor(owing)} ${say.hasItToo(second)}`
}

/** One part: its place in the page, ticks for its earlier waits, and a bar for this one. */
function rowOf(self: Self, request: Request | null, part: Part, layout: Layout, say: Say): Mark[] {
  const { isCompact, pageWidth, left, right, rowHeight, xOf } = layout
  const top = layout.top + PARTS.indexOf(part) * rowHeight
  const barHeight = isCompact ? 7 : 10
  const barY = top + rowHeight * (isCompact ? 0.38 : 0.45)
  const got = request === null ? null : (pageOf(self, request)?.[part].got ?? null)
  const ticks = self.memory.earlierMs[part].map(ms =>
    line([
      [xOf(ms), barY - barHeight / 2 - 2],
      [xOf(ms), barY - barHeight / 2 - (isCompact ? 8 : 14)],
    ]),
  )
  const place = labelled(
    [6, top + 4],
    pageWidth - 10,
    rowHeight - 8,
    request === null ? 'empty' : got === null ? 'unknown' : 'told',
    say.names[part],
    { sizePx: isCompact ? 13 : 15, ...(got === null ? { color: 'strong' } : {}) },
  )
  const axis = line(
    [
      [left, barY],
      [right, barY],
    ],
    { dash: 'dotted' },
  )
  if (request === null) return [...place, axis, ...ticks]
  const tookMs = got === null ? waitedMs(self, request) : got.atMs - beganAtMs(request)
  return [
    ...place,
    axis,
    ...ticks,
    box([left, barY - barHeight / 2], xOf(tookMs) - left, barHeight, got === null ? 'own' : 'told'),
    text([left + 4, barY + barHeight / 2 + (isCompact ? 9 : 13)], statusOf(self, request, part, say), {
      anchor: 'start',
      ...(got === null ? { color: 'strong' } : {}),
    }),
  ]
}

/** The line of time: where it begins, the budget, and where the customer leaves. */
function scaleOf({ top, bottom, left, right, xOf }: Layout, say: Say): Mark[] {
  const upright = (ms: number): Mark =>
    line(
      [
        [xOf(ms), top],
        [xOf(ms), bottom],
      ],
      { dash: 'dashed' },
    )
  return [
    upright(BUDGET_MS),
    upright(DEADLINE_MS),
    text([left, bottom + 9], '0', { anchor: 'start' }),
    text([xOf(BUDGET_MS), bottom + 9], say.budget(formatSeconds(BUDGET_MS))),
    text([right, bottom + 9], say.leaves(formatSeconds(DEADLINE_MS)), { anchor: 'end' }),
  ]
}

/** The own desk: a box for each place, with the name of whoever waits in it. */
function deskOf(self: Self, { isCompact, left }: Layout, { height }: Canvas, say: Say): Mark[] {
  const size = isCompact ? 17 : 24
  const y = height - size - 1
  const waiting = self.memory.line
  const count = Math.min(LINE_DRAWN_MAX, Math.max(placesOf(self), waiting.length))
  const closedMs = closedForMs(self)
  return [
    text([2, y + size / 2], say.yourLine, { anchor: 'start' }),
    ...Array.from({ length: count }, (_, place) => {
      const from = waiting[place]?.from
      const at = [left + place * (size + 3), y] as const
      return from === undefined
        ? [box(at, size, size, 'empty')]
        : labelled(at, size, size, place < placesOf(self) ? 'told' : 'leaving', from)
    }).flat(),
    text(
      [left + count * (size + 3) + 6, y + size / 2],
      closedMs > 0 ? say.closed(formatSeconds(closedMs, 'left')) : say.open,
      {
        anchor: 'start',
        ...(closedMs > 0 ? { color: 'strong' } : {}),
      },
    ),
  ]
}

export const drawingIn =
  (say: Say) =>
  (self: Self, canvas: Canvas, request: Request | null): Drawing => {
    const layout = layoutOf(canvas)
    const { isCompact, top, bottom, pageWidth, right } = layout
    const titleY = isCompact ? 9 : 13
    const title =
      request === null
        ? say.noPage
        : (isAgain(self, request) ? say.titleAgain : say.title)(
            request.operation.page,
            PARTS.length - missingOf(self, request).length,
            formatSeconds(waitedMs(self, request), 'whole'),
          )
    const statuses =
      request === null ? [] : PARTS.map(part => `${say.names[part]}: ${statusOf(self, request, part, say)}`)
    return {
      summary: [title, ...statuses].join(' '),
      marks: [
        text([2, titleY], title, { anchor: 'start', color: 'strong', sizePx: isCompact ? 15 : 18 }),
        text([right, titleY], say.ticks, { anchor: 'end' }),
        box([1, top], pageWidth, bottom - top, 'empty'),
        ...scaleOf(layout, say),
        ...PARTS.flatMap(part => rowOf(self, request, part, layout, say)),
        ...deskOf(self, layout, canvas, say),
      ],
    }
  }
