// Makes the lanes a replay's scrubber. Dragging moves the cursor, and a press chooses what it lands on. For the
// keyboard, the cursor is a slider, in which Down and Up enter a lane, and Left and Right then go from state to state.

import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { clamp } from '#shared/util/arithmetic.ts'
import { texts } from '#text/lanes'
import type { Box, LanesLayout } from '../../model/lanes/layout.ts'
import type { Overview } from '../../model/lanes/overview.ts'
import { readKey } from '../../model/read-key.ts'

/** A press that moves further than this is a drag. */
const DRAG_PX_MIN = 4
const SEEK_MS_BY_KEY: Record<string, number> = {
  ArrowLeft: -1_000,
  ArrowRight: 1_000,
  PageDown: -10_000,
  PageUp: 10_000,
  Home: -Infinity,
  End: Infinity,
}

export interface ScrubberControls {
  onSeek: (atMs: SimMs) => void
  /** Receives the id of a state, a fault, a mistake or a violation. */
  onChoose: (id: string) => void
  onChooseNode: (node: NodeId) => void
}

interface ScrubberProps {
  overview: Overview
  layout: LanesLayout
  cursorMs: SimMs
  /** The id of the span to outline. */
  chosenId: string | undefined
  /** Without them, the cursor only shows the time. */
  controls: ScrubberControls | undefined
  /** The drawing. */
  children: ComponentChildren
}

export function Scrubber({ overview, layout, cursorMs, chosenId, controls, children }: ScrubberProps) {
  const { endMs } = overview
  const { track } = layout
  const press = useRef<{ x: number; target: Element | null; isDrag: boolean } | null>(null)
  const [enteredNode, setEnteredNode] = useState<NodeId | null>(null)
  const lanes = overview.lanes.filter(({ node }) => layout.headings.some(heading => heading.node === node))
  const laneIndex = lanes.findIndex(({ node }) => node === enteredNode)
  const lane = lanes[laneIndex]
  const stateIndex = lane?.states.findLastIndex(({ fromMs }) => fromMs <= cursorMs) ?? -1
  const state = lane?.states[stateIndex]
  const outlined = layout.bars.find(({ id }) => id === (state?.id ?? chosenId))
  const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`
  const styleOf = ({ x, y, width, height }: Box) => ({
    left: percent(x, layout.width),
    top: percent(y, layout.height),
    width: percent(width, layout.width),
    height: percent(height, layout.height),
  })
  const cursorStyle = styleOf({ ...track, x: track.x + (track.width * cursorMs) / Math.max(1, endMs), width: 0 })
  const outline = outlined && <span class="lanes-outline" style={styleOf(outlined)} />
  if (controls === undefined)
    return (
      <div class="lanes-track">
        {children}
        {outline}
        <span class="lanes-cursor" style={cursorStyle} />
      </div>
    )

  const seekToPointer = ({ clientX, currentTarget }: PointerEvent & { currentTarget: Element }): void => {
    const { left, width } = currentTarget.getBoundingClientRect()
    const x = ((clientX - left) * layout.width) / width
    controls.onSeek(Math.round(endMs * clamp((x - track.x) / track.width, 0, 1)))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.altKey || event.metaKey) return
    const key = readKey(event)
    const seekMs = SEEK_MS_BY_KEY[key]
    if (key === 'ArrowDown' || key === 'ArrowUp')
      setEnteredNode(lanes[Math.min(laneIndex + (key === 'ArrowDown' ? 1 : -1), lanes.length - 1)]?.node ?? null)
    else if (lane !== undefined && (key === 'ArrowLeft' || key === 'ArrowRight' || key === 'Enter')) {
      const target = lane.states[stateIndex + Math.sign(seekMs ?? 0)]
      if (target !== undefined) controls.onChoose(target.id)
    } else if (seekMs === undefined) return
    else controls.onSeek(clamp(cursorMs + seekMs, 0, endMs))
    event.preventDefault()
    event.stopPropagation()
  }
  const time = formatClock(cursorMs)
  return (
    <div
      class="lanes-track is-interactive"
      onPointerDown={event => {
        if (event.button !== 0) return
        const target = event.target instanceof Element ? event.target.closest('[data-id], [data-node]') : null
        press.current = { x: event.clientX, target, isDrag: false }
        event.currentTarget.setPointerCapture(event.pointerId)
      }}
      onPointerMove={event => {
        if (press.current === null) return
        press.current.isDrag ||= Math.abs(event.clientX - press.current.x) > DRAG_PX_MIN
        if (press.current.isDrag) seekToPointer(event)
      }}
      onPointerUp={event => {
        const { target, isDrag = true } = press.current ?? {}
        press.current = null
        if (isDrag) return
        const [id, node] = ['data-id', 'data-node'].map(name => target?.getAttribute(name))
        if (id) controls.onChoose(id)
        else if (node) controls.onChooseNode(node)
        else seekToPointer(event)
      }}
      onPointerCancel={() => (press.current = null)}
    >
      {children}
      {outline}
      <span
        class="lanes-cursor"
        style={cursorStyle}
        role="slider"
        tabIndex={0}
        aria-label={texts.time}
        aria-description={lanes.length > 0 ? texts.keys : undefined}
        aria-valuemin={0}
        aria-valuemax={Math.round(endMs / 1_000)}
        aria-valuenow={Math.round(cursorMs / 1_000)}
        aria-valuetext={lane && state ? `${time}, ${texts.node(lane)}: ${state.text}` : time}
        onKeyDown={onKeyDown}
        onBlur={() => setEnteredNode(null)}
      />
      {lanes.length > 1 && (
        <span class="lanes-hint" aria-hidden="true">
          {texts.keys}
        </span>
      )}
    </div>
  )
}
