// Places each fault's label as near as possible to where the fault acts, clear of nodes, names and other labels.

import { isLinkPartitioned } from './groups.ts'
import type { SceneLayout } from './layers/scene-layout.ts'
import { linkPath } from './link-path.ts'
import { overlap } from './packet-labels.ts'
import type { Box } from './packet-labels.ts'
import type { Point, StageFault } from './scene.ts'
import { distancePx } from './stroke.ts'

const GRID_PX = 6
/** Half the size of a node with its ring, flag and badges, in radii. */
const NODE_RADII = { halfWidth: 1.4, halfHeight: 1.6 }
const SAMPLES_PER_LINE = 12
/** How much further from its fault a label goes rather than cover one sample of a link or partition line. */
const COVER_COST_PX = 30

/** The geometry of a stage. `texts` are the areas of its names and captions. */
export interface LabelSpace extends Pick<SceneLayout, 'positions' | 'partitionLines'> {
  width: number
  height: number
  texts: readonly Box[]
}

type SizedLabel = Pick<Box, 'halfWidth' | 'halfHeight'> & { fault: StageFault }

/** Returns the point that a fault's label should be near. A fault that acts in many places gets the top left corner. */
function anchorOf({ id, nodes, links }: StageFault, { positions, partitionLines }: LabelSpace): Point {
  const between = partitionLines.find(({ partition, isBetweenGroups }) => isBetweenGroups && partition.faultId === id)
  if (between) return { x: between.line[0].x, y: 0 }
  const [first] = links
  const commonEnds = first?.filter(end => links.every(link => link.includes(end))) ?? []
  const path = first && commonEnds.length === 2 ? linkPath(positions, first) : null
  return path?.at(path.length / 2) ?? positions[nodes[0] ?? commonEnds[0] ?? ''] ?? { x: 0, y: 0 }
}

/** Returns small boxes along the drawn links and the partition lines. */
function sampleLines({ positions, partitionLines }: LabelSpace, faults: readonly StageFault[]): Box[] {
  const ids = Object.keys(positions)
  const pairs = ids.flatMap((a, index) => ids.slice(index + 1).map(b => [a, b] as const))
  const links = [
    ...pairs.filter(([a, b]) => !isLinkPartitioned(partitionLines, a, b)),
    ...faults.flatMap(fault => (fault.links.length <= 2 ? fault.links : [])),
  ]
  const lines = links
    .flatMap(link => linkPath(positions, link) ?? [])
    .map(path => [path.at(0), path.at(path.length)] as const)
  return [...lines, ...partitionLines.map(({ line }) => line)].flatMap(([from, to]) =>
    Array.from({ length: SAMPLES_PER_LINE }, (_, index) => {
      const t = (index + 0.5) / SAMPLES_PER_LINE
      return { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t, halfWidth: 5, halfHeight: 5 }
    }),
  )
}

/**
 * Returns each label's box by fault id, or null if they do not all fit. A label stays at its `previous` centre while
 * that place is free, so that its button does not move away from the pointer.
 */
export function placeFaultLabels(
  labels: readonly SizedLabel[],
  space: LabelSpace,
  previous: ReadonlyMap<string, Point> = new Map(),
): Map<string, Box> | null {
  const { width, height, positions, texts } = space
  const lines = sampleLines(
    space,
    labels.map(({ fault }) => fault),
  )
  const taken = Object.values(positions)
    .map(({ x, y, r }): Box => ({ x, y, halfWidth: r * NODE_RADII.halfWidth, halfHeight: r * NODE_RADII.halfHeight }))
    .concat(texts)
  const isFree = (box: Box): boolean =>
    Math.min(box.x, width - box.x) >= box.halfWidth &&
    Math.min(box.y, height - box.y) >= box.halfHeight &&
    !taken.some(other => overlap(box, other))

  function findPlace({ fault, halfWidth, halfHeight }: SizedLabel): Box | null {
    const before = previous.get(fault.id)
    if (before && isFree({ ...before, halfWidth, halfHeight })) return { ...before, halfWidth, halfHeight }
    const anchor = anchorOf(fault, space)
    let best: Box | null = null
    let bestCost = Infinity
    for (let y = halfHeight; y < height; y += GRID_PX)
      for (let x = halfWidth + GRID_PX; x < width; x += GRID_PX) {
        const box = { x, y, halfWidth, halfHeight }
        const distance = distancePx(box, anchor)
        if (distance >= bestCost || !isFree(box)) continue
        const cost = distance + COVER_COST_PX * lines.filter(sample => overlap(box, sample)).length
        if (cost >= bestCost) continue
        best = box
        bestCost = cost
      }
    return best
  }

  const placed = new Map<string, Box>()
  // A partition's label has only one good place, so it chooses first.
  const rank = ({ fault }: SizedLabel): number => (fault.mark === 'partition' ? 0 : 1)
  for (const label of labels.toSorted((a, b) => rank(a) - rank(b))) {
    const box = findPlace(label)
    if (box === null) return null
    placed.set(label.fault.id, box)
    taken.push(box)
  }
  return placed
}
