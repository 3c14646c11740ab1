import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { ReplayRound } from '../replay/replay.ts'
import { createAxis } from './axis.ts'
import type { Axis, AxisKind } from './axis.ts'
import { countBelow, countUpTo, createIntervalTree } from './interval-tree.ts'
import { buildMessageLines } from './lines.ts'
import type { MessageLine } from './lines.ts'
import type { PartitionSpan } from '../cluster/observed-faults.ts'
import type { AxisRange } from './axis-range.ts'

/** A period in which a node was crashed or paused, bounded by facts. `to` is null if it lasts until the round ends. */
export interface Downtime {
  node: NodeId
  kind: 'crashed' | 'paused'
  from: FactNo
  to: FactNo | null
}

export function findDowntimes(facts: readonly Fact[]): Downtime[] {
  const downtimes: Downtime[] = []
  const open = new Map<NodeId, Downtime>()
  const close = (node: NodeId, to: FactNo): void => {
    const downtime = open.get(node)
    if (downtime !== undefined) downtime.to = to
    open.delete(node)
  }
  for (const fact of facts) {
    if (fact.kind === 'crashed' || fact.kind === 'paused') {
      close(fact.node, fact.n)
      const downtime: Downtime = { node: fact.node, kind: fact.kind, from: fact.n, to: null }
      open.set(fact.node, downtime)
      downtimes.push(downtime)
    } else if (fact.kind === 'restarted' || fact.kind === 'resumed') close(fact.node, fact.n)
  }
  return downtimes
}

/** A partition drawn below the lane with index `lane`. */
export interface LanePartition {
  key: string
  lane: number
  fromMs: SimMs
  toMs: SimMs
  oneWay: boolean
}

/**
 * Places each partition on every border between two adjacent lanes that it separates. If there is none, places it below
 * its topmost node.
 */
export function placePartitions(
  spans: readonly PartitionSpan[],
  nodes: readonly NodeId[],
  endMs: SimMs,
): LanePartition[] {
  return spans.flatMap(span => {
    const byLane = new Map<number, LanePartition>()
    for (const {
      sides: [left, right],
      oneWay,
    } of span.parts) {
      const separates = (a: NodeId, b: NodeId): boolean =>
        (left.includes(a) && right.includes(b)) || (right.includes(a) && left.includes(b))
      const borders = nodes.flatMap((node, lane) =>
        lane + 1 < nodes.length && separates(node, nodes[lane + 1] as NodeId) ? [lane] : [],
      )
      const upper = Math.min(...[left, right].map(side => Math.min(...side.map(node => nodes.indexOf(node)))))
      for (const lane of borders.length > 0 ? borders : [upper]) {
        const existing = byLane.get(lane)
        byLane.set(lane, {
          key: `${span.key} ${lane}`,
          lane,
          fromMs: span.fromMs,
          toMs: span.toMs ?? endMs,
          oneWay: oneWay && (existing?.oneWay ?? true),
        })
      }
    }
    return [...byLane.values()]
  })
}

/** Most message lines drawn. More would be unreadable and slow. */
export const DRAWN_LINES_MAX = 2_000
/** Most events drawn. */
export const DRAWN_EVENTS_MAX = 6_000

/** A message line with the axis positions of its ends. */
export interface PlacedLine {
  line: MessageLine
  from: number
  to: number
  fromSeat: number
  toSeat: number
}
/** An event at a node with its axis position. */
export interface PlacedEvent {
  fact: FactNo
  at: number
  seat: number
}
/** A node's downtime with the axis positions of its ends. */
interface PlacedDowntime extends Downtime {
  at: number
  until: number
  seat: number
}

/** Selects messages that have an end at one of `nodes` and are of one of `kinds`. An empty set matches everything. */
export interface MessageFilter {
  nodes: ReadonlySet<NodeId>
  kinds: ReadonlySet<string>
}

/** The space-time diagram of a round on one axis, queryable by visible range. */
export interface SpaceTimeChart {
  axis: Axis
  nodes: readonly NodeId[]
  downtimes: readonly PlacedDowntime[]
  /** Empty on the logical axis: a partition is not an event at any node, so it has no logical time. */
  partitions: readonly LanePartition[]
  /** Returns the lines that overlap the view, ordered by start, or null if there are more than `limit`. */
  lines(view: AxisRange, filter: MessageFilter, limit: number): PlacedLine[] | null
  /** Returns the node events in the view, grouped by seat, or null if there are more than `limit`. */
  events(view: AxisRange, limit: number): PlacedEvent[] | null
  /** Returns the client requests received and replies sent in the view, grouped by seat. */
  clientEvents(view: AxisRange): PlacedEvent[]
  /** Returns a histogram of events for each seat, over `bins` equal parts of the view. */
  density(view: AxisRange, bins: number): number[][]
  /** Returns the node's event nearest to a position, or null if it has none. */
  nearest(seat: number, at: number): PlacedEvent | null
}

export const NO_FILTER: MessageFilter = { nodes: new Set(), kinds: new Set() }

export function matchesFilter(filter: MessageFilter, line: MessageLine): boolean {
  return (
    (filter.nodes.size === 0 || filter.nodes.has(line.packet.from) || filter.nodes.has(line.packet.to)) &&
    (filter.kinds.size === 0 || filter.kinds.has(line.kind))
  )
}

const isClientEvent = (fact: Fact): boolean => fact.kind === 'requested' || fact.kind === 'replied'

/** Lays out a round on one axis, which takes tens of ms for 100,000 facts. Pass `lines` to share them between axes. */
export function createSpaceTimeChart(
  round: ReplayRound,
  kind: AxisKind,
  lines: readonly MessageLine[] = buildMessageLines(round),
): SpaceTimeChart {
  const {
    facts,
    recording: {
      header: { nodes },
    },
  } = round.replayed
  const axis = createAxis(kind, facts, round.endMs)
  const seats = new Map(nodes.map((node, seat) => [node, seat]))
  const seatOf = (node: NodeId): number => seats.get(node) ?? 0
  const placedLines = lines
    .flatMap((line): PlacedLine[] => {
      const { packet } = line
      const base = { line, fromSeat: seatOf(packet.from), toSeat: seatOf(packet.to) }
      if (kind === 'true') return [{ ...base, from: packet.departMs, to: Math.min(packet.arriveMs, round.endMs) }]
      // Waiting takes no logical time, so draw one line from send to end, or one step long if it never ends.
      return line.isFirstLeg
        ? [
            {
              ...base,
              from: axis.positionOf(line.sent),
              to: line.ended === null ? axis.positionOf(line.sent) + 1 : axis.positionOf(line.ended),
            },
          ]
        : []
    })
    .sort((a, b) => a.from - b.from)
  const intervalTree = createIntervalTree(
    placedLines.map(item => item.from),
    placedLines.map(item => item.to),
  )
  const factsBySeat = nodes.map((): FactNo[] => [])
  const clientFactsBySeat = nodes.map((): FactNo[] => [])
  for (const fact of facts) {
    if (fact.node === null) continue
    factsBySeat[seatOf(fact.node)]?.push(fact.n)
    if (isClientEvent(fact)) clientFactsBySeat[seatOf(fact.node)]?.push(fact.n)
  }
  const positionsOf = (seatFacts: readonly FactNo[]): Float64Array =>
    Float64Array.from(seatFacts, n => axis.positionOf(n))
  const positionsBySeat = factsBySeat.map(positionsOf)
  const clientPositionsBySeat = clientFactsBySeat.map(positionsOf)
  const eventsInView = (
    list: readonly FactNo[][],
    at: readonly Float64Array[],
    { from, to }: AxisRange,
  ): PlacedEvent[] =>
    list.flatMap((seatFacts, seat) => {
      const positions = at[seat] as Float64Array
      const first = countBelow(positions, from)
      return seatFacts
        .slice(first, countUpTo(positions, to))
        .map((fact, n): PlacedEvent => ({ fact, at: positions[first + n] as number, seat }))
    })
  return {
    axis,
    nodes,
    downtimes: findDowntimes(facts).map(item => ({
      ...item,
      at: axis.positionOf(item.from),
      until: item.to === null ? axis.end : axis.positionOf(item.to),
      seat: seatOf(item.node),
    })),
    partitions: kind === 'true' ? placePartitions(round.observer.partitionSpans, nodes, round.endMs) : [],
    lines(view, filter, limit) {
      const visible: PlacedLine[] = []
      intervalTree.forEachOverlapping(view.from, view.to, at => {
        const item = placedLines[at] as PlacedLine
        if (matchesFilter(filter, item.line)) visible.push(item)
        return visible.length > limit ? 'stop' : 'on'
      })
      return visible.length > limit ? null : visible
    },
    events(view, limit) {
      const count = positionsBySeat.reduce(
        (sum, positions) => sum + countUpTo(positions, view.to) - countBelow(positions, view.from),
        0,
      )
      return count > limit ? null : eventsInView(factsBySeat, positionsBySeat, view)
    },
    clientEvents: view => eventsInView(clientFactsBySeat, clientPositionsBySeat, view),
    density(view, bins) {
      const width = (view.to - view.from) / bins
      return positionsBySeat.map(positions => {
        let before = countBelow(positions, view.from)
        return Array.from({ length: bins }, (_, bin) => {
          const until =
            bin === bins - 1 ? countUpTo(positions, view.to) : countBelow(positions, view.from + (bin + 1) * width)
          const count = until - before
          before = until
          return count
        })
      })
    },
    nearest(seat, at) {
      const positions = positionsBySeat[seat]
      const seatFacts = factsBySeat[seat]
      if (positions === undefined || seatFacts === undefined || seatFacts.length === 0) return null
      const after = countBelow(positions, at)
      const before = Math.max(0, after - 1)
      const best =
        after < seatFacts.length &&
        Math.abs((positions[after] as number) - at) < Math.abs((positions[before] as number) - at)
          ? after
          : before
      return { fact: seatFacts[best] as FactNo, at: positions[best] as number, seat }
    },
  }
}
