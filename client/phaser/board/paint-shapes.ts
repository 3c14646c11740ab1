// Paints the shapes of a board with Canvas 2D, as `BoardPicture` renders them in SVG.

import { isolateDirection } from '#shared/i18n/direction.ts'
import { boundsOf } from '#shared/sim/model/view/board.ts'
import type { Bounds, Shape } from '#shared/sim/model/view/board.ts'
import type { Palette } from '../palette.ts'
import { DASH_ARRAYS, DOT_RADIUS_PX, HATCH, TEXT, TILE_PX } from './style.ts'

type TextShape = Extract<Shape, { kind: 'text' }>
type OutlinedShape = Exclude<Shape, TextShape>

/** Pattern tiles are painted at this multiple of their size, so that they stay sharp on dense screens. */
const TILE_RESOLUTION = 3
const STROKE_WIDTH_DEFAULT = 2

/** Measures and paints shapes in one theme. */
export interface ShapePainter {
  /** Returns the area that the shapes cover, with outlines, or null if they cover none. */
  measure(shapes: readonly Shape[]): Bounds | null
  paint(context: CanvasRenderingContext2D, shapes: readonly Shape[]): void
}

function createTile(paint: (context: CanvasRenderingContext2D) => void, degrees: number): CanvasPattern | null {
  const canvas = document.createElement('canvas')
  canvas.width = canvas.height = TILE_PX * TILE_RESOLUTION
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context) return null
  context.scale(TILE_RESOLUTION, TILE_RESOLUTION)
  paint(context)
  const pattern = context.createPattern(canvas, 'repeat')
  pattern?.setTransform(new DOMMatrix().rotate(degrees).scale(1 / TILE_RESOLUTION))
  return pattern
}

function tracePath(context: CanvasRenderingContext2D, shape: OutlinedShape): void {
  context.beginPath()
  if (shape.kind === 'path') {
    for (const [x, y] of shape.points) context.lineTo(x, y)
    if (shape.isClosed) context.closePath()
  } else if (shape.kind === 'ellipse') {
    // As in SVG, a shape without an area is not drawn.
    if (shape.radiusX > 0 && shape.radiusY > 0)
      context.ellipse(shape.x, shape.y, shape.radiusX, shape.radiusY, 0, 0, 2 * Math.PI)
  } else if (shape.width > 0 && shape.height > 0)
    context.roundRect(shape.x, shape.y, shape.width, shape.height, Math.max(0, shape.radius))
}

export function createShapePainter(palette: Palette): ShapePainter {
  const ruler = document.createElement('canvas').getContext('2d')
  const patterns = {
    dots: createTile(context => {
      context.fillStyle = palette['fog-dot']
      context.arc(TILE_PX / 2, TILE_PX / 2, DOT_RADIUS_PX, 0, 2 * Math.PI)
      context.fill()
    }, 0),
    hatch: createTile(context => {
      context.fillStyle = palette.fault
      context.globalAlpha = HATCH.opacity
      context.fillRect(0, 0, HATCH.widthPx, TILE_PX)
    }, 45),
  }

  function setFont(context: CanvasRenderingContext2D, { sizePx, isBold, anchor }: TextShape): void {
    context.font = `${isBold === true ? TEXT.boldWeight : TEXT.weight} ${sizePx}px ${palette.font}`
    context.textAlign = anchor ?? 'center'
  }

  function measureShape(shape: Shape): Bounds {
    const { left, top, right, bottom } = boundsOf(shape)
    // The margin of a text leaves room for accents and descenders.
    const margin = shape.kind === 'text' ? shape.sizePx / 4 : (shape.strokeWidth ?? STROKE_WIDTH_DEFAULT) / 2 + 1
    const bounds = { left: left - margin, top: top - margin, right: right + margin, bottom: bottom + margin }
    if (shape.kind !== 'text' || !ruler) return bounds
    setFont(ruler, shape)
    const { actualBoundingBoxLeft, actualBoundingBoxRight } = ruler.measureText(shape.text)
    return {
      ...bounds,
      left: shape.x - actualBoundingBoxLeft - margin,
      right: shape.x + actualBoundingBoxRight + margin,
    }
  }

  function paintOutlined(context: CanvasRenderingContext2D, shape: OutlinedShape): void {
    const { fill, stroke, strokeWidth = STROKE_WIDTH_DEFAULT, dash, opacity = 1 } = shape
    context.globalAlpha = opacity
    tracePath(context, shape)
    if (fill !== undefined) {
      context.fillStyle = fill === 'dots' || fill === 'hatch' ? (patterns[fill] ?? 'transparent') : palette[fill]
      context.fill()
    }
    if (stroke === undefined || strokeWidth === 0) return
    context.strokeStyle = palette[stroke]
    context.lineWidth = strokeWidth
    context.lineJoin = 'round'
    context.lineCap = dash === 'dotted' ? 'round' : 'butt'
    context.setLineDash(dash === undefined ? [] : DASH_ARRAYS[dash])
    context.stroke()
  }

  function paintText(context: CanvasRenderingContext2D, shape: TextShape): void {
    setFont(context, shape)
    context.globalAlpha = 1
    context.fillStyle = palette[shape.color ?? 'ink-2']
    context.fillText(isolateDirection(shape.text), shape.x, shape.y + TEXT.baselineOffset * shape.sizePx)
  }

  return {
    measure(shapes) {
      const all = shapes.map(measureShape)
      const left = Math.min(...all.map(bounds => bounds.left))
      const top = Math.min(...all.map(bounds => bounds.top))
      const right = Math.max(...all.map(bounds => bounds.right))
      const bottom = Math.max(...all.map(bounds => bounds.bottom))
      return left < right && top < bottom ? { left, top, right, bottom } : null
    },
    paint(context, shapes) {
      for (const shape of shapes) {
        if (shape.kind === 'text') paintText(context, shape)
        else paintOutlined(context, shape)
      }
    },
  }
}
