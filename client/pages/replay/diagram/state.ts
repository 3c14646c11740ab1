import { useMemo, useRef, useState } from 'preact/hooks'
import { chartOf } from '../../../model/diagram/chart.ts'
import type { Chart } from '../../../model/diagram/chart.ts'
import type { Axis, AxisKind } from '../../../model/diagram/axis.ts'
import type { Line } from '../../../model/diagram/lines.ts'
import { fitted, following } from '../../../model/diagram/view.ts'
import type { View } from '../../../model/diagram/view.ts'
import type { ViolationWalkthrough, Round } from '../../../model/replay/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import type { KnownTo } from './picture.ts'

/** Returns the cursor's axis position: its time or, on the logical axis, that of the latest node event. */
export function cursorPlace(axis: Axis, facts: readonly Fact[], index: FactNo, nowMs: SimMs): number {
  if (axis.kind === 'true') return nowMs
  for (let at = index; at >= 0; at--) if (facts[at]?.node !== null) return axis.of(at)
  return 0
}

/** Returns the round's chart for an axis. Each is built on first use. */
export function useChart(round: Round, kind: AxisKind, lines: readonly Line[]): Chart {
  const made = useMemo(() => new Map<AxisKind, Chart>(), [lines])
  const chart = made.get(kind) ?? chartOf(round, kind, lines)
  made.set(kind, chart)
  return chart
}

/** Holds the visible range. It resets for a new violation or axis, and pages to follow the cursor. */
export function useView(chart: Chart, walk: ViolationWalkthrough | null, place: number): [View, (view: View) => void] {
  const held = useRef<{ chart: Chart; walk: ViolationWalkthrough | null; place: number; view: View } | null>(null)
  const [, drawAgain] = useState(0)
  const before = held.current
  if (before === null || before.chart !== chart || before.walk !== walk)
    held.current = { chart, walk, place, view: fitted(chart.axis, walk, place) }
  else if (before.place !== place) held.current = { ...before, place, view: following(chart.axis, before.view, place) }
  const now = held.current as { view: View }
  return [
    now.view,
    view => {
      now.view = view
      drawAgain(times => times + 1)
    },
  ]
}

/** Returns the same object while the horizon is unchanged, so that moving the cursor does not redraw the base layer. */
export function useSteadyHorizon(given: KnownTo | null): KnownTo | null {
  return useMemo(() => given, [given === null ? null : [given.node, ...given.ends.map(({ fact }) => fact)].join(' ')])
}

/** Returns, for each seat, whether a student plays it at the cursor. */
export function useStudents(round: Round, index: FactNo): readonly boolean[] {
  const changes = useMemo(() => round.replayed.facts.filter(fact => fact.kind === 'seat-changed'), [round])
  const { nodes, settings } = round.replayed.recording.header
  const now = nodes.map(
    (node, seat) =>
      (changes.findLast(fact => fact.node === node && fact.n <= index)?.playedBy ?? settings.playedBy[seat]) ===
      'student',
  )
  return useMemo(() => now, [round, now.join(' ')])
}
