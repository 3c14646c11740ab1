import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'
import type { Round } from '../replay/replay.ts'
import { axisOf } from './axis.ts'
import type { Axis, AxisKind } from './axis.ts'
import { countBelow, countUpTo, intervals } from './intervals.ts'
import { linesOf } from './lines.ts'
import type { Line } from './lines.ts'
import { downOf, tearsOf } from './spans.ts'
import type { Down, LaneTear } from './spans.ts'
import type { View } from './view.ts'

/** Most message lines drawn. More would be unreadable and slow. */
export const LINES_MAX = 2_000
/** Most events drawn. */
export const EVENTS_MAX = 6_000

/** A message line with the axis positions of its ends. */
export interface PlacedLine {
  line: Line
  from: number
  to: number
  fromSeat: number
  toSeat: number
}
/** An event at a node with its axis position. */
export interface Placed {
  fact: FactNo
  at: number
  seat: number
}
/** A node's downtime with the axis positions of its ends. */
interface PlacedDown extends Down {
  at: number
  until: number
  seat: number
}

/** Selects messages that have an end at one of `nodes` and are of one of `kinds`. An empty set matches everything. */
export interface Filter {
  nodes: ReadonlySet<NodeId>
  kinds: ReadonlySet<string>
}

/** The space-time diagram of a round on one axis, queryable by visible range. */
export interface Chart {
  axis: Axis
  nodes: readonly NodeId[]
  downs: readonly PlacedDown[]
  /** Empty on the logical axis: a partition is not an event at any node, so it has no logical time. */
  tears: readonly LaneTear[]
  /** Returns the lines that overlap the view, ordered by start, or null if there are more than `limit`. */
  lines(view: View, filter: Filter, limit: number): PlacedLine[] | null
  /** Returns the node events in the view, grouped by seat, or null if there are more than `limit`. */
  events(view: View, limit: number): Placed[] | null
  /** Returns the client requests received and replies sent in the view, grouped by seat. */
  flags(view: View): Placed[]
  /** Returns a histogram of events for each seat, over `bins` equal parts of the view. */
  density(view: View, bins: number): number[][]
  /** Returns the node's event nearest to a position, or null if it has none. */
  nearest(seat: number, at: number): Placed | null
}

export const NO_FILTER: Filter = { nodes: new Set(), kinds: new Set() }

export function shows(filter: Filter, line: Line): boolean {
  return (
    (filter.nodes.size === 0 || filter.nodes.has(line.packet.from) || filter.nodes.has(line.packet.to)) &&
    (filter.kinds.size === 0 || filter.kinds.has(line.kind))
  )
}

const isFlag = (fact: Fact): boolean => fact.kind === 'requested' || fact.kind === 'replied'

/** Lays out a round on one axis, which takes tens of ms for 100,000 facts. Pass `lines` to share them between axes. */
export function chartOf(round: Round, kind: AxisKind, lines: readonly Line[] = linesOf(round)): Chart {
  const {
    facts,
    recording: {
      header: { nodes },
    },
  } = round.replayed
  const axis = axisOf(kind, facts, round.endMs)
  const seats = new Map(nodes.map((node, seat) => [node, seat]))
  const seatOf = (node: NodeId): number => seats.get(node) ?? 0
  const placed = lines
    .flatMap((line): PlacedLine[] => {
      const { packet } = line
      const of = { line, fromSeat: seatOf(packet.from), toSeat: seatOf(packet.to) }
      if (kind === 'true') return [{ ...of, from: packet.departMs, to: Math.min(packet.arriveMs, round.endMs) }]
      // Waiting takes no logical time, so draw one line from send to end, or one step long if it never ends.
      return line.first
        ? [{ ...of, from: axis.of(line.sent), to: line.ended === null ? axis.of(line.sent) + 1 : axis.of(line.ended) }]
        : []
    })
    .sort((a, b) => a.from - b.from)
  const index = intervals(
    placed.map(one => one.from),
    placed.map(one => one.to),
  )
  const lives = nodes.map((): FactNo[] => [])
  const clientFactsBySeat = nodes.map((): FactNo[] => [])
  for (const fact of facts) {
    if (fact.node === null) continue
    lives[seatOf(fact.node)]?.push(fact.n)
    if (isFlag(fact)) clientFactsBySeat[seatOf(fact.node)]?.push(fact.n)
  }
  const placesOf = (life: readonly FactNo[]): Float64Array => Float64Array.from(life, n => axis.of(n))
  const places = lives.map(placesOf)
  const clientPositionsBySeat = clientFactsBySeat.map(placesOf)
  const slice = (list: readonly FactNo[][], at: readonly Float64Array[], { from, to }: View): Placed[] =>
    list.flatMap((life, seat) => {
      const where = at[seat] as Float64Array
      const first = countBelow(where, from)
      return life
        .slice(first, countUpTo(where, to))
        .map((fact, n): Placed => ({ fact, at: where[first + n] as number, seat }))
    })
  return {
    axis,
    nodes,
    downs: downOf(facts).map(one => ({
      ...one,
      at: axis.of(one.from),
      until: one.to === null ? axis.end : axis.of(one.to),
      seat: seatOf(one.node),
    })),
    tears: kind === 'true' ? tearsOf(round.above.cutSpans, nodes, round.endMs) : [],
    lines(view, filter, limit) {
      const found: PlacedLine[] = []
      index.touching(view.from, view.to, at => {
        const one = placed[at] as PlacedLine
        if (shows(filter, one.line)) found.push(one)
        return found.length > limit ? 'stop' : 'on'
      })
      return found.length > limit ? null : found
    },
    events(view, limit) {
      const count = places.reduce((sum, where) => sum + countUpTo(where, view.to) - countBelow(where, view.from), 0)
      return count > limit ? null : slice(lives, places, view)
    },
    flags: view => slice(clientFactsBySeat, clientPositionsBySeat, view),
    density(view, bins) {
      const width = (view.to - view.from) / bins
      return places.map(where => {
        let before = countBelow(where, view.from)
        return Array.from({ length: bins }, (_, bin) => {
          const until = bin === bins - 1 ? countUpTo(where, view.to) : countBelow(where, view.from + (bin + 1) * width)
          const count = until - before
          before = until
          return count
        })
      })
    },
    nearest(seat, at) {
      const where = places[seat]
      const life = lives[seat]
      if (where === undefined || life === undefined || life.length === 0) return null
      const after = countBelow(where, at)
      const before = Math.max(0, after - 1)
      const best =
        after < life.length && Math.abs((where[after] as number) - at) < Math.abs((where[before] as number) - at)
          ? after
          : before
      return { fact: life[best] as FactNo, at: where[best] as number, seat }
    },
  }
}
