import type { Canvas, Mark } from '#shared/sim/model/view/drawing.ts'

/** Average character width as a fraction of the font size, for each of the two fonts. */
const MESSAGE = { text: 0.5, mono: 0.62 }

type Area = { left: number; right: number; top: number; bottom: number }

function areaOf(mark: Mark): Area {
  const around = ([x, y]: readonly [number, number], width: number, height: number, share = 0.5): Area => ({
    left: x - width * share,
    right: x + width * (1 - share),
    top: y - height / 2,
    bottom: y + height / 2,
  })
  switch (mark.kind) {
    case 'box':
      return around([mark.at[0], mark.at[1] + mark.height / 2], mark.width, mark.height, 0)
    case 'text': {
      const { at, sizePx = 13, mono, anchor } = mark
      const share = anchor === undefined ? 0.5 : anchor === 'start' ? 0 : 1
      return around(at, mark.text.length * sizePx * MESSAGE[mono ? 'mono' : 'text'], sizePx, share)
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
export function misfitsIn(marks: readonly Mark[], { width, height }: Canvas): string[] {
  const words = marks.flatMap(mark => (mark.kind === 'text' ? { ...areaOf(mark), text: mark.text } : []))
  const isInside = ({ left, right, top, bottom }: Area): boolean =>
    left >= -1 && left <= right && right <= width + 1 && top >= -1 && top <= bottom && bottom <= height + 1
  return [
    ...marks.filter(mark => !isInside(areaOf(mark))).map(mark => `leaves ${width}x${height}: ${JSON.stringify(mark)}`),
    ...words.filter(one => /undefined|null|NaN/.test(one.text)).map(one => `is no word: ${one.text}`),
    ...words.flatMap((one, at) =>
      words
        .slice(0, at)
        .filter(other => one.left < other.right && other.left < one.right)
        .filter(other => one.top < other.bottom && other.top < one.bottom)
        .map(other => `in ${width}x${height} "${one.text}" lies on "${other.text}"`),
    ),
  ]
}
