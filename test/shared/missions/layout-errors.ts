import type { Canvas, Mark } from '#shared/sim/model/view/drawing.ts'

/** Average character width as a fraction of the font size, for each of the two fonts. */
const CHAR_WIDTH_RATIO = { text: 0.5, mono: 0.62 }

type BoundingBox = { left: number; right: number; top: number; bottom: number }

function boundingBoxOf(mark: Mark): BoundingBox {
  const around = (
    [x, y]: readonly [number, number],
    width: number,
    height: number,
    anchorFraction = 0.5,
  ): BoundingBox => ({
    left: x - width * anchorFraction,
    right: x + width * (1 - anchorFraction),
    top: y - height / 2,
    bottom: y + height / 2,
  })
  switch (mark.kind) {
    case 'box':
      return around([mark.at[0], mark.at[1] + mark.height / 2], mark.width, mark.height, 0)
    case 'text': {
      const { at, sizePx = 13, mono, anchor } = mark
      const anchorFraction = anchor === undefined ? 0.5 : anchor === 'start' ? 0 : 1
      return around(at, mark.text.length * sizePx * CHAR_WIDTH_RATIO[mono ? 'mono' : 'text'], sizePx, anchorFraction)
    }
    case 'line': {
      const [xs, ys] = [mark.points.map(([x]) => x), mark.points.map(([, y]) => y)]
      return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) }
    }
    case 'arc':
      return around(mark.at, 2 * mark.radius + mark.width, 2 * mark.radius + mark.width)
    case 'tie':
      return around(mark.at, 0, 0)
    case 'cross':
      return around(mark.at, 16, 16)
    case 'packet':
      return around(mark.at, 30, 30)
    case 'node':
      return around(mark.at, 40, 40)
  }
}

/**
 * Returns an error for each shape that leaves the canvas, and for each label that overlaps another or contains
 * `undefined`, `null` or `NaN`.
 */
export function findLayoutErrors(marks: readonly Mark[], { width, height }: Canvas): string[] {
  const labels = marks.flatMap(mark => (mark.kind === 'text' ? { ...boundingBoxOf(mark), text: mark.text } : []))
  const isInside = ({ left, right, top, bottom }: BoundingBox): boolean =>
    left >= -1 && left <= right && right <= width + 1 && top >= -1 && top <= bottom && bottom <= height + 1
  return [
    ...marks
      .filter(mark => !isInside(boundingBoxOf(mark)))
      .map(mark => `leaves ${width}x${height}: ${JSON.stringify(mark)}`),
    ...labels.filter(label => /undefined|null|NaN/.test(label.text)).map(label => `is no word: ${label.text}`),
    ...labels.flatMap((label, index) =>
      labels
        .slice(0, index)
        .filter(other => label.left < other.right && other.left < label.right)
        .filter(other => label.top < other.bottom && other.top < label.bottom)
        .map(other => `in ${width}x${height} "${label.text}" lies on "${other.text}"`),
    ),
  ]
}
