import type { WitnessEdge, Witness } from '#shared/consistency/verdict.ts'
import type { OperationBar, DiagramLayout } from './layout.ts'
import { COLOURS as colour } from './theme.ts'
import { ArrowRouter } from './routes.ts'
import type { Point } from './routes.ts'
import { formatCoordinate } from './text.ts'

/** Arrows are labelled with letters, so that their explanations can go below the diagram. */
const GLYPHS = 'abcdefghijklmnopqrstuvwxyz'
/** The minimum distance from the centre of a label to another label, to a bar and to another arrow. */
const LABEL_CLEARANCE = 21
const BAR_CLEARANCE = 10
const LINE_CLEARANCE = 13

/** SVG markup and explanations of the arrows. `lines` are painted behind the bars, and `labels` in front of them. */
export interface ArrowMarkup {
  lines: string[]
  labels: string[]
  reasons: { label: string; text: string }[]
}

/**
 * Draws the edges of a witness's cycle as lettered arrows between bars, and returns their explanations. Only the first
 * 26 edges are drawn. See `ArrowRouter` for the geometry parameters.
 */
export function drawArrows(
  { edges }: Witness,
  { bars }: DiagramLayout,
  centreYs: ReadonlyMap<OperationBar, number>,
  halfBar: number,
  leftX: number,
  rightX: number,
): ArrowMarkup {
  const byId = new Map(bars.map(bar => [bar.operation.id, bar]))
  const router = new ArrowRouter(bars, centreYs, halfBar, leftX, rightX)
  const pairOf = ({ from, to }: WitnessEdge): string => `${Math.min(from, to)} ${Math.max(from, to)}`
  const countByPair = new Map<string, number>()
  const routed = edges.slice(0, GLYPHS.length).flatMap((edge, n) => {
    const a = byId.get(edge.from)
    const b = byId.get(edge.to)
    if (a === undefined || b === undefined) return []
    const nth = countByPair.get(pairOf(edge)) ?? 0
    countByPair.set(pairOf(edge), nth + 1)
    return [
      {
        label: GLYPHS.charAt(n),
        text: `${a.number ?? '?'} before ${b.number ?? '?'}: ${edge.why}`,
        route: router.route(a, b, nth, edges.filter(item => pairOf(item) === pairOf(edge)).length),
      },
    ]
  })
  const usedSpots: Point[] = []
  const labels = routed.map(({ label: glyph, route: { points } }) => {
    const near = (item: Point, other: Point, distance: number): boolean =>
      Math.max(Math.abs(item.x - other.x), Math.abs(item.y - other.y)) <= distance
    const isApart = (spot: Point): boolean => !usedSpots.some(item => near(item, spot, LABEL_CLEARANCE))
    const isClear = ({ x, y }: Point): boolean =>
      bars.every(
        bar =>
          x < bar.fromX - BAR_CLEARANCE ||
          x > bar.toX + BAR_CLEARANCE ||
          Math.abs((centreYs.get(bar) ?? 0) - y) > halfBar + BAR_CLEARANCE - 2,
      )
    const isAlone = (spot: Point): boolean =>
      routed.every(
        ({ route }) => route.points === points || !route.points.some(item => near(item, spot, LINE_CLEARANCE)),
      )
    // Prefer the middle of the arrow. Skip its ends, where a label would cover a bar or the arrowhead.
    const middle = (points.length - 1) / 2
    const candidates = points
      .map((point, n) => ({ point, offCentre: Math.abs(n - middle) }))
      .slice(2, -3)
      .sort((p, q) => p.offCentre - q.offCentre)
      .map(({ point }) => point)
    const spot = candidates.find(item => isApart(item) && isClear(item) && isAlone(item)) ??
      candidates.find(item => isApart(item) && isClear(item)) ??
      candidates.find(isApart) ??
      candidates[0] ?? { x: 0, y: 0 }
    usedSpots.push(spot)
    return drawCircledLetter(glyph, spot.x, spot.y)
  })
  return {
    lines: routed.map(
      ({ route }) =>
        `<path d="${route.path}" fill="none" stroke="${colour.order}" stroke-width="2" marker-end="url(#netsplit-arrow)"/>`,
    ),
    labels,
    reasons: routed.map(({ label: glyph, text }) => ({ label: glyph, text })),
  }
}

/** Draws a circled letter. */
export function drawCircledLetter(glyph: string, x: number, y: number): string {
  return (
    `<circle cx="${formatCoordinate(x)}" cy="${formatCoordinate(y)}" r="9" fill="${colour.paper}" stroke="${colour.order}" stroke-width="1.5"/>` +
    `<text x="${formatCoordinate(x)}" y="${formatCoordinate(y + 4)}" font-size="12" font-weight="700" fill="${colour.order}" text-anchor="middle">${glyph}</text>`
  )
}
