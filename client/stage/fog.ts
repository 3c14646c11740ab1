/** The halftone: dots that grow with ignorance until they close. Pure geometry in CSS pixels. */
export interface Clearing {
  x: number
  y: number
  /** Radius that is fully clear. */
  innerPx: number
  /** Radius where the dark closes. */
  outerPx: number
  /** How many times wider than high; absent: round. */
  stretch?: number
}

/** How many dot sizes there are. Few enough that one path a size is drawn. */
const fogSteps = 9
const pitchPx = 11
const radiusPxMax = 7.2
const tiltRadians = 0.35

const smooth = (from: number, to: number, x: number): number => {
  const t = Math.min(1, Math.max(0, (x - from) / (to - from)))
  return t * t * (3 - 2 * t)
}

/** As `Math.hypot` says, which takes several times as long: this is asked ten thousand times for one picture. */
const distance = (x: number, y: number): number => Math.sqrt(x * x + y * y)

/** Ignorance at a point, 0 known .. 1 unknown: the clearest of all clearings counts. */
export function ignoranceAt(clearings: readonly Clearing[], x: number, y: number): number {
  let least = 1
  for (const clearing of clearings)
    least = Math.min(
      least,
      smooth(clearing.innerPx, clearing.outerPx, distance((x - clearing.x) / (clearing.stretch ?? 1), y - clearing.y)),
    )
  return least
}

/** A peer's freshness in the steps the fog is drawn in, so that it is only baked anew when it looks different. */
export function fogStep(freshness: number): number {
  return Math.round(Math.min(1, Math.max(0, freshness)) * fogSteps) / fogSteps
}

/**
 * Draws the fog into a 2D context. The dots of one size share one fill. Where all are of the largest size no ground is
 * seen between them, so a row of those is one bar: half of a picture is such ground, and dots are what takes the time.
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
  // The rows lie across the context's own axes, so that a bar is a rectangle.
  context.translate(width / 2, height / 2)
  context.rotate(tiltRadians)
  for (let row = -reach; row <= reach; row += 1) {
    const v = row * pitchPx * 0.866
    let barFrom: number | null = null
    for (let column = -reach; column <= reach + 1; column += 1) {
      const u = (column + (row % 2 === 0 ? 0 : 0.5)) * pitchPx
      const x = width / 2 + u * cos - v * sin
      const y = height / 2 + u * sin + v * cos
      const isSeen = column <= reach && x >= -8 && y >= -8 && x <= width + 8 && y <= height + 8
      const step = isSeen ? Math.round(ignoranceAt(clearings, x, y) * fogSteps) : 0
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
