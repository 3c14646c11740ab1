/** Fill patterns, cached per canvas and key. */
const patternCache = new WeakMap<CanvasRenderingContext2D, Map<string, CanvasPattern | string>>()

function cachedPattern(
  context: CanvasRenderingContext2D,
  key: string,
  colour: string,
  width: number,
  height: number,
  paint: (cachedPattern: CanvasRenderingContext2D) => void,
): CanvasPattern | string {
  const patterns = patternCache.get(context) ?? new Map<string, CanvasPattern | string>()
  patternCache.set(context, patterns)
  const cached = patterns.get(key)
  if (cached !== undefined) return cached
  // Paint at double resolution for high-density screens.
  const canvas = document.createElement('canvas')
  const scale = 2
  const tileContext = canvas.getContext('2d')
  canvas.width = width * scale
  canvas.height = height * scale
  if (tileContext !== null) {
    tileContext.scale(scale, scale)
    tileContext.fillStyle = tileContext.strokeStyle = colour
    paint(tileContext)
  }
  const pattern = context.createPattern(canvas, 'repeat')
  pattern?.setTransform(new DOMMatrix().scale(1 / scale))
  patterns.set(key, pattern ?? colour)
  return pattern ?? colour
}

/** Returns diagonal hatching, which marks faults. */
export function hatchPattern(context: CanvasRenderingContext2D, colour: string): CanvasPattern | string {
  return cachedPattern(context, `hatch ${colour}`, colour, 8, 8, tileContext => {
    tileContext.lineWidth = 1.6
    tileContext.beginPath()
    for (const offset of [-8, 0, 8]) {
      tileContext.moveTo(offset - 1, 9)
      tileContext.lineTo(offset + 9, -1)
    }
    tileContext.stroke()
  })
}

/** Returns a dot pattern, which marks the unknown. At `size` 1 the dots touch. */
export function dotPattern(context: CanvasRenderingContext2D, colour: string, size: number): CanvasPattern | string {
  return cachedPattern(context, `dots ${colour} ${size}`, colour, 10, 10, tileContext => {
    for (const [x, y] of [
      [0, 0],
      [10, 0],
      [0, 10],
      [10, 10],
      [5, 5],
    ] as const) {
      tileContext.beginPath()
      tileContext.arc(x, y, 3.9 * size, 0, Math.PI * 2)
      tileContext.fill()
    }
  })
}
