import type { SpaceTimeChart, MessageFilter, PlacedEvent, PlacedLine } from '../../../model/diagram/chart.ts'
import { DRAWN_EVENTS_MAX, DRAWN_LINES_MAX } from '../../../model/diagram/chart.ts'
import { isLineInCones, isInCones } from '../../../model/diagram/causal-cones.ts'
import type { CausalCones } from '../../../model/diagram/causal-cones.ts'
import type { AxisRange } from '../../../model/diagram/axis-range.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, MessageId, NodeId } from '#shared/sim/model/types.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'

/** For each node, the last of its facts that `node` could know of, or null. */
export interface KnowledgeHorizon {
  node: NodeId
  ends: readonly { node: NodeId; fact: FactNo | null }[]
}

/** Everything that the diagram's base layer needs, apart from its size and colours. */
export interface DiagramScene {
  round: ReplayRound
  chart: SpaceTimeChart
  view: AxisRange
  filter: MessageFilter
  cones: CausalCones | null
  horizon: KnowledgeHorizon | null
  witness: ReadonlySet<MessageId>
  matches: readonly FactNo[]
  /** By seat: whether a student plays it. */
  students: readonly boolean[]
  labels: { crashed: string; paused: string }
  /** Null if there are too many to draw. */
  lines: readonly PlacedLine[] | null
  events: readonly PlacedEvent[] | null
}

/** Completes a scene with the lines and events that are visible. */
export function buildDiagramScene(parts: Omit<DiagramScene, 'lines' | 'events'>): DiagramScene {
  const lines = parts.chart.lines(parts.view, parts.filter, DRAWN_LINES_MAX)
  return {
    ...parts,
    lines,
    events:
      lines === null
        ? null
        : (parts.chart
            .events(parts.view, DRAWN_EVENTS_MAX)
            ?.filter(({ fact, seat }) => isEventShown(parts, parts.round.replayed.facts[fact], seat)) ?? null),
  }
}

function isEventShown(
  { filter, chart }: Pick<DiagramScene, 'filter' | 'chart'>,
  fact: Fact | undefined,
  seat: number,
): boolean {
  if (fact === undefined) return false
  const ends =
    fact.kind === 'sent'
      ? [fact.node, fact.to]
      : fact.kind === 'delivered'
        ? [fact.from, fact.node]
        : [chart.nodes[seat] ?? '']
  const kind = fact.kind === 'sent' || fact.kind === 'delivered' ? fact.body.kind : null
  return (
    (filter.nodes.size === 0 || ends.some(node => filter.nodes.has(node))) &&
    (filter.kinds.size === 0 || (kind !== null && filter.kinds.has(kind)))
  )
}

/**
 * Returns whether an event lies in the causal cones if they are shown, or else within the selected node's knowledge
 * horizon.
 */
export function isEventHighlighted(
  { cones, horizon }: Pick<DiagramScene, 'cones' | 'horizon'>,
  seat: number,
  fact: FactNo,
): boolean {
  if (cones !== null) return isInCones(cones, seat, fact)
  return horizon === null || fact <= (horizon.ends[seat]?.fact ?? -1)
}

/** Returns whether a message lies in the causal cones if they are shown, or else was sent within the horizon. */
export function isLineHighlighted(
  scene: Pick<DiagramScene, 'cones' | 'horizon'>,
  { line, fromSeat, toSeat }: PlacedLine,
): boolean {
  const { cones } = scene
  return cones === null
    ? isEventHighlighted(scene, fromSeat, line.sent)
    : isLineInCones(cones, fromSeat, toSeat, line.sent, line.fate === 'lost' ? null : line.ended)
}

/** Returns the axis position of the horizon on one lane. */
export function horizonPosition({ chart }: Pick<DiagramScene, 'chart'>, end: KnowledgeHorizon['ends'][number]): number {
  return end.fact === null ? 0 : chart.axis.positionOf(end.fact)
}
