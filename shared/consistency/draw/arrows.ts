import type { Edge, Witness } from '../verdict.ts'
import type { Bar, Layout } from './layout.ts'
import { COLOURS as colour } from './paper.ts'
import { Router } from './routes.ts'
import type { Point } from './routes.ts'

/** Arrows are labelled with letters, so that their explanations can go below the diagram. */
const GLYPHS = 'abcdefghijklmnopqrstuvwxyz'
/** The minimum distance from the centre of a label to another label, to a bar and to another arrow. */
const LABEL_CLEARANCE = 21
const BAR_ROOM = 10
const LINE_ROOM = 13

/** SVG markup and explanations of the arrows. `lines` are painted behind the bars, and `labels` in front of them. */
export interface Arrows {
  lines: string[]
  labels: string[]
  reasons: { letter: string; text: string }[]
}

/**
 * Draws the edges of a witness's cycle as lettered arrows between bars, and returns their explanations. Only the first
 * 26 edges are drawn. See `Router` for the geometry parameters.
 */
export function arrows(
  { edges }: Witness,
  { bars }: Layout,
  middles: ReadonlyMap<Bar, number>,
  halfBar: number,
  leftX: number,
  rightX: number,
): Arrows {
  const byId = new Map(bars.map(bar => [bar.operation.id, bar]))
  const router = new Router(bars, middles, halfBar, leftX, rightX)
  const pairOf = ({ from, to }: Edge): string => `${Math.min(from, to)} ${Math.max(from, to)}`
  const seen = new Map<string, number>()
  const all = edges.slice(0, GLYPHS.length).flatMap((edge, n) => {
    const a = byId.get(edge.from)
    const b = byId.get(edge.to)
    if (a === undefined || b === undefined) return []
    const nth = seen.get(pairOf(edge)) ?? 0
    seen.set(pairOf(edge), nth + 1)
    return [
      {
        letter: GLYPHS.charAt(n),
        text: `${a.number ?? '?'} before ${b.number ?? '?'}: ${edge.why}`,
        route: router.route(a, b, nth, edges.filter(one => pairOf(one) === pairOf(edge)).length),
      },
    ]
  })
  const taken: Point[] = []
  const labels = all.map(({ letter: glyph, route: { points } }) => {
    const near = (one: Point, other: Point, room: number): boolean =>
      Math.max(Math.abs(one.x - other.x), Math.abs(one.y - other.y)) <= room
    const isApart = (spot: Point): boolean => !taken.some(one => near(one, spot, LABEL_CLEARANCE))
    const isClear = ({ x, y }: Point): boolean =>
      bars.every(
        bar =>
          x < bar.fromX - BAR_ROOM ||
          x > bar.toX + BAR_ROOM ||
          Math.abs((middles.get(bar) ?? 0) - y) > halfBar + BAR_ROOM - 2,
      )
    const isAlone = (spot: Point): boolean =>
      all.every(({ route }) => route.points === points || !route.points.some(one => near(one, spot, LINE_ROOM)))
    // Prefer the middle of the arrow. Skip its ends, where a label would cover a bar or the arrowhead.
    const middle = (points.length - 1) / 2
    const places = points
      .map((point, n) => ({ point, far: Math.abs(n - middle) }))
      .slice(2, -3)
      .sort((p, q) => p.far - q.far)
      .map(({ point }) => point)
    const spot = places.find(one => isApart(one) && isClear(one) && isAlone(one)) ??
      places.find(one => isApart(one) && isClear(one)) ??
      places.find(isApart) ??
      places[0] ?? { x: 0, y: 0 }
    taken.push(spot)
    return drawGlyph(glyph, spot.x, spot.y)
  })
  return {
    lines: all.map(
      ({ route }) =>
        `<path d="${route.path}" fill="none" stroke="${colour.order}" stroke-width="2" marker-end="url(#netsplit-arrow)"/>`,
    ),
    labels,
    reasons: all.map(({ letter: glyph, text }) => ({ letter: glyph, text })),
  }
}

/** Draws a circled letter. */
export function drawGlyph(glyph: string, x: number, y: number): string {
  const at = (value: number): string => String(Math.round(value * 10) / 10)
  return (
    `<circle cx="${at(x)}" cy="${at(y)}" r="9" fill="${colour.paper}" stroke="${colour.order}" stroke-width="1.5"/>` +
    `<text x="${at(x)}" y="${at(y + 4)}" font-size="12" font-weight="700" fill="${colour.order}" text-anchor="middle">${glyph}</text>`
  )
}
