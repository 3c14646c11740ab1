import { useRef, useState } from 'preact/hooks'
import type { TimeBand } from '../../model/timeline-layout.ts'
import { readKey } from '../../model/read-key.ts'
import { Icon } from '../icon.tsx'
import type { IconName } from '../icon.tsx'

export interface TimelineBand extends TimeBand {
  /** Identifies a band that is too short for its label. */
  icon?: IconName
  edit?: BandEditControls
}

/** The operations on an editable band. */
export interface BandEditControls {
  isSelected: boolean
  select(): void
  move(deltaMs: number): void
  remove(): void
}

/** A shorter pointer movement counts as a click. */
const DRAG_THRESHOLD_PX = 4

/**
 * One fault on the timeline. A planned fault can be dragged, moved with the arrow keys (1 s, or 10 s with Shift) and
 * removed with Delete.
 */
export function FaultBand({
  band,
  style,
  msPerPx,
}: {
  band: TimelineBand
  style: { [name: string]: string }
  msPerPx: () => number
}) {
  const dragStartX = useRef(0)
  const [offsetPx, setOffsetPx] = useState(0)
  const { edit, icon, label } = band
  const content = (
    <>
      {icon && <Icon name={icon} sizePx={13} />}
      <i>{label}</i>
    </>
  )
  if (edit === undefined)
    return (
      <span class={`band band-${band.kind}`} title={band.label} style={style}>
        {content}
      </span>
    )
  const onKeyDown = (event: KeyboardEvent): void => {
    const key = readKey(event)
    const stepMs = event.shiftKey ? 10_000 : 1_000
    const deltaMs = key === 'ArrowLeft' ? -stepMs : key === 'ArrowRight' ? stepMs : 0
    if (deltaMs !== 0) edit.move(deltaMs)
    else if (key === 'Delete' || key === 'Backspace') edit.remove()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <button
      type="button"
      class={`band band-${band.kind} band-edit`}
      title={band.label}
      aria-pressed={edit.isSelected}
      data-band={band.key}
      style={{ ...style, ...(offsetPx === 0 ? {} : { transform: `translateX(${offsetPx}px)` }) }}
      onKeyDown={onKeyDown}
      onPointerDown={event => {
        event.stopPropagation()
        event.currentTarget.setPointerCapture(event.pointerId)
        dragStartX.current = event.clientX
      }}
      onPointerMove={event => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) setOffsetPx(event.clientX - dragStartX.current)
      }}
      onPointerCancel={() => setOffsetPx(0)}
      onPointerUp={event => {
        const moved = event.clientX - dragStartX.current
        setOffsetPx(0)
        if (Math.abs(moved) >= DRAG_THRESHOLD_PX) edit.move(Math.round((moved * msPerPx()) / 1_000) * 1_000)
      }}
      onClick={event => {
        if (event.detail === 0 || Math.abs(event.clientX - dragStartX.current) < DRAG_THRESHOLD_PX) edit.select()
      }}
    >
      {content}
    </button>
  )
}
