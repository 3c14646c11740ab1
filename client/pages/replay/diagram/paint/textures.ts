/** Fill patterns, cached per canvas and key. */
const made = new WeakMap<CanvasRenderingContext2D, Map<string, CanvasPattern | string>>()

function tile(
  context: CanvasRenderingContext2D,
  key: string,
  colour: string,
  width: number,
  height: number,
  paint: (tile: CanvasRenderingContext2D) => void,
): CanvasPattern | string {
  const own = made.get(context) ?? new Map<string, CanvasPattern | string>()
  made.set(context, own)
  const before = own.get(key)
  if (before !== undefined) return before
  // Paint at double resolution for high-density screens.
  const canvas = document.createElement('canvas')
  const fine = 2
  const inside = canvas.getContext('2d')
  canvas.width = width * fine
  canvas.height = height * fine
  if (inside !== null) {
    inside.scale(fine, fine)
    inside.fillStyle = inside.strokeStyle = colour
    paint(inside)
  }
  const pattern = context.createPattern(canvas, 'repeat')
  pattern?.setTransform(new DOMMatrix().scale(1 / fine))
  own.set(key, pattern ?? colour)
  return pattern ?? colour
}

/** Returns diagonal hatching, which marks faults. */
export function hatch(context: CanvasRenderingContext2D, colour: string): CanvasPattern | string {
  return tile(context, `hatch ${colour}`, colour, 8, 8, inside => {
    inside.lineWidth = 1.6
    inside.beginPath()
    for (const at of [-8, 0, 8]) {
      inside.moveTo(at - 1, 9)
      inside.lineTo(at + 9, -1)
    }
    inside.stroke()
  })
}

/** Returns a dot pattern, which marks the unknown. At `size` 1 the dots touch. */
export function dots(context: CanvasRenderingContext2D, colour: string, size: number): CanvasPattern | string {
  return tile(context, `dots ${colour} ${size}`, colour, 10, 10, inside => {
    for (const [x, y] of [
      [0, 0],
      [10, 0],
      [0, 10],
      [10, 10],
      [5, 5],
    ] as const) {
      inside.beginPath()
      inside.arc(x, y, 3.9 * size, 0, Math.PI * 2)
      inside.fill()
    }
  })
}
