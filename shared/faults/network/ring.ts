import type { Fault } from '../../sim/model/fault.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { standardDuration } from '../common.ts'

/** Returns how many neighbours a node needs on each side to form a majority with them. */
const neighbours = (nodes: number): number => Math.ceil((nodes >> 1) / 2)

const distance = (ids: readonly NodeId[], from: NodeId, to: NodeId): number => {
  const apart = Math.abs(ids.indexOf(from) - ids.indexOf(to))
  return Math.min(apart, ids.length - apart)
}

/**
 * A partial partition in which each node reaches a majority, and no two nodes reach the same one (based on Jepsen's
 * `majorities-ring`).
 */
export const ring = {
  fields: {},
  ...standardDuration,
  validate: (_params, ids) => (ids.length < 4 ? 'ring-too-small' : null),
  link: (_params, from, to, { ids }) =>
    distance(ids, from, to) > neighbours(ids.length) ? { partitioned: true } : null,
} as const satisfies Fault
