// The controls that lie over a puzzle's sequence diagram: a button on each message, a button on each node's bar, and a
// slider on each fault. They are transparent, so the figure beneath is the only drawing.

import { useRef, useState } from 'preact/hooks'
import { clamp } from '#shared/util/arithmetic.ts'
import { durationOf, isNodeMove } from '#shared/puzzles/moves.ts'
import type { MessageTool, NodeMove, NodeTool } from '#shared/puzzles/moves.ts'
import { isAttackable, startTimesOf } from '#shared/puzzles/run.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { Bounds } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/puzzles/page'
import type { Attempt } from '../../model/puzzle/attempt.ts'
import { arrowDirectionOf, readKey } from '../../model/read-key.ts'
import { BAR_HEIGHT, LABEL_HEIGHT, boxAround, grow, pointAlong } from '../../model/sequence/geometry.ts'
import type { PlacedLane, SequenceLayout } from '../../model/sequence/layout.ts'
import { timeAt, xAt } from '../../model/sequence/time-axis.ts'
import { describeMove } from './describe-move.ts'

interface ControlProps {
  attempt: Attempt
  layout: SequenceLayout
}

/** The least width of a fault's slider, in the layout's units. */
const HANDLE_WIDTH_MIN = 44
const TARGET_MIN_PX = 24
/** A pointer that moves fewer CSS pixels has clicked, and not dragged. */
const DRAG_MIN_PX = 4

/** Positions a control over a box, and enlarges it to the least size of a target. */
function styleOf({ left, top, right, bottom }: Bounds, { scale }: SequenceLayout) {
  const width = Math.max(TARGET_MIN_PX, (right - left) * scale)
  const height = Math.max(TARGET_MIN_PX, (bottom - top) * scale)
  return {
    left: `${((left + right) * scale - width) / 2}px`,
    top: `${((top + bottom) * scale - height) / 2}px`,
    width: `${width}px`,
    height: `${height}px`,
  }
}

/** Returns the time under a pointer that is on one of the controls. */
function pointedTime({ clientX, currentTarget }: MouseEvent, { axis, scale }: SequenceLayout): SimMs {
  const canvas = currentTarget instanceof HTMLElement ? currentTarget.offsetParent : null
  return timeAt(axis, (clientX - (canvas?.getBoundingClientRect().left ?? 0)) / scale)
}

const nearestStart = ({ game }: Attempt, atMs: SimMs): SimMs =>
  startTimesOf(game.puzzle.setup).reduce((best, other) =>
    Math.abs(other - atMs) < Math.abs(best - atMs) ? other : best,
  )

/** Returns the start of a fault that covers the point under the pointer. */
const pointedStart = (event: MouseEvent, { attempt, layout }: ControlProps): SimMs =>
  nearestStart(attempt, pointedTime(event, layout) - attempt.game.puzzle.setup.stepMs / 2)

function faultBoxOf({ attempt, layout }: ControlProps, lane: Bounds, { tool, atMs }: Omit<NodeMove, 'node'>): Bounds {
  const left = xAt(layout.axis, atMs)
  const right = xAt(layout.axis, atMs + durationOf(tool, attempt.game.puzzle.setup.tools))
  const missing = Math.max(0, HANDLE_WIDTH_MIN - (right - left))
  return { ...lane, left: left - missing / 2, right: right + missing / 2 }
}

function MessageButtons({ attempt, layout, tool }: ControlProps & { tool: MessageTool }) {
  const { attack, messages } = attempt.picture.value.run
  const targets = messages.flatMap(sent => {
    const id = sent.message
    const placed = layout.broadcasts.find(({ message }) => message.id === id)
    const line = placed?.arrows[0]?.line
    if (placed === undefined || line === undefined || !isAttackable(attempt.game.puzzle.setup, sent)) return []
    // The middle of an arrow can be on a lane that it passes.
    const box = placed.label === null ? boxAround(pointAlong(line, 0.3), 0) : grow(placed.label.box, 1)
    return { ...placed.message, line, box, onClick: () => attempt.toggle({ tool, message: id }) }
  })
  return (
    <>
      <svg class="puzzle-arrows" viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
        {targets.map(({ id, line, onClick }) => (
          <path key={id} d={`M${line.join('L')}`} onClick={onClick} />
        ))}
      </svg>
      {targets.map(target => (
        <button
          key={target.id}
          type="button"
          class="puzzle-message"
          data-message={target.id}
          style={{ ...styleOf(target.box, layout), '--label': `${LABEL_HEIGHT * layout.scale}px` }}
          aria-label={texts.messageButton({ ...target, tool: texts.tools[tool].name })}
          aria-pressed={attack.some(move => !isNodeMove(move) && move.message === target.id)}
          onClick={target.onClick}
        />
      ))}
    </>
  )
}

/** A click starts a fault at the pointer. A key starts it at the earliest free time, and focuses its slider. */
function LaneButton({
  placed: { lane, box },
  tool,
  onKeyPlace,
  ...props
}: ControlProps & { placed: PlacedLane; tool: NodeTool; onKeyPlace: () => void }) {
  const { attempt, layout } = props
  const [hoverMs, setHoverMs] = useState<SimMs | null>(null)
  const { setup } = attempt.game.puzzle
  const offsetPx = (atMs: SimMs): string => `${(xAt(layout.axis, atMs) - box.left) * layout.scale}px`
  function place(event: MouseEvent): void {
    const isKey = event.detail === 0
    const isFree = (atMs: SimMs): boolean =>
      !attempt.attack.some(
        move => isNodeMove(move) && move.tool === tool && move.node === lane.node && move.atMs === atMs,
      )
    const atMs = isKey ? startTimesOf(setup).find(isFree) : pointedStart(event, props)
    const isAdded = atMs !== undefined && attempt.add({ tool, node: lane.node, atMs })
    if (isKey && isAdded) onKeyPlace()
    setHoverMs(null)
  }
  return (
    <>
      <button
        type="button"
        class="puzzle-lane"
        data-node={lane.node}
        style={{
          ...styleOf(box, layout),
          '--first-start': offsetPx(startTimesOf(setup)[0] ?? 0),
          '--step': offsetPx(setup.stepMs),
        }}
        aria-label={texts.laneButton({ tool: texts.tools[tool].name, node: lane.node })}
        onPointerMove={event => setHoverMs(pointedStart(event, props))}
        onPointerLeave={() => setHoverMs(null)}
        onClick={place}
      />
      {hoverMs !== null && (
        <i class="puzzle-ghost" style={styleOf(faultBoxOf(props, box, { tool, atMs: hoverMs }), layout)} />
      )}
    </>
  )
}

/**
 * Dragging and the arrow keys move a fault, and Delete takes it back. So do a click and Enter, unless the selected
 * `tool` is another one. Then they add that tool's fault, as on the bar beneath.
 */
function FaultSlider({
  move,
  tool,
  takesFocus,
  ...props
}: ControlProps & { move: NodeMove; tool: NodeTool; takesFocus: { current: boolean } }) {
  const { attempt, layout } = props
  const grip = useRef<{ move: NodeMove; clientX: number; msPerPx: number; isDrag: boolean } | null>(null)
  const lane = layout.lanes.find(placed => placed.lane.node === move.node)
  const { setup } = attempt.game.puzzle
  const startsMs = startTimesOf(setup)
  const [firstMs = 0] = startsMs
  const lastMs = startsMs.at(-1) ?? 0
  if (lane === undefined) return null

  function onPointerMove(event: PointerEvent): void {
    const held = grip.current
    if (held === null) return
    held.isDrag ||= Math.abs(event.clientX - held.clientX) >= DRAG_MIN_PX
    if (held.isDrag)
      attempt.drag(held.move, nearestStart(attempt, held.move.atMs + (event.clientX - held.clientX) * held.msPerPx))
  }
  function release(click: PointerEvent | null): void {
    if (click === null) attempt.endDrag()
    else if (tool === move.tool) attempt.remove(move)
    else attempt.add({ ...move, tool, atMs: pointedStart(click, props) })
    grip.current = null
  }
  function onKeyDown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const key = readKey(event)
    const steppedMs = clamp(move.atMs + arrowDirectionOf(event) * setup.stepMs, firstMs, lastMs)
    const atMs = key === 'Home' ? firstMs : key === 'End' ? lastMs : steppedMs
    if (key === 'Enter' && tool !== move.tool) takesFocus.current = attempt.add({ ...move, tool })
    else if (['Delete', 'Backspace', 'Enter'].includes(key)) {
      event.currentTarget.parentElement?.querySelector<HTMLElement>(`[data-node="${move.node}"]`)?.focus()
      attempt.remove(move)
    } else if (atMs !== move.atMs) {
      attempt.drag(move, atMs)
      attempt.endDrag()
    } else return
    event.preventDefault()
  }
  return (
    <div
      class={tool === move.tool ? 'puzzle-fault is-selected' : 'puzzle-fault'}
      role="slider"
      tabIndex={0}
      ref={element => {
        if (element === null || !takesFocus.current || attempt.attack.at(-1) !== move) return
        takesFocus.current = false
        element.focus()
      }}
      style={{ ...styleOf(faultBoxOf(props, lane.box, move), layout), '--bar': `${BAR_HEIGHT * layout.scale}px` }}
      aria-label={texts.slider}
      aria-valuemin={firstMs}
      aria-valuemax={lastMs}
      aria-valuenow={move.atMs}
      aria-valuetext={describeMove(attempt.picture.value, move)}
      onPointerDown={event => {
        event.currentTarget.setPointerCapture(event.pointerId)
        // A win can lengthen the diagram during the drag, which must not move the fault.
        const msPerPx = (timeAt(layout.axis, 1) - timeAt(layout.axis, 0)) / layout.scale
        grip.current = { move, clientX: event.clientX, msPerPx, isDrag: false }
      }}
      onPointerMove={onPointerMove}
      onPointerUp={event => release(grip.current?.isDrag === false ? event : null)}
      onPointerCancel={() => release(null)}
      onKeyDown={onKeyDown}
    />
  )
}

interface DiagramControlsProps extends ControlProps {
  /** The selected tool for each kind of target. Undefined if the puzzle has none of that kind. */
  messageTool: MessageTool | undefined
  nodeTool: NodeTool | undefined
}

export function DiagramControls({ messageTool, nodeTool, ...props }: DiagramControlsProps) {
  const takesFocus = useRef(false)
  return (
    <>
      {messageTool && <MessageButtons {...props} tool={messageTool} />}
      {nodeTool &&
        props.layout.lanes.map(placed => (
          <LaneButton
            key={placed.lane.node}
            {...props}
            placed={placed}
            tool={nodeTool}
            onKeyPlace={() => (takesFocus.current = true)}
          />
        ))}
      {props.attempt.picture.value.run.attack.filter(isNodeMove).map((move, index) => (
        <FaultSlider key={index} {...props} move={move} tool={nodeTool ?? move.tool} takesFocus={takesFocus} />
      ))}
    </>
  )
}
