/**
 * A clear area in the fog. The fog marks what a node cannot know, and is drawn as dots that grow until they merge.
 * Lengths are in CSS pixels.
 */
export interface Clearing {
  x: number
  y: number
  /** Radius of the fully clear area. */
  innerPx: number
  /** Radius at which the fog becomes opaque. */
  outerPx: number
  /** Ratio of width to height. Defaults to 1. */
  stretch?: number
  /** Makes the area a rectangle with round corners instead of an ellipse. */
  isRectangular?: boolean
}

/** The number of dot sizes. Each size is drawn as one path. */
const fogSteps = 9
const pitchPx = 11
const radiusPxMax = 7.2
const tiltRadians = 0.35

const smoothstep = (from: number, to: number, x: number): number => {
  const t = Math.min(1, Math.max(0, (x - from) / (to - from)))
  return t * t * (3 - 2 * t)
}

/** Several times faster than `Math.hypot`. Called about ten thousand times per image. */
const distance = (x: number, y: number): number => Math.sqrt(x * x + y * y)

/** The 8-norm, whose contours are squares with round corners. */
const squareDistance = (x: number, y: number): number => Math.sqrt(Math.sqrt(distance(x * x * x * x, y * y * y * y)))

/** Returns the fog's density at a point, from 0 (clear) to 1 (opaque): the minimum over all clearings. */
export function fogDensityAt(clearings: readonly Clearing[], x: number, y: number): number {
  let density = 1
  for (const clearing of clearings)
    density = Math.min(
      density,
      smoothstep(
        clearing.innerPx,
        clearing.outerPx,
        (clearing.isRectangular === true ? squareDistance : distance)(
          (x - clearing.x) / (clearing.stretch ?? 1),
          y - clearing.y,
        ),
      ),
    )
  return density
}

/**
 * Paints the fog, with one fill per dot size. Dots of the largest size leave no gaps, so a run of them is painted as
 * one bar. That covers about half of the image and saves much of the time.
 */
export function paintFog(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  clearings: readonly Clearing[],
  colour: string,
): void {
  const cos = Math.cos(tiltRadians)
  const sin = Math.sin(tiltRadians)
  const reach = Math.ceil(Math.hypot(width, height) / pitchPx / 1.7) + 1
  const paths = Array.from({ length: fogSteps + 1 }, () => new Path2D())
  context.save()
  context.fillStyle = colour
  // Rotate the context to align with the rows, so that a bar is a rectangle.
  context.translate(width / 2, height / 2)
  context.rotate(tiltRadians)
  for (let row = -reach; row <= reach; row += 1) {
    const v = row * pitchPx * 0.866
    let barFrom: number | null = null
    for (let column = -reach; column <= reach + 1; column += 1) {
      const u = (column + (row % 2 === 0 ? 0 : 0.5)) * pitchPx
      const x = width / 2 + u * cos - v * sin
      const y = height / 2 + u * sin + v * cos
      const isVisible = column <= reach && x >= -8 && y >= -8 && x <= width + 8 && y <= height + 8
      const step = isVisible ? Math.round(fogDensityAt(clearings, x, y) * fogSteps) : 0
      const radius = (radiusPxMax * step) / fogSteps
      if (step === fogSteps) {
        barFrom ??= u
        continue
      }
      if (barFrom !== null)
        context.fillRect(
          barFrom - radiusPxMax,
          v - radiusPxMax,
          u - pitchPx - barFrom + 2 * radiusPxMax,
          2 * radiusPxMax,
        )
      barFrom = null
      const path = paths[step]
      if (step > 0 && path) {
        path.moveTo(u + radius, v)
        path.arc(u, v, radius, 0, Math.PI * 2)
      }
    }
  }
  for (const path of paths) context.fill(path)
  context.restore()
}
