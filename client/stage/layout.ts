import { peerPosition } from '#shared/sim/model/shown/drawing.ts'
import type { PeerPosition } from '#shared/sim/model/shown/drawing.ts'
import type { Spot, StageCut, StageNode, StageScene } from './scene.ts'

/**
 * Smallest horizontal distance of a peer above or below the student's node, so that its labels do not cover that node.
 */
const ASIDE = 140
/**
 * A shorter or narrower student stage has no room for an ellipse of labelled nodes. `small-round.css` repeats
 * `SHORT_STAGE_PX`: below it a node has one label line.
 */
const lowPx = 400
const narrowPx = 560
/** Space for a node's timer ring, and for each line of its label. */
const ringPx = 10
const linePx = 18

/**
 * Computes the node positions, in CSS pixels. In a student's view that node is at the centre, with its peers on an
 * ellipse in the given order. Otherwise all nodes are on one ellipse. The result depends only on the ids and the size,
 * so nodes never jump.
 */
export function layoutNodes(
  scene: Pick<StageScene, 'viewport' | 'bare' | 'framed'> & { nodes: readonly Pick<StageNode, 'id' | 'own'>[] },
  width: number,
  height: number,
): Record<string, Spot> {
  const spots: Record<string, Spot> = {}
  const own = scene.viewport === 'student' ? scene.nodes.find(node => node.own) : undefined
  const ring = scene.nodes.filter(node => node !== own)
  if (own && scene.framed === true) return roundDrawing(own, ring, width, height)
  const base = Math.max(12, Math.min(width / 7, height / 7))
  // Labels hang below nodes, so shift the ellipse up a little.
  const labelPx = scene.bare === true ? 16 : 44
  const center = { x: width / 2, y: height * (own ? 0.5 : scene.bare === true ? 0.53 : 0.47) }
  if (own) spots[own.id] = { ...center, r: Math.min(66, base * 0.82) }
  const r = Math.min(own ? 34 : 30, base * 0.5) * (ring.length > 8 ? 0.75 : 1)
  const reach = { x: Math.max(r * 2, width / 2 - r * 2.6 - 28), y: Math.max(r * 2, height / 2 - r * 2 - labelPx) }
  if (own && ring.length <= 6 && (height < lowPx || width < narrowPx))
    return {
      ...spots,
      ...inRows(
        ring.map(({ id }) => id),
        ring.length > 4 ? r * 0.85 : r,
        width,
        height,
      ),
    }
  // Two nodes go left and right. With six peers, none is directly above or below the student's node. In the global view
  // no node is directly above another, because its label would cover that node on a short stage.
  const isStaggered = !own && scene.bare !== true && ring.length > 4
  const turn = ring.length === 2 || (own && ring.length === 6) ? 0 : isStaggered ? 0.25 : 0.5
  ring.forEach((node, index) => {
    const angle = (Math.PI * 2 * (index + turn)) / ring.length - Math.PI
    const x = Math.cos(angle) * Math.min(reach.x, 340)
    const y = Math.sin(angle) * Math.min(reach.y, 230)
    // Push peers above and below the student's node sideways, so that their labels do not cover it.
    const aside = own && ring.length <= 6 && Math.abs(y) > r ? Math.min(reach.x, ASIDE) : 0
    spots[node.id] = { x: center.x + Math.sign(x) * Math.max(Math.abs(x), aside), y: center.y + y, r }
  })
  return spots
}

/** Lays out peers on a small stage: above and below the centre on each side, with a third further out if needed. */
function inRows(ids: readonly string[], r: number, width: number, height: number): Record<string, Spot> {
  const up = height / 2 - r - ringPx * 2 - linePx * (height < lowPx ? 1 : 2)
  const near = width * (ids.length > 4 ? 0.21 : 0.28)
  const far = Math.max(near + r * 2, width / 2 - r * 2.6 - 28)
  // Clockwise from the left, as on the ellipse. Two peers go left and right, and three leave one corner free.
  const places = [
    [-1, 0],
    [-1, -1],
    [1, -1],
    [1, 0],
    [1, 1],
    [-1, 1],
  ] as const
  const taken = { 2: [0, 3], 3: [1, 3, 5], 4: [1, 2, 4, 5], 5: [1, 2, 3, 4, 5] }[ids.length] ?? [0, 1, 2, 3, 4, 5]
  return Object.fromEntries(
    ids.map((id, index) => {
      const [side, row] = places[taken[index] ?? 0] ?? places[0]
      return [id, { x: width / 2 + side * (row === 0 ? Math.min(far, 340) : near), y: height / 2 + row * up, r }]
    }),
  )
}

/**
 * Below this height or width, a stage with a drawing uses smaller nodes with one label line. Below `unlabeled` it omits
 * the labels, to keep the drawing readable. See `drawing.css`.
 */
const framedPx = { height: 540, width: 680, wordless: 350 }

/**
 * Computes the geometry of a stage with a drawing: the peers' radius, the y of both rows of nodes, and the area between
 * them.
 */
export function frameOf(width: number, height: number) {
  const isSmall = height < framedPx.height || width < framedPx.width
  const r = isSmall ? 17 : 25
  const isWordless = height < framedPx.wordless
  const belowPx = r + ringPx + (isWordless ? 0 : linePx * (isSmall ? 1 : 2) + 12)
  const upperY = r + ringPx + 2
  const lowerY = height - belowPx - (isSmall ? 0 : 8)
  const top = upperY + belowPx
  return {
    r,
    upperY,
    lowerY,
    drawing: { top, width: width - 20, height: lowerY - r - ringPx * (isWordless ? 1 : 2) - top },
  }
}

/**
 * Places two peers in the upper corners and the others beside the student's node at the bottom, clockwise as on the
 * ellipse.
 */
function roundDrawing(
  own: { id: string },
  peers: readonly { id: string }[],
  width: number,
  height: number,
): Record<string, Spot> {
  const { r, upperY, lowerY } = frameOf(width, height)
  const far = Math.min(width * 0.385, 480)
  const at = ({ side, isAbove }: PeerPosition): Spot => ({ x: width / 2 + side * far, y: isAbove ? upperY : lowerY, r })
  return Object.fromEntries([
    [own.id, { x: width / 2, y: lowerY - r * 0.15, r: r * 1.3 }],
    ...peers.map(({ id }, index) => [id, at(peerPosition(index, peers.length))]),
  ])
}

/** Returns the node at a point, with some tolerance for touch, or null. */
export function nodeAt(spots: Record<string, Spot>, x: number, y: number): string | null {
  let best: string | null = null
  let bestDistance = Infinity
  for (const [id, spot] of Object.entries(spots)) {
    const distance = Math.hypot(spot.x - x, spot.y - y)
    if (distance <= Math.max(22, spot.r + 6) && distance < bestDistance) {
      best = id
      bestDistance = distance
    }
  }
  return best
}

/** Splits the nodes by an infinite line through two points. Returns null if they are all on one side. */
export function sidesOfLine(
  spots: Record<string, Spot>,
  from: { x: number; y: number },
  to: { x: number; y: number },
): [string[], string[]] | null {
  const sides: [string[], string[]] = [[], []]
  for (const [id, spot] of Object.entries(spots)) {
    const cross = (to.x - from.x) * (spot.y - from.y) - (to.y - from.y) * (spot.x - from.x)
    sides[cross < 0 ? 0 : 1].push(id)
  }
  return sides[0].length > 0 && sides[1].length > 0 ? sides : null
}

/**
 * Returns a line that separates two groups of nodes, as two points on or beyond the stage's edges. Chooses the
 * direction with the widest gap, to avoid crossing a node.
 */
export function cutLine(
  spots: Record<string, Spot>,
  sides: readonly [readonly string[], readonly string[]],
  width: number,
  height: number,
): [{ x: number; y: number }, { x: number; y: number }] {
  const [left, right] = [sides[0].flatMap(id => spots[id] ?? []), sides[1].flatMap(id => spots[id] ?? [])]
  let best = { gap: -Infinity, at: width / 2, x: 1, y: 0 }
  for (let step = 0; step < 72; step += 1) {
    const x = Math.cos((step * Math.PI) / 36)
    const y = Math.sin((step * Math.PI) / 36)
    const near = Math.max(...left.map(spot => spot.x * x + spot.y * y + spot.r))
    const far = Math.min(...right.map(spot => spot.x * x + spot.y * y - spot.r))
    if (Number.isFinite(far - near) && far - near > best.gap) best = { gap: far - near, at: (near + far) / 2, x, y }
  }
  const reach = Math.hypot(width, height)
  // Extend both ways from the point of the line that is nearest the stage's centre.
  const off = best.at - ((width / 2) * best.x + (height / 2) * best.y)
  const point = { x: width / 2 + best.x * off, y: height / 2 + best.y * off }
  return [
    { x: point.x + best.y * reach, y: point.y - best.x * reach },
    { x: point.x - best.y * reach, y: point.y + best.x * reach },
  ]
}

/** Returns the point at a fraction of the visible, edge-to-edge path between two nodes. */
export function between(from: Spot, to: Spot, share: number): { x: number; y: number } {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const part = (from.r + (length - from.r - to.r) * share) / length
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }
}

/** Limits on half the length of a tear across one link: in px, and as a fraction of the link. */
const linkTearPx = 30
const linkTearShare = 0.16

/** A drawn partition line and the nodes that it separates. */
export interface Tear {
  sides: readonly [readonly string[], readonly string[]]
  line: [{ x: number; y: number }, { x: number; y: number }]
}

/**
 * Computes a partition's tears. One line crosses the whole stage if the partition covers all nodes and a line can
 * separate its sides. Otherwise each blocked link gets a short tear.
 */
export function tearsOf(
  cut: Pick<StageCut, 'sides'>,
  spots: Record<string, Spot>,
  width: number,
  height: number,
): Tear[] {
  const line = cutLine(spots, cut.sides, width, height)
  const parts = sidesOfLine(spots, ...line)
  const same = (a: readonly string[], b: readonly string[]): boolean =>
    a.length === b.length && a.every(id => b.includes(id))
  if (parts !== null && cut.sides.some(side => same(side, parts[0])) && cut.sides.some(side => same(side, parts[1])))
    return [{ sides: cut.sides, line }]
  return cut.sides[0].flatMap(a =>
    cut.sides[1].flatMap((b): Tear[] => {
      const from = spots[a]
      const to = spots[b]
      if (!from || !to) return []
      const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
      const half = Math.min(linkTearPx, length * linkTearShare)
      const across = { x: ((to.y - from.y) / length) * half, y: ((from.x - to.x) / length) * half }
      const { x, y } = between(from, to, 0.5)
      return [
        {
          sides: [[a], [b]],
          line: [
            { x: x - across.x, y: y - across.y },
            { x: x + across.x, y: y + across.y },
          ],
        },
      ]
    }),
  )
}

/** A partition label's size, its distance from the line, and the space reserved at the top of the stage. */
const PARTITION_LABEL_PX = { width: 130, height: 40, off: 32, headRoom: 52 } as const

/**
 * Returns the top left corner of a partition's label: beside one of its lines, inside the stage, and as far as possible
 * from nodes and their labels. Ties go to the higher position.
 */
export function cutLabelAt(
  lines: readonly Tear['line'][],
  spots: Record<string, Spot>,
  width: number,
  height: number,
): { x: number; y: number } {
  const reach = { x: PARTITION_LABEL_PX.width / 2, y: PARTITION_LABEL_PX.height / 2 }
  let best = { clear: -Infinity, x: width / 2, y: reach.y }
  for (const [a, b] of lines)
    for (let step = 0; step <= 120; step += 1)
      for (const side of [1, -1]) {
        const length = Math.hypot(b.x - a.x, b.y - a.y) || 1
        const across = { x: (b.y - a.y) / length, y: (a.x - b.x) / length }
        // Labels are wide, so a steep line needs a larger offset than a flat one.
        const off = side * (PARTITION_LABEL_PX.off + Math.abs(across.x) * reach.x + Math.abs(across.y) * reach.y)
        const x = a.x + ((b.x - a.x) * step) / 120 + across.x * off
        const y = a.y + ((b.y - a.y) * step) / 120 + across.y * off
        if (
          x - reach.x < 8 ||
          x + reach.x > width - 8 ||
          y - reach.y < PARTITION_LABEL_PX.headRoom ||
          y + reach.y > height - 30
        )
          continue
        // A node's label hangs below it.
        const clear = Math.min(
          ...Object.values(spots).map(
            spot =>
              Math.hypot(
                Math.max(0, Math.abs(x - spot.x) - reach.x),
                Math.max(0, Math.abs(y - spot.y - 20) - reach.y),
              ) - spot.r,
          ),
        )
        const rounded = Math.min(60, Math.round(clear / 10) * 10)
        if (rounded > best.clear || (rounded === best.clear && y < best.y)) best = { clear: rounded, x, y }
      }
  return { x: best.x - reach.x, y: best.y - reach.y }
}
