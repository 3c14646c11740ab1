import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'

/**
 * Sizes a canvas for the screen's pixel ratio and returns a context that draws in CSS px, or null if it is not mounted.
 */
export function prepareCanvas(
  canvas: HTMLCanvasElement | null,
  width: number,
  height: number,
): CanvasRenderingContext2D | null {
  const context = canvas?.getContext('2d') ?? null
  if (canvas === null || context === null) return null
  const pixelRatio = devicePixelRatio
  const deviceWidth = Math.round(width * pixelRatio)
  const deviceHeight = Math.round(height * pixelRatio)
  // Setting the size clears the canvas, so do it only on a change.
  if (canvas.width !== deviceWidth || canvas.height !== deviceHeight) {
    canvas.width = deviceWidth
    canvas.height = deviceHeight
  }
  context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0)
  return context
}

/** Calls `draw` on the next animation frame after a dependency changes, at most once per frame. */
export function useDrawing(draw: () => void, dependencies: readonly unknown[]): void {
  const latest = useRef(draw)
  const frameId = useRef(0)
  latest.current = draw
  useLayoutEffect(() => {
    if (frameId.current !== 0) return
    frameId.current = requestAnimationFrame(() => {
      frameId.current = 0
      latest.current()
    })
  }, [...dependencies])
  useEffect(() => {
    // Redraw text once the fonts have loaded.
    void document.fonts.ready.then(() => {
      if (frameId.current === 0) latest.current()
    })
    return () => cancelAnimationFrame(frameId.current)
  }, [])
}

/** Handles wheel events on an element without scrolling the page. */
export function useWheel(target: RefObject<HTMLElement | null>, onWheel: (event: WheelEvent) => void): void {
  const latest = useRef(onWheel)
  latest.current = onWheel
  useEffect(() => {
    const element = target.current
    if (element === null) return
    const listener = (event: WheelEvent): void => {
      event.preventDefault()
      latest.current(event)
    }
    element.addEventListener('wheel', listener, { passive: false })
    return () => element.removeEventListener('wheel', listener)
  }, [])
}
