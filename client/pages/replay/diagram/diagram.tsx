// The space-time diagram is drawn on a plain canvas, with its own hit testing, because a round can have more than
// 100,000 facts. The layout is computed once per axis, an interval tree selects what is visible, and a view with too
// many messages shows their density instead.

import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { describeFact } from '#shared/describe/facts.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import type { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import { NO_FILTER } from '../../../model/diagram/chart.ts'
import type { MessageFilter } from '../../../model/diagram/chart.ts'
import type { AxisKind } from '../../../model/diagram/axis.ts'
import { buildMessageLines } from '../../../model/diagram/lines.ts'
import { computeCausalCones } from '../../../model/diagram/causal-cones.ts'
import { adjacentMatch } from '../../../model/diagram/search.ts'
import { defaultRange, fullRange, panRange, zoomRange } from '../../../model/diagram/axis-range.ts'
import { pathToHops } from '../../../model/diagram/causal-path.ts'
import type { ReplayRound, ViolationWalkthrough } from '../../../model/replay/replay.ts'
import { readPalette } from '../../../stage/palette.ts'
import { readFontScale } from '../../../style/rem.ts'
import { texts as all } from '#text/replay'
import { DiagramToolbar } from './toolbar.tsx'
import './diagram.css'
import { computeDiagramGeometry } from './geometry.ts'
import { prepareCanvas, useDrawing, useWheel } from './canvas-hooks.ts'
import { DiagramLegend } from './legend.tsx'
import { paintDiagram } from './paint/paint.ts'
import { paintCursor } from './paint/paint-cursor.ts'
import { buildDiagramScene, isLineHighlighted } from './diagram-scene.ts'
import type { KnowledgeHorizon } from './diagram-scene.ts'
import { useDiagramPointer } from './pointer.ts'
import { cursorPosition, useChart, useIsStudentBySeat, useStableHorizon, useVisibleRange } from './state.ts'
import { describeDiagram } from './summary.ts'
import { useFactSearch } from './use-search.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { readKey } from '../../../model/read-key.ts'

const texts = all.spaceTime
/** Zoom factor for the plus and minus keys. `PAN_STEP` is the share of the view that Shift with an arrow key moves. */
const ZOOM_STEP = 1.5
const PAN_STEP = 0.25
/** Widths that decide whether the toolbar collapses: the view switch, the fixed controls, and each filter button. */
const VIEW_SWITCH_PX = 310
const TOOLBAR_PX = 350
const NODE_BUTTON_PX = 26
const KIND_BUTTON_PX = 96
/** Below this height the lanes would touch, so nothing is drawn. */
const HEIGHT_PX_MIN = 150

export interface DiagramProps {
  round: ReplayRound
  knowledge: CausalHistory
  /** The violation whose witness (the facts that demonstrate it) is marked, or null. */
  walkthrough: ViolationWalkthrough | null
  index: FactNo
  nowMs: SimMs
  playing: boolean
  /** The selected node's knowledge horizon at the cursor; null if no node is selected. */
  horizon: KnowledgeHorizon | null
  /** The causal path from the fact at the cursor to that node; empty if there is none. */
  path: readonly FactNo[]
  /** Whether the control that switches between the replay's views covers the diagram's corner. */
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
  walkthrough,
  index,
  nowMs,
  playing,
  horizon: currentHorizon,
  path,
  hasSwitch,
  theme,
  onSeek,
  onFact,
}: DiagramProps) {
  const root = useRef<HTMLDivElement>(null)
  const plot = useRef<HTMLDivElement>(null)
  const baseCanvas = useRef<HTMLCanvasElement>(null)
  const cursorCanvas = useRef<HTMLCanvasElement>(null)
  const searchInput = useRef<HTMLInputElement>(null)
  const { width, height } = useSize(root)
  const ids = useId()
  const {
    facts,
    recording: {
      header: { nodes },
    },
  } = round.replayed
  const [axisKind, setAxisKind] = useState<AxisKind>('true')
  const [filter, setFilter] = useState<MessageFilter>(NO_FILTER)
  const [showsCones, setShowsCones] = useState(false)
  const [open, setOpen] = useState(false)
  const search = useFactSearch(round)
  const lines = useMemo(() => buildMessageLines(round), [round])
  const chart = useChart(round, axisKind, lines)
  const position = cursorPosition(chart.axis, facts, index, nowMs)
  const node = facts[index]?.node ?? null
  const [view, setView] = useVisibleRange(chart, walkthrough, position)
  const cones = useMemo(
    () => (showsCones && index >= 0 ? computeCausalCones(index, facts, nodes, knowledge) : null),
    [showsCones, index, knowledge],
  )
  const witness = useMemo(
    () =>
      new Set(
        (walkthrough?.steps ?? []).flatMap(({ fact }) =>
          fact.kind === 'sent' || fact.kind === 'delivered' ? [fact.message] : [],
        ),
      ),
    [walkthrough],
  )
  const horizon = useStableHorizon(currentHorizon)
  const students = useIsStudentBySeat(round, index)
  const labels = useMemo(() => ({ crashed: texts.crashed, paused: texts.paused }), [])
  const scene = useMemo(
    () =>
      buildDiagramScene({
        round,
        chart,
        view,
        filter,
        cones,
        horizon,
        witness,
        matches: search.matches,
        students,
        labels,
      }),
    [chart, view, filter, cones, horizon, witness, search.matches, students],
  )
  const hops = useMemo(() => pathToHops(chart, facts, path), [chart, path])
  const geometry = useMemo(
    () => computeDiagramGeometry(width, height, view, nodes.length),
    [width, height, view, nodes],
  )
  const isVisible = width > 0 && height >= HEIGHT_PX_MIN
  const summary = useMemo(() => describeDiagram(scene), [scene])

  useDrawing(() => {
    const canvas = baseCanvas.current
    const context = prepareCanvas(canvas, width, height)
    if (canvas === null || context === null || !isVisible) return
    const startedAtMs = performance.now()
    paintDiagram(context, scene, geometry, readPalette(canvas))
    // Expose what was drawn, so that tests can inspect the canvas.
    Object.assign(canvas.dataset, {
      axis: chart.axis.kind,
      from: String(Math.round(view.from)),
      to: String(Math.round(view.to)),
      messages: scene.lines === null ? 'dense' : String(scene.lines.length),
      horizon: String(horizon?.ends.length ?? 0),
      cones:
        cones === null
          ? ''
          : String((scene.lines ?? []).filter(placedLine => isLineHighlighted(scene, placedLine)).length),
      witness: String((scene.lines ?? []).filter(({ line }) => witness.has(line.message)).length),
      drawMs: (performance.now() - startedAtMs).toFixed(2),
    })
  }, [scene, geometry, isVisible, theme])
  useDrawing(() => {
    const canvas = cursorCanvas.current
    const context = prepareCanvas(canvas, width, height)
    if (canvas === null || context === null || !isVisible) return
    const markerCount = paintCursor(
      context,
      {
        chart,
        lines: scene.lines,
        path: hops,
        walkthrough,
        index,
        position,
        seat: node === null ? null : nodes.indexOf(node),
      },
      geometry,
      readPalette(canvas),
    )
    Object.assign(canvas.dataset, {
      markerCount: String(markerCount),
      cursor: String(Math.round(position)),
      path: String(hops.length),
    })
  }, [geometry, scene, hops, walkthrough, index, position, isVisible, theme])

  const toggleAxis = (): void => setAxisKind(axisKind === 'true' ? 'logical' : 'true')
  const goToMatch = (amount: 1 | -1): void => {
    const next = adjacentMatch(search.matches, index, amount)
    if (next !== null) onFact(next)
  }
  const zoomAround = (amount: number, round: number): void => setView(zoomRange(chart.axis, view, amount, round))
  /** Keyboard zoom is anchored at the cursor if it is visible, otherwise at the centre. */
  const zoomAnchor = (): number => (position >= view.from && position <= view.to ? position : (view.from + view.to) / 2)
  useWheel(plot, event => {
    const sideways = event.shiftKey ? event.deltaY : event.deltaX
    if (Math.abs(sideways) > (event.shiftKey ? 0 : Math.abs(event.deltaY))) {
      setView(panRange(chart.axis, view, sideways / Math.max(1, width)))
      return
    }
    const box = plot.current?.getBoundingClientRect()
    zoomAround(
      Math.exp(Math.max(-1, Math.min(1, event.deltaY / 300))),
      geometry.positionAt(event.clientX - (box?.left ?? 0)),
    )
  })
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.target instanceof HTMLInputElement || event.ctrlKey || event.metaKey || event.altKey) return
    switch (readKey(event)) {
      case '+':
      case '=':
        zoomAround(1 / ZOOM_STEP, zoomAnchor())
        break
      case '-':
      case '_':
        zoomAround(ZOOM_STEP, zoomAnchor())
        break
      case '0':
        setView(defaultRange(chart.axis, walkthrough, position))
        break
      case '9':
        setView(fullRange(chart.axis))
        break
      case 'ArrowLeft':
      case 'ArrowRight':
        if (!event.shiftKey) return
        setView(panRange(chart.axis, view, readKey(event) === 'ArrowLeft' ? -PAN_STEP : PAN_STEP))
        break
      case 'l':
      case 'L':
        setShowsCones(!showsCones)
        break
      case 't':
      case 'T':
        toggleAxis()
        break
      case '/':
        setOpen(true)
        setShouldFocusSearch(true)
        break
      default:
        return
    }
    event.preventDefault()
    event.stopPropagation()
  }
  // In a narrow toolbar the search field exists only after the next render.
  const [shouldFocusSearch, setShouldFocusSearch] = useState(false)
  useLayoutEffect(() => {
    if (shouldFocusSearch) {
      searchInput.current?.focus()
      setShouldFocusSearch(false)
    }
  }, [shouldFocusSearch])
  const pointer = useDiagramPointer({ scene, geometry, setView, onSeek, onFact })
  const fontScale = useMemo(readFontScale, [width])
  const isNarrow =
    width / fontScale - (hasSwitch ? VIEW_SWITCH_PX : 0) <
    TOOLBAR_PX + nodes.length * NODE_BUTTON_PX + Object.keys(round.mission.protocol.messages).length * KIND_BUTTON_PX
  const hoveredFact = pointer.hover === null ? undefined : facts[pointer.hover.fact]

  return (
    <div class="diagram" ref={root} onKeyDown={handleKeyDown}>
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
        data-over={pointer.hover !== null}
      >
        <canvas ref={baseCanvas} class="diagram-lower" aria-hidden="true" />
        <canvas ref={cursorCanvas} class="diagram-upper" aria-hidden="true" />
      </div>
      <p class="sr-only" id={`${ids}-says`} aria-live={playing ? 'off' : 'polite'}>
        {playing ? '' : summary}
      </p>
      <p class="sr-only" id={`${ids}-keys`}>
        {texts.keys}
      </p>
      <DiagramToolbar
        nodes={nodes}
        mission={round.mission}
        filter={filter}
        onFilter={setFilter}
        search={search}
        searchInput={searchInput}
        onMatch={goToMatch}
        axis={axisKind}
        onToggleAxis={toggleAxis}
        showsCones={showsCones}
        onToggleCones={() => setShowsCones(!showsCones)}
        isNarrow={isNarrow}
        open={open}
        onOpen={setOpen}
        onLeave={() => {
          setOpen(false)
          plot.current?.focus()
        }}
      />
      {hoveredFact !== undefined && pointer.hover !== null && (
        <p
          class="diagram-tip"
          aria-hidden="true"
          style={{
            left: `${Math.max(8, Math.min(width - 300, pointer.hover.x + 12))}px`,
            top: `${pointer.hover.y > height / 2 ? pointer.hover.y - 52 : pointer.hover.y + 14}px`,
          }}
        >
          <time class="mono">{formatClock(hoveredFact.atMs)}</time> {describeFact(hoveredFact, round.mission)}
        </p>
      )}
      <DiagramLegend
        node={horizon?.node ?? null}
        hasPath={hops.length > 0}
        coneFact={cones?.fact ?? null}
        isLogical={axisKind === 'logical'}
        isDense={scene.lines === null}
      />
    </div>
  )
}
