// The space-time diagram is drawn on a plain canvas, with its own hit testing, because a round can have more than
// 100,000 facts. The layout is computed once per axis, an interval tree selects what is visible, and a view with too
// many messages shows their density instead.

import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { describeFact } from '../../../localized/fact-words.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import { NO_FILTER } from '../../../model/diagram/chart.ts'
import type { Filter } from '../../../model/diagram/chart.ts'
import type { AxisKind } from '../../../model/diagram/axis.ts'
import { linesOf } from '../../../model/diagram/lines.ts'
import { litBy } from '../../../model/diagram/lit.ts'
import { matchBeside } from '../../../model/diagram/search.ts'
import { fitted, panned, whole, zoomed } from '../../../model/diagram/view.ts'
import { hopsOf } from '../../../model/diagram/way.ts'
import type { ViolationWalkthrough, Round } from '../../../model/replay/replay.ts'
import { readPalette } from '../../../stage/palette.ts'
import { texts as all } from '../../../texts/replay.ts'
import { DiagramBar } from './bar.tsx'
import './diagram.css'
import { geometryOf } from './geometry.ts'
import { contextOf, useDrawing, useWheel } from './layers.ts'
import { DiagramLegend } from './legend.tsx'
import { paintDiagram } from './paint/paint.ts'
import { paintCursor } from './paint/paint-cursor.ts'
import { isLineClear, pictureOf } from './picture.ts'
import type { KnownTo } from './picture.ts'
import { usePointer } from './pointer.ts'
import { cursorPlace, useChart, useSteadyHorizon, useStudents, useView } from './state.ts'
import { summaryOf } from './summary.ts'
import { useSearch } from './use-search.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { latinKey } from '../../../model/student/digit-key.ts'

const texts = all.spaceTime
/** Zoom factor for the plus and minus keys. `PAN_STEP` is the share of the view that Shift with an arrow key moves. */
const zoomBy = 1.5
const panBy = 0.25
/** Widths that decide whether the toolbar collapses: the view switch, the fixed controls, and each filter button. */
const switchPx = 310
const barPx = 350
const nodePx = 26
const kindPx = 32
/** Below this height the lanes would touch, so nothing is drawn. */
const heightPxMin = 150

export interface DiagramProps {
  round: Round
  knowledge: CausalHistory
  /** The violation whose witness is marked, or null. */
  walk: ViolationWalkthrough | null
  index: FactNo
  nowMs: SimMs
  playing: boolean
  /** The selected node's knowledge horizon at the cursor; null if no node is selected. */
  horizon: KnownTo | null
  /** The causal path from the fact at the cursor to that node; empty if there is none. */
  way: readonly FactNo[]
  /** Whether the view switch covers the diagram's corner. */
  hasSwitch: boolean
  /** The page's theme. A change triggers a redraw. */
  theme: 'dark' | 'light'
  onSeek: (ms: SimMs) => void
  onFact: (fact: FactNo) => void
}

/** A round as a space-time diagram: time runs to the right, with a lane for each node and a line for each message. */
export function Diagram({
  round,
  knowledge,
  walk,
  index,
  nowMs,
  playing,
  horizon: given,
  way,
  hasSwitch,
  theme,
  onSeek,
  onFact,
}: DiagramProps) {
  const root = useRef<HTMLDivElement>(null)
  const plot = useRef<HTMLDivElement>(null)
  const lower = useRef<HTMLCanvasElement>(null)
  const upper = useRef<HTMLCanvasElement>(null)
  const field = useRef<HTMLInputElement>(null)
  const { width, height } = useSize(root)
  const ids = useId()
  const {
    facts,
    recording: {
      header: { nodes },
    },
  } = round.replayed
  const [axisKind, setAxisKind] = useState<AxisKind>('true')
  const [filter, setFilter] = useState<Filter>(NO_FILTER)
  const [lights, setLights] = useState(false)
  const [open, setOpen] = useState(false)
  const search = useSearch(round)
  const lines = useMemo(() => linesOf(round), [round])
  const chart = useChart(round, axisKind, lines)
  const place = cursorPlace(chart.axis, facts, index, nowMs)
  const node = facts[index]?.node ?? null
  const [view, show] = useView(chart, walk, place)
  const lit = useMemo(
    () => (lights && index >= 0 ? litBy(index, facts, nodes, knowledge) : null),
    [lights, index, knowledge],
  )
  const witness = useMemo(
    () =>
      new Set(
        (walk?.steps ?? []).flatMap(({ fact }) =>
          fact.kind === 'sent' || fact.kind === 'delivered' ? [fact.message] : [],
        ),
      ),
    [walk],
  )
  const horizon = useSteadyHorizon(given)
  const students = useStudents(round, index)
  const labels = useMemo(() => ({ crashed: texts.crashed, paused: texts.paused }), [])
  const picture = useMemo(
    () => pictureOf({ round, chart, view, filter, lit, horizon, witness, matches: search.matches, students, labels }),
    [chart, view, filter, lit, horizon, witness, search.matches, students],
  )
  const hops = useMemo(() => hopsOf(chart, facts, way), [chart, way])
  const geometry = useMemo(() => geometryOf(width, height, view, nodes.length), [width, height, view, nodes])
  const shown = width > 0 && height >= heightPxMin
  const says = useMemo(() => summaryOf(picture), [picture])

  useDrawing(() => {
    const canvas = lower.current
    const context = contextOf(canvas, width, height)
    if (canvas === null || context === null || !shown) return
    const beganMs = performance.now()
    paintDiagram(context, picture, geometry, readPalette(canvas))
    // Expose what was drawn, so that tests can inspect the canvas.
    Object.assign(canvas.dataset, {
      axis: chart.axis.kind,
      from: String(Math.round(view.from)),
      to: String(Math.round(view.to)),
      messages: picture.lines === null ? 'dense' : String(picture.lines.length),
      horizon: String(horizon?.ends.length ?? 0),
      lit: lit === null ? '' : String((picture.lines ?? []).filter(one => isLineClear(picture, one)).length),
      witness: String((picture.lines ?? []).filter(({ line }) => witness.has(line.message)).length),
      drawMs: (performance.now() - beganMs).toFixed(2),
    })
  }, [picture, geometry, shown, theme])
  useDrawing(() => {
    const canvas = upper.current
    const context = contextOf(canvas, width, height)
    if (canvas === null || context === null || !shown) return
    const marks = paintCursor(
      context,
      { chart, lines: picture.lines, way: hops, walk, index, place, seat: node === null ? null : nodes.indexOf(node) },
      geometry,
      readPalette(canvas),
    )
    Object.assign(canvas.dataset, { marks: String(marks), cursor: String(Math.round(place)), way: String(hops.length) })
  }, [geometry, picture, hops, walk, index, place, shown, theme])

  const turnAxis = (): void => setAxisKind(axisKind === 'true' ? 'logical' : 'true')
  const toMatch = (by: 1 | -1): void => {
    const next = matchBeside(search.matches, index, by)
    if (next !== null) onFact(next)
  }
  const zoom = (by: number, round: number): void => show(zoomed(chart.axis, view, by, round))
  /** Keyboard zoom is anchored at the cursor if it is visible, otherwise at the centre. */
  const middle = (): number => (place >= view.from && place <= view.to ? place : (view.from + view.to) / 2)
  useWheel(plot, event => {
    const sideways = event.shiftKey ? event.deltaY : event.deltaX
    if (Math.abs(sideways) > (event.shiftKey ? 0 : Math.abs(event.deltaY))) {
      show(panned(chart.axis, view, sideways / Math.max(1, width)))
      return
    }
    const box = plot.current?.getBoundingClientRect()
    zoom(Math.exp(Math.max(-1, Math.min(1, event.deltaY / 300))), geometry.placeAt(event.clientX - (box?.left ?? 0)))
  })
  const keys = (event: KeyboardEvent): void => {
    if (event.target instanceof HTMLInputElement || event.ctrlKey || event.metaKey || event.altKey) return
    switch (latinKey(event)) {
      case '+':
      case '=':
        zoom(1 / zoomBy, middle())
        break
      case '-':
      case '_':
        zoom(zoomBy, middle())
        break
      case '0':
        show(fitted(chart.axis, walk, place))
        break
      case '9':
        show(whole(chart.axis))
        break
      case 'ArrowLeft':
      case 'ArrowRight':
        if (!event.shiftKey) return
        show(panned(chart.axis, view, event.key === 'ArrowLeft' ? -panBy : panBy))
        break
      case 'l':
      case 'L':
        setLights(!lights)
        break
      case 't':
      case 'T':
        turnAxis()
        break
      case '/':
        setOpen(true)
        setSeeking(true)
        break
      default:
        return
    }
    event.preventDefault()
    event.stopPropagation()
  }
  // In a narrow toolbar the search field exists only after the next render.
  const [seeking, setSeeking] = useState(false)
  useLayoutEffect(() => {
    if (seeking) {
      field.current?.focus()
      setSeeking(false)
    }
  }, [seeking])
  const pointer = usePointer({ picture, geometry, show, onSeek, onFact })
  const narrow =
    width - (hasSwitch ? switchPx : 0) <
    barPx + nodes.length * nodePx + Object.keys(round.mission.messages).length * kindPx
  const tip = pointer.over === null ? undefined : facts[pointer.over.fact]

  return (
    <div class="diagram" ref={root} onKeyDown={keys}>
      <div
        class="diagram-plot"
        ref={plot}
        tabIndex={0}
        role="group"
        aria-label={texts.label}
        aria-describedby={`${ids}-says ${ids}-keys`}
        aria-keyshortcuts="Plus - 0 9 L T /"
        onPointerDown={pointer.down}
        onPointerMove={pointer.move}
        onPointerUp={pointer.up}
        onPointerCancel={pointer.leave}
        onPointerLeave={pointer.leave}
        data-over={pointer.over !== null}
      >
        <canvas ref={lower} class="diagram-lower" aria-hidden="true" />
        <canvas ref={upper} class="diagram-upper" aria-hidden="true" />
      </div>
      <p class="sr-only" id={`${ids}-says`} aria-live={playing ? 'off' : 'polite'}>
        {playing ? '' : says}
      </p>
      <p class="sr-only" id={`${ids}-keys`}>
        {texts.keys}
      </p>
      <DiagramBar
        nodes={nodes}
        mission={round.mission}
        filter={filter}
        onFilter={setFilter}
        search={search}
        field={field}
        onMatch={toMatch}
        axis={axisKind}
        onAxis={turnAxis}
        lights={lights}
        onLights={() => setLights(!lights)}
        narrow={narrow}
        open={open}
        onOpen={setOpen}
        onLeave={() => {
          setOpen(false)
          plot.current?.focus()
        }}
      />
      {tip !== undefined && pointer.over !== null && (
        <p
          class="diagram-tip"
          aria-hidden="true"
          style={{
            left: `${Math.max(8, Math.min(width - 300, pointer.over.x + 12))}px`,
            top: `${pointer.over.y > height / 2 ? pointer.over.y - 52 : pointer.over.y + 14}px`,
          }}
        >
          <time class="mono">{formatClock(tip.atMs)}</time> {describeFact(tip, round.mission)}
        </p>
      )}
      <DiagramLegend
        node={horizon?.node ?? null}
        hasWay={hops.length > 0}
        lit={lit?.fact ?? null}
        logical={axisKind === 'logical'}
        dense={picture.lines === null}
      />
    </div>
  )
}
