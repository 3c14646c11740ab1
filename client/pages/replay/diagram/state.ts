import { useMemo, useRef, useState } from 'preact/hooks'
import { createSpaceTimeChart } from '../../../model/diagram/chart.ts'
import type { SpaceTimeChart } from '../../../model/diagram/chart.ts'
import type { Axis, AxisKind } from '../../../model/diagram/axis.ts'
import type { MessageLine } from '../../../model/diagram/lines.ts'
import { defaultRange, pageToPosition } from '../../../model/diagram/axis-range.ts'
import type { AxisRange } from '../../../model/diagram/axis-range.ts'
import type { ViolationWalkthrough, ReplayRound } from '../../../model/replay/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import type { KnowledgeHorizon } from './diagram-scene.ts'

/** Returns the cursor's axis position: its time or, on the logical axis, that of the latest node event. */
export function cursorPosition(axis: Axis, facts: readonly Fact[], index: FactNo, nowMs: SimMs): number {
  if (axis.kind === 'true') return nowMs
  for (let factNo = index; factNo >= 0; factNo--) if (facts[factNo]?.node !== null) return axis.positionOf(factNo)
  return 0
}

/** Returns the round's chart for an axis. Each is built on first use. */
export function useChart(round: ReplayRound, kind: AxisKind, lines: readonly MessageLine[]): SpaceTimeChart {
  const charts = useMemo(() => new Map<AxisKind, SpaceTimeChart>(), [lines])
  const chart = charts.get(kind) ?? createSpaceTimeChart(round, kind, lines)
  charts.set(kind, chart)
  return chart
}

/**
 * Holds the visible range of the axis. The range resets for a new violation or axis, and moves by whole pages to follow
 * the cursor.
 */
export function useVisibleRange(
  chart: SpaceTimeChart,
  walkthrough: ViolationWalkthrough | null,
  position: number,
): [AxisRange, (view: AxisRange) => void] {
  const stateRef = useRef<{
    chart: SpaceTimeChart
    walkthrough: ViolationWalkthrough | null
    position: number
    view: AxisRange
  } | null>(null)
  const [, forceRender] = useState(0)
  const previous = stateRef.current
  if (previous === null || previous.chart !== chart || previous.walkthrough !== walkthrough)
    stateRef.current = { chart, walkthrough, position, view: defaultRange(chart.axis, walkthrough, position) }
  else if (previous.position !== position)
    stateRef.current = { ...previous, position, view: pageToPosition(chart.axis, previous.view, position) }
  const current = stateRef.current as { view: AxisRange }
  return [
    current.view,
    view => {
      current.view = view
      forceRender(times => times + 1)
    },
  ]
}

/** Returns the same object while the horizon is unchanged, so that moving the cursor does not redraw the base layer. */
export function useStableHorizon(horizon: KnowledgeHorizon | null): KnowledgeHorizon | null {
  return useMemo(
    () => horizon,
    [horizon === null ? null : [horizon.node, ...horizon.ends.map(({ fact }) => fact)].join(' ')],
  )
}

/** Returns, for each seat, whether a student plays it at the cursor. */
export function useIsStudentBySeat(round: ReplayRound, index: FactNo): readonly boolean[] {
  const changes = useMemo(() => round.replayed.facts.filter(fact => fact.kind === 'seat-changed'), [round])
  const { nodes, settings } = round.replayed.recording.header
  const isStudent = nodes.map(
    (node, seat) =>
      (changes.findLast(fact => fact.node === node && fact.n <= index)?.playedBy ?? settings.playedBy[seat]) ===
      'student',
  )
  return useMemo(() => isStudent, [round, isStudent.join(' ')])
}
