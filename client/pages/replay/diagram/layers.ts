import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'

/** A canvas of a size in CSS px, as fine as the screen, ready to be drawn on; null before it is there. */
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
  // Setting a size throws away what was drawn, so only when it changes.
  if (canvas.width !== wide || canvas.height !== tall) {
    canvas.width = wide
    canvas.height = tall
  }
  context.setTransform(fine, 0, 0, fine, 0, 0)
  return context
}

/** Draws in the next frame after something it depends on changed, and at most once a frame. */
export function useDrawing(draw: () => void, depends: readonly unknown[]): void {
  const latest = useRef(draw)
  const asked = useRef(0)
  latest.current = draw
  useLayoutEffect(() => {
    if (asked.current !== 0) return
    asked.current = requestAnimationFrame(() => {
      asked.current = 0
      latest.current()
    })
  }, [...depends])
  useEffect(() => {
    // Letters are drawn anew once their font is there.
    void document.fonts.ready.then(() => {
      if (asked.current === 0) latest.current()
    })
    return () => cancelAnimationFrame(asked.current)
  }, [])
}

/** A wheel that the page does not scroll by. */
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
