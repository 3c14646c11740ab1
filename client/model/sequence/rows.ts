// The vertical layout of a sequence diagram: rows of requests, then the lanes with gaps for labels, then the time axis.

import { fail } from '#shared/sim/model/assert.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { FaultSpan, MessageArrow, RequestBar, SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { BAR_HEIGHT, LABEL_HEIGHT, TIMER_HEIGHT } from './geometry.ts'

/** A horizontal strip of the figure. */
export interface Strip {
  top: number
  bottom: number
}

export interface Rows {
  height: number
  axisY: number
  /** Gap `n` is above lane `n`, and the last is below all lanes. A lane's timers lie between it and the next gap. */
  gaps: readonly Strip[]
  laneOf(node: NodeId): Strip
  rowOf(request: RequestBar): Strip
  /** Returns the y of each zigzag of a partition. */
  zigzagsOf(fault: FaultSpan): number[]
  /** Returns the y at which a message's arrow starts and ends. */
  pathOf(message: MessageArrow): { startY: number; endY: number; endsOnZigzag: boolean }
}

const MARGIN = 8
const REQUEST_PITCH = BAR_HEIGHT + 5
const AXIS_HEIGHT = 32
const GAP_MIN = LABEL_HEIGHT + 6
const OUTER_GAP_MIN = 16
/** The least distance from a cross to the lane beyond it, which holds the receiver's name. */
const CROSS_CLEARANCE = 25
/** How far from its receiver's lane an arrow ends that is lost on the way, or still in flight. */
const SHORTFALL = 14
const GAP_GROWTH_MAX = 110
/** The least gap between two lanes of a diagram to scale: room for a zigzag and a row of labels. */
const EVEN_GAP_MIN = GAP_MIN + LABEL_HEIGHT

/** Puts each request into the first row that is free. */
function packRequests(requests: readonly RequestBar[]): RequestBar[][] {
  const rows: RequestBar[][] = []
  for (const request of requests.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const row = rows.find(others => others.every(other => other.toMs < request.fromMs))
    if (row === undefined) rows.push([request])
    else row.push(request)
  }
  return rows
}

/**
 * Lays out the rows in `height`, or in more if they need it. A gap grows with the messages that cross it. Only a
 * narrow figure, whose labels must lie above each other, takes all of a great height.
 */
export function layoutRows(diagram: SequenceDiagram, height: number, isNarrow = false): Rows {
  const { lanes, requests, messages, faults, marks, isToScale } = diagram
  const indexOf = (node: NodeId): number => lanes.findIndex(lane => lane.node === node)
  /** In the order in which a message passes them. */
  const gapsBetween = (from: NodeId, to: NodeId): number[] => {
    const [start, end] = [indexOf(from), indexOf(to)]
    if (start < 0 || end < 0) return []
    return Array.from({ length: Math.abs(end - start) }, (_, n) => (end > start ? start + 1 + n : start - n))
  }
  /** Few gaps, such that each blocked link crosses one. */
  const findBlockedGaps = ({ kind, links }: FaultSpan): number[] => {
    const blocked: number[] = []
    if (kind !== 'partition') return blocked
    for (const way of links.map(link => gapsBetween(...link)).sort((a, b) => a.length - b.length))
      if (!way.some(gap => blocked.includes(gap))) blocked.push(...way.slice(0, 1))
    return blocked
  }
  const blockedGaps = new Map<FaultSpan, number[]>()
  const blockedGapsOf = (fault: FaultSpan): number[] => getOrInsert(blockedGaps, fault, () => findBlockedGaps(fault))
  const causeOfLoss = ({ fate, fault }: MessageArrow): FaultSpan[] =>
    faults.filter(({ id }) => fate === 'lost' && id === fault)
  const blockedGapsFor = (message: MessageArrow): number[] => causeOfLoss(message).flatMap(blockedGapsOf)
  /** Undefined if the message gets as far as its receiver's lane. */
  const lastGapOf = (message: MessageArrow): number | undefined => {
    const { from, to, fate } = message
    if (fate === 'delivered' || causeOfLoss(message).some(({ kind, nodes }) => kind === 'node' && nodes.includes(to)))
      return undefined
    const way = gapsBetween(from, to)
    const blocked = blockedGapsFor(message)
    return way.find(gap => blocked.includes(gap)) ?? way.at(-1)
  }

  const requestRows = isToScale ? requests.map(request => [request]) : packRequests(requests)
  const zigzagGaps = faults.flatMap(blockedGapsOf)
  const lastGaps = messages.map(lastGapOf)
  const ways = messages.map(({ from, to }, index) => {
    const way = gapsBetween(from, to)
    const last = lastGaps[index]
    return last === undefined ? way : way.slice(0, way.indexOf(last) + 1)
  })
  const needs = Array.from({ length: lanes.length + 1 }, (_, gap) => {
    const isOuter = gap === 0 || gap === lanes.length
    if (isToScale)
      return isOuter ? { min: gap === 0 ? OUTER_GAP_MIN : 4, weight: 0.05 } : { min: EVEN_GAP_MIN, weight: 1 }
    const markCount = marks.filter(({ node }) => [gap - 1, gap].includes(indexOf(node))).length
    if (isOuter) return { min: markCount > 0 ? GAP_MIN : OUTER_GAP_MIN, weight: 0.1 + 0.3 * markCount }
    const labelCount = ways.reduce((count, way) => count + (way.includes(gap) ? 1 / way.length : 0), markCount / 2)
    return { min: GAP_MIN + (zigzagGaps.includes(gap) ? LABEL_HEIGHT : 0), weight: Math.sqrt(0.2 + labelCount) }
  })
  const requestsHeight = MARGIN + requestRows.length * REQUEST_PITCH
  const laneHeights = lanes.map(({ timers = [] }) => BAR_HEIGHT + timers.length * TIMER_HEIGHT)
  const heightMin = [...needs.map(({ min }) => min), ...laneHeights].reduce(
    (sum, part) => sum + part,
    requestsHeight + AXIS_HEIGHT,
  )
  const growth = Math.max(0, height - heightMin) / sumBy(needs, ({ weight }) => weight)
  let bottom = requestsHeight
  const gaps = needs.map(({ min, weight }, gap) => {
    const top = bottom + (laneHeights[gap - 1] ?? 0)
    bottom = top + min + Math.min(isNarrow ? Infinity : GAP_GROWTH_MAX, growth * weight)
    return { top, bottom }
  })

  const gapAt = (index: number): Strip => gaps[index] ?? fail('an item of the diagram has no lane')
  /** If all arrows that end on a zigzag come from one side, that side gets more room. */
  const zigzagYOf = (gap: number): number => {
    const { top, bottom } = gapAt(gap)
    const sides = new Set(messages.filter((_, n) => lastGaps[n] === gap).map(({ from }) => indexOf(from) < gap))
    const clearance = sides.size === 1 ? Math.max(CROSS_CLEARANCE, (bottom - top) / 3) : (bottom - top) / 2
    return sides.has(true) ? bottom - clearance : top + clearance
  }
  const barAt = (top: number): Strip => ({ top, bottom: top + BAR_HEIGHT })
  const laneOf = (node: NodeId): Strip => barAt(gapAt(indexOf(node)).bottom)
  return {
    height: bottom + AXIS_HEIGHT,
    axisY: bottom + MARGIN,
    gaps,
    laneOf,
    rowOf: request => barAt(MARGIN + REQUEST_PITCH * requestRows.findIndex(row => row.includes(request))),
    zigzagsOf: fault => blockedGapsOf(fault).map(zigzagYOf),
    pathOf(message) {
      const [from, to] = [laneOf(message.from), laneOf(message.to)]
      const gap = lastGapOf(message)
      const startY = to.top < from.top ? from.top : from.bottom
      if (gap !== undefined && blockedGapsFor(message).includes(gap))
        return { startY, endY: zigzagYOf(gap), endsOnZigzag: true }
      const shortfall = gap === undefined ? 0 : SHORTFALL
      return { startY, endY: to.top > from.top ? to.top - shortfall : to.bottom + shortfall, endsOnZigzag: false }
    },
  }
}
