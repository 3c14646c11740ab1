// Decides what a pointer is on. Links cross, and messages travel along them, so their hit areas depend on each other.

import { isLinkPartitioned } from '../partitions.ts'
import { linkPath } from '../link-path.ts'
import type { LinkPath } from '../link-path.ts'
import type { NodePosition, Point, SceneLayout } from '../scene.ts'
import { distancePx } from '../stroke.ts'

const NODE_REACH_PX_MIN = 18
const LINK_REACH_PX = 14
/** A link that a partition blocks is not drawn, so a drawn link wins even if it is this much further away. */
const HIDDEN_LINK_PENALTY_PX = 3
/** How far a hovered message may travel from a resting pointer, which leaves time to click. */
const HOVERED_MESSAGE_REACH_PX = 40
/** The least distance between a link's hit area and the centre of a third node. */
const BYPASS_PX = 12
const SAMPLES_PER_LINK = 40

export interface LinkArea {
  nodes: readonly [string, string]
  path: LinkPath
  penaltyPx: number
}

export const nodeReachPx = ({ r }: NodePosition): number => Math.max(NODE_REACH_PX_MIN, r + 4)

/**
 * Returns the radius of a message's hit area. Only a pointer that moves onto a message takes it, so one that rests on a
 * link keeps that link while messages pass.
 */
export function messageReachPx(packetPx: number, pointer: { isResting: boolean; isHovering: boolean }): number {
  if (!pointer.isResting) return packetPx * 0.65
  return pointer.isHovering ? HOVERED_MESSAGE_REACH_PX : 0
}

/** Returns the axis of a link's hit area. A link through a third node lies on that node's links, so it moves aside. */
function hitPathOf(positions: SceneLayout['positions'], link: readonly [string, string]): LinkPath | null {
  const path = linkPath(positions, link)
  const crossed = Object.values(positions).find(node => path !== null && path.distanceTo(node) < BYPASS_PX)
  if (!path || !crossed) return path
  const side = distancePx(path.at(0, 1), crossed) < distancePx(path.at(0, -1), crossed) ? -1 : 1
  return linkPath(positions, link, side * (BYPASS_PX - path.distanceTo(crossed)))
}

/** Returns one area for each pair of nodes. */
export function computeLinkAreas({ positions, partitionLines }: SceneLayout): LinkArea[] {
  const ids = Object.keys(positions)
  return ids.flatMap((a, index) =>
    ids.slice(index + 1).flatMap((b): LinkArea[] => {
      const path = hitPathOf(positions, [a, b])
      const penaltyPx = isLinkPartitioned(partitionLines, a, b) ? HIDDEN_LINK_PENALTY_PX : 0
      return path ? [{ nodes: [a, b], path, penaltyPx }] : []
    }),
  )
}

/** Returns how much nearer a point is to `link` than to any other link and to the limit of its reach. */
function leadPx(link: LinkArea, all: readonly LinkArea[], point: Point): number {
  const distanceOf = ({ path, penaltyPx }: LinkArea): number => path.distanceTo(point) + penaltyPx
  return Math.min(LINK_REACH_PX, ...all.filter(other => other !== link).map(distanceOf)) - distanceOf(link)
}

/** Tests whether `link` is the nearest link within reach of a point. */
export const isOnLink = (link: LinkArea, all: readonly LinkArea[], point: Point): boolean =>
  link.path.distanceTo(point) <= LINK_REACH_PX && leadPx(link, all, point) >= 0

/** Returns the point of a link that is clearest of other links and of `circles`, and among equals the most central. */
export function clearestPointOf(link: LinkArea, all: readonly LinkArea[], circles: readonly NodePosition[]): Point {
  const samples = Array.from({ length: SAMPLES_PER_LINK + 1 }, (_, index) => {
    const fraction = index / SAMPLES_PER_LINK
    const point = link.path.at(link.path.length * fraction)
    const gapsPx = circles.map(circle => distancePx(circle, point) - nodeReachPx(circle))
    return { point, score: Math.min(leadPx(link, all, point), ...gapsPx) - Math.abs(fraction - 0.5) }
  })
  return samples.reduce((best, sample) => (sample.score > best.score ? sample : best)).point
}
