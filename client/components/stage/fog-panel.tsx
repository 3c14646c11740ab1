import { useEffect, useRef } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { paintFog } from '../../phaser/fog.ts'
import { runWhenIdle } from '../run-when-idle.ts'

export interface FogPanelProps {
  children?: ComponentChildren
  /** Areas without fog. `x` and `y` are fractions of the width and height, `radius` of the smaller side. */
  clearings?: readonly {
    x: number
    y: number
    radius: number
    /** The fraction of the radius that is fully clear. */
    clearFraction?: number
    stretch?: number
    isRectangular?: boolean
  }[]
}

const DEFAULT_CLEARINGS = [{ x: 0.5, y: 0.5, radius: 0.5 }] as const

/** A static dotted background. Repainted only on resize. */
export function FogPanel({ children, clearings = DEFAULT_CLEARINGS }: FogPanelProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const element = canvas.current
    const context = element?.getContext('2d')
    if (!element || !context) return
    const paint = () => {
      const { clientWidth: width, clientHeight: height } = element
      const scale = Math.min(2, devicePixelRatio)
      const side = Math.min(width, height)
      element.width = width * scale
      element.height = height * scale
      context.scale(scale, scale)
      const style = getComputedStyle(element)
      context.fillStyle = style.getPropertyValue('--stage')
      context.fillRect(0, 0, width, height)
      paintFog(
        context,
        width,
        height,
        clearings.map(clearing => ({
          ...clearing,
          x: clearing.x * width,
          y: clearing.y * height,
          innerPx: clearing.radius * side * (clearing.clearFraction ?? 0.25),
          outerPx: clearing.radius * side,
        })),
        style.getPropertyValue('--fog'),
      )
    }
    let cancel = (): void => undefined
    const observer = new ResizeObserver(() => {
      cancel()
      cancel = runWhenIdle(paint)
    })
    observer.observe(element)
    return () => {
      observer.disconnect()
      cancel()
    }
  }, [clearings])
  return (
    <div class="fog-panel">
      <canvas ref={canvas} aria-hidden="true" />
      <div class="fog-panel-content">{children}</div>
    </div>
  )
}
