// Places the bar of a client's request, its lines to the lanes, and the reply that a puzzle's goal asks for.

import type { Bounds, Point } from '#shared/sim/model/view/board.ts'
import type { RequestBar } from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/sequence'
import { requestStartOf } from './demands.ts'
import { PADDING, paddedWidth, requestWidths } from './geometry.ts'
import type { TextBox } from './geometry.ts'
import type { Rows } from './rows.ts'
import { xAt } from './time-axis.ts'
import type { TimeAxis } from './time-axis.ts'

export interface PlacedRequest {
  request: RequestBar
  box: Bounds
  /** Where the request reaches a lane, first that of the node that was asked first. */
  arrivals: readonly Point[]
  /** Where the reply leaves a lane, or null if the request ended without one. */
  departure: Point | null
  wanted: TextBox | null
}

/** The least distance between the lines of a request and of its reply. */
const LINES_APART = 9

/** Prefers the place after the reply, then one inside the bar, then one before it, and last a shorter text. */
function placeWanted(request: RequestBar, bar: Bounds, axis: TimeAxis): TextBox | null {
  if (request.wanted === undefined) return null
  const { client, label, reply } = requestWidths(request)
  for (const text of request.wanted.isMet ? [texts.wantedMet] : [texts.wanted(request.wanted), texts.wantedBriefly]) {
    const width = paddedWidth(text)
    const from = (left: number): TextBox => ({
      text,
      box: { left, right: left + width, top: bar.top + 2, bottom: bar.bottom - 2 },
    })
    const inside = bar.right - reply - PADDING - width
    if (bar.right + PADDING + width <= xAt(axis, Infinity)) return from(bar.right + PADDING)
    if (inside >= bar.left + client + label) return from(inside)
    if (bar.left - PADDING - width >= xAt(axis, -Infinity)) return from(bar.left - PADDING - width)
  }
  return null
}

/** On an axis to scale, a bar can be wider than its request lasts. Its lines are always at the true instants. */
export function placeRequest(request: RequestBar, rows: Rows, axis: TimeAxis): PlacedRequest {
  const { client, label, reply } = requestWidths(request)
  const width = client + label + reply
  const axisRight = xAt(axis, Infinity)
  const startX = xAt(axis, requestStartOf(request))
  const endX = Math.max(xAt(axis, request.toMs), startX + LINES_APART)
  const left = Math.min(startX, axisRight - width)
  const box = { ...rows.rowOf(request), left, right: Math.max(endX, left + width) }
  return {
    request,
    box,
    arrivals: [
      [startX, rows.laneOf(request.firstNode ?? request.node).top],
      ...(request.redirects ?? []).map(({ node, atMs }): Point => [xAt(axis, atMs), rows.laneOf(node).top]),
    ],
    departure: request.isUnanswered ? null : [endX, rows.laneOf(request.node).top],
    wanted: placeWanted(request, box, axis),
  }
}
