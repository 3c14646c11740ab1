import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'

/**
 * Sizes a canvas for the screen's pixel ratio and returns a context that draws in CSS px, or null if it is not mounted.
 */
export function contextOf(
  canvas: HTMLCanvasElement | null,
  width: number,
  height: number,
): CanvasRenderingContext2D | null {
  const context = canvas?.getContext('2d') ?? null
  if (canvas === null || context === null) return null
  const fine = devicePixelRatio
  const wide = Math.round(width * fine)
  const tall = Math.round(height * fine)
  // Setting the size clears the canvas, so do it only on a change.
  if (canvas.width !== wide || canvas.height !== tall) {
    canvas.width = wide
    canvas.height = tall
  }
  context.setTransform(fine, 0, 0, fine, 0, 0)
  return context
}

/** Calls `draw` on the next animation frame after a dependency changes, at most once per frame. */
export function useDrawing(draw: () => void, depends: readonly unknown[]): void {
  const latest = useRef(draw)
  const frameId = useRef(0)
  latest.current = draw
  useLayoutEffect(() => {
    if (frameId.current !== 0) return
    frameId.current = requestAnimationFrame(() => {
      frameId.current = 0
      latest.current()
    })
  }, [...depends])
  useEffect(() => {
    // Redraw text once the fonts have loaded.
    void document.fonts.ready.then(() => {
      if (frameId.current === 0) latest.current()
    })
    return () => cancelAnimationFrame(frameId.current)
  }, [])
}

/** Handles wheel events on an element without scrolling the page. */
export function useWheel(place: RefObject<HTMLElement | null>, turn: (event: WheelEvent) => void): void {
  const latest = useRef(turn)
  latest.current = turn
  useEffect(() => {
    const element = place.current
    if (element === null) return
    const wheel = (event: WheelEvent): void => {
      event.preventDefault()
      latest.current(event)
    }
    element.addEventListener('wheel', wheel, { passive: false })
    return () => element.removeEventListener('wheel', wheel)
  }, [])
}
