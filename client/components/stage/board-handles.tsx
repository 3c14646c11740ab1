// The controls of a board: transparent DOM elements over the marks that have a handle. Every drag also works as two
// taps, and with the keyboard.

import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Board, BoardMark, BoardSize, Handle, PartialAction, Point } from '#shared/sim/model/view/board.ts'
import { readKey } from '../../model/read-key.ts'
import { rangeOf, targetAt, touchSize, valueAfterDrag, valueAfterKey } from '../../phaser/board/gestures.ts'
import type { Slider } from '../../phaser/board/gestures.ts'
import { BoardPicture } from './board-picture.tsx'

/** A pointer that moves less than this many CSS pixels taps rather than drags. */
const TAP_SLOP_PX = 6
/** The width of the knob at each end of a wide slider, in board px. A tap on it moves the slider by one step. */
const KNOB_PX = 44
/** How long a released slider keeps its value, so that it does not jump back before the server has answered. */
const RELEASE_HOLD_MS = 600

/** The values that the student has set by touching the board. */
export type Explored = { readonly [name: string]: number }

export interface BoardHandlesProps {
  board: Board
  size: BoardSize
  /** CSS pixels per board px. */
  scale: number
  explored: Explored
  onExplore(update: (explored: Explored) => Explored): void
  onAction(action: PartialAction): void
}

interface HandleProps<Kind extends Handle['kind']> extends BoardHandlesProps {
  mark: BoardMark
  handle: Extract<Handle, { kind: Kind }>
  /** Whether the handle has been tapped and awaits the second tap. */
  isSelected: boolean
  onSelect(isSelected: boolean): void
}

function boxStyle([x, y]: Point, size: Handle['size'], scale: number) {
  const [width, height] = touchSize(size, scale)
  const px = (length: number): string => `${length * scale}px`
  return { left: px(x - width / 2), top: px(y - height / 2), width: px(width), height: px(height) }
}

/** Returns a handle's label followed by its value, because a button has no `aria-valuetext`. */
function buttonNameOf({ shapes }: BoardMark, { label, valueText }: Handle): string {
  const drawn = shapes.flatMap(shape => (shape.kind === 'text' ? [shape.text] : []))
  const value = valueText ?? drawn.filter(text => /\d/.test(text) && !label.includes(text)).join(', ')
  return value === '' ? label : `${label}: ${value}`
}

/** Shows a handle's note at its `noteAt`, or else below its mark and towards the middle of the board. */
function HandleNote({ id, mark, handle, size, scale }: HandleProps<'act' | 'drag'> & { id: string }) {
  const [x, y] = mark.at
  const [width, height] = handle.size
  const noteAt = handle.kind === 'act' ? handle.noteAt : undefined
  const side = noteAt === undefined ? Math.round((2 * x) / size.width - 1) : 0
  const [dx, dy] = noteAt ?? [(side * width) / 2, height / 2 + 0.75 * size.fontPxMin]
  const style = {
    left: `${(x + dx) * scale}px`,
    top: `${(y + dy) * scale}px`,
    translate: `${-50 * (side + 1)}% -50%`,
    fontSize: `${size.fontPxMin * scale}px`,
  }
  return (
    <span id={id} class="board-note" style={style} aria-hidden="true">
      {handle.note}
    </span>
  )
}

function ActHandle(props: HandleProps<'act'>) {
  const { mark, handle, scale } = props
  const noteId = useId()
  return (
    <>
      <button
        type="button"
        class="board-handle"
        style={boxStyle(mark.at, handle.size, scale)}
        aria-label={buttonNameOf(mark, handle)}
        aria-describedby={handle.note && noteId}
        onClick={() => {
          props.onSelect(false)
          props.onAction(handle.action)
        }}
      />
      {handle.note !== undefined && <HandleNote {...props} id={noteId} />}
    </>
  )
}

interface DragCallbacks {
  onStart?(): void
  /** `by` is the distance from where the drag began, in board px. */
  onMove(by: Point): void
  onDrop(by: Point): void
  onCancel(): void
  onTap(event: MouseEvent): void
}

/** Returns the event handlers that tell a drag from a tap. Enter and Space on a button count as taps. */
function useDrag(scale: number, callbacks: DragCallbacks) {
  const origin = useRef<Point | null>(null)
  const hasMoved = useRef(false)
  const distanceTo = (event: PointerEvent, [x, y]: Point): Point => [
    (event.clientX - x) / scale,
    (event.clientY - y) / scale,
  ]
  return {
    onPointerDown(event: PointerEvent & { currentTarget: HTMLElement }) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture(event.pointerId)
      origin.current = [event.clientX, event.clientY]
      hasMoved.current = false
      callbacks.onStart?.()
    },
    onPointerMove(event: PointerEvent) {
      if (origin.current === null) return
      const by = distanceTo(event, origin.current)
      hasMoved.current ||= Math.hypot(...by) * scale > TAP_SLOP_PX
      if (hasMoved.current) callbacks.onMove(by)
    },
    onPointerUp(event: PointerEvent) {
      if (origin.current !== null && hasMoved.current) callbacks.onDrop(distanceTo(event, origin.current))
      origin.current = null
    },
    onPointerCancel() {
      origin.current = null
      callbacks.onCancel()
    },
    onClick(event: MouseEvent) {
      // A mouse also clicks at the end of a drag. A click by the keyboard has a `detail` of 0.
      if (!hasMoved.current || event.detail === 0) callbacks.onTap(event)
    },
  }
}

function SliderHandle({ mark, handle, scale, explored, isSelected, ...props }: HandleProps<'slide'>) {
  const { name, sets } = handle
  const value = explored[name] ?? handle.value
  const valueAtStart = useRef(value)
  /** The value that the keyboard has set, until its key is released. */
  const typedValue = useRef<number | null>(null)
  const holdTimer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const forget = (): void => props.onExplore(({ [name]: _forgotten, ...others }) => others)
  const preview = (next: number): void => {
    clearTimeout(holdTimer.current)
    props.onExplore(others => ({ ...others, [name]: next }))
  }
  const release = (next: number): void => {
    preview(next)
    props.onSelect(false)
    if (sets === undefined) return
    props.onAction({ ...sets.action, [sets.field]: next })
    holdTimer.current = setTimeout(forget, RELEASE_HOLD_MS)
  }
  const releaseKey = (): void => {
    if (typedValue.current !== null) release(typedValue.current)
    typedValue.current = null
  }
  const drag = useDrag(scale, {
    onStart: () => void (valueAtStart.current = value),
    onMove: ([byPx]) => preview(valueAfterDrag(handle, valueAtStart.current, byPx)),
    onDrop: ([byPx]) => release(valueAfterDrag(handle, valueAtStart.current, byPx)),
    onCancel: forget,
    onTap({ offsetX }) {
      const side = knobSideAt(handle, offsetX / scale)
      if (side === 0) props.onSelect(!isSelected)
      else release(valueAfterDrag(handle, value, side * handle.pxPerStep))
    },
  })
  const [left, right] = rangeOf(handle, value)
  const [margin] = touchSize([0, 0], scale)
  const [x, y] = mark.at
  return (
    <>
      <div
        class={`board-handle is-slider${isSelected ? ' is-selected' : ''}`}
        style={boxStyle(mark.at, handle.size, scale)}
        role="slider"
        tabIndex={0}
        aria-label={handle.label}
        aria-valuemin={handle.min}
        aria-valuemax={handle.max}
        aria-valuenow={value}
        aria-valuetext={handle.valueText}
        {...drag}
        onKeyDown={event => {
          const next = valueAfterKey(handle, typedValue.current ?? value, readKey(event))
          if (next === null) return
          event.preventDefault()
          event.stopPropagation()
          typedValue.current = next
          preview(next)
        }}
        onKeyUp={releaseKey}
        onBlur={releaseKey}
      />
      {isSelected && (
        <div
          class="board-target"
          style={boxStyle([x + (left + right) / 2, y], [right - left + margin, 0], scale)}
          aria-hidden="true"
          onClick={({ offsetX }) => release(valueAfterDrag(handle, value, offsetX / scale + left - margin / 2))}
        />
      )}
    </>
  )
}

/** Returns -1 or 1 for a point on the left or right knob of a slider, and 0 otherwise. A narrow slider has no knobs. */
function knobSideAt({ size: [width] }: Slider, fromLeftPx: number): number {
  if (width < 3 * KNOB_PX) return 0
  if (fromLeftPx < KNOB_PX) return -1
  return fromLeftPx > width - KNOB_PX ? 1 : 0
}

function DragHandle(props: HandleProps<'drag'>) {
  const { mark, handle, board, size, scale, isSelected, onSelect, onAction } = props
  const noteId = useId()
  const [ghostAt, setGhostAt] = useState<Point | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  const firstTarget = useRef<HTMLButtonElement>(null)
  const targets = handle.targets.flatMap(target => {
    const at = board.marks.find(({ key }) => key === target.key)?.at
    return at === undefined ? [] : [{ ...target, at }]
  })
  // A drop counts as soon as the dragged mark touches a target, unless it is still nearer to where it came from.
  const [width, height] = touchSize(handle.size, scale)
  const dropAreas = [{ key: mark.key, at: mark.at, action: undefined }, ...targets].map(area => ({
    ...area,
    size: [2 * width, 2 * height] as const,
  }))
  const movedBy = ([dx, dy]: Point): Point => [mark.at[0] + dx, mark.at[1] + dy]
  const finish = (action: PartialAction | undefined): void => {
    setGhostAt(null)
    onSelect(false)
    if (action !== undefined) onAction(action)
  }
  const drag = useDrag(scale, {
    onMove: by => setGhostAt(movedBy(by)),
    onDrop: by => finish(targetAt(dropAreas, movedBy(by))?.action),
    onCancel: () => finish(undefined),
    onTap: () => onSelect(!isSelected),
  })
  useLayoutEffect(() => {
    if (isSelected) firstTarget.current?.focus()
  }, [isSelected])
  const isHeld = isSelected || ghostAt !== null
  const hoveredKey = ghostAt && targetAt(dropAreas, ghostAt)?.key
  return (
    <>
      <button
        type="button"
        ref={button}
        class={`board-handle is-draggable${isSelected ? ' is-selected' : ''}`}
        style={boxStyle(mark.at, handle.size, scale)}
        aria-label={buttonNameOf(mark, handle)}
        aria-expanded={isSelected}
        {...drag}
      />
      {isHeld && handle.note !== undefined && <HandleNote {...props} id={noteId} />}
      {isHeld &&
        targets.map((target, index) => (
          <button
            type="button"
            key={target.key}
            ref={index === 0 ? firstTarget : null}
            class={`board-target${target.key === hoveredKey ? ' is-hovered' : ''}`}
            style={boxStyle(target.at, handle.size, scale)}
            aria-label={target.label}
            aria-describedby={handle.note && noteId}
            onClick={() => {
              button.current?.focus()
              finish(target.action)
            }}
            onKeyDown={event => readKey(event) === 'Escape' && button.current?.focus()}
          />
        ))}
      {ghostAt !== null && (
        <div class="board-ghost" aria-hidden="true">
          <BoardPicture board={{ summary: '', marks: [{ ...mark, at: ghostAt }] }} size={size} />
          <i style={boxStyle(ghostAt, handle.size, scale)} />
        </div>
      )}
    </>
  )
}

/** Renders the controls of a board. Escape cancels a half-finished move, or else undoes the exploring. */
export function BoardHandles(props: BoardHandlesProps) {
  const { board, scale, explored, onExplore } = props
  const [selectedKey, setSelectedKey] = useState<string | null>(null)
  const hasSelection = board.marks.some(({ key, handle }) => key === selectedKey && handle !== undefined)
  useEffect(() => {
    if (!hasSelection) setSelectedKey(null)
  }, [hasSelection])

  function renderHandle(mark: BoardMark) {
    const { key, at, handle } = mark
    if (handle === undefined) return null
    const onSelect = (isSelected: boolean): void => setSelectedKey(isSelected ? key : null)
    const common = { ...props, mark, isSelected: key === selectedKey, onSelect }
    if (handle.kind === 'slide') return <SliderHandle key={key} {...common} handle={handle} />
    if (handle.kind === 'act') return <ActHandle key={key} {...common} handle={handle} />
    if (handle.kind === 'drag') return <DragHandle key={key} {...common} handle={handle} />
    return (
      <button
        type="button"
        key={key}
        class="board-handle"
        style={boxStyle(at, handle.size, scale)}
        aria-label={buttonNameOf(mark, handle)}
        aria-pressed={handle.isPressed}
        onClick={() => {
          setSelectedKey(null)
          onExplore(others => ({ ...others, ...handle.values }))
        }}
      />
    )
  }

  return (
    <div
      class="board-handles"
      onClick={({ target, currentTarget }) => target === currentTarget && setSelectedKey(null)}
      onKeyDown={event => {
        if (readKey(event) !== 'Escape' || (!hasSelection && Object.keys(explored).length === 0)) return
        event.stopPropagation()
        if (hasSelection) setSelectedKey(null)
        else onExplore(() => ({}))
      }}
    >
      {board.marks.map(renderHandle)}
    </div>
  )
}
