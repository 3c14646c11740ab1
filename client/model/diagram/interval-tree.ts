/** A static interval tree: a binary tree ordered by start that stores the maximum end of each subtree. */
export interface IntervalTree {
  /**
   * Calls `visit` with the index of each interval that overlaps [from, to], by ascending start, until it returns
   * `stop`.
   */
  forEachOverlapping(from: number, to: number, visit: (index: number) => 'on' | 'stop'): void
}

/**
 * Builds the tree. `starts` must be ascending. An interval that ends before it starts is never found. A query with k
 * results takes O(k log n).
 */
export function createIntervalTree(starts: readonly number[], ends: readonly number[]): IntervalTree {
  let leafCount = 1
  while (leafCount < starts.length) leafCount *= 2
  const maxEnds = new Float64Array(leafCount * 2).fill(-Infinity)
  for (const [index, end] of ends.entries()) maxEnds[leafCount + index] = end
  for (let branch = leafCount - 1; branch > 0; branch--)
    maxEnds[branch] = Math.max(maxEnds[branch * 2] as number, maxEnds[branch * 2 + 1] as number)
  return {
    forEachOverlapping(from, to, visit) {
      const until = countUpTo(starts, to)
      /** Returns whether to continue. */
      const walk = (branch: number, first: number, size: number): boolean => {
        if (first >= until || (maxEnds[branch] as number) < from) return true
        if (size === 1) return (ends[first] as number) < (starts[first] as number) || visit(first) === 'on'
        const half = size / 2
        return walk(branch * 2, first, half) && walk(branch * 2 + 1, first + half, half)
      }
      walk(1, 0, leafCount)
    },
  }
}

/** Counts the elements that are at most `max`, by binary search. */
export function countUpTo(ascending: ArrayLike<number>, max: number): number {
  let low = 0
  let high = ascending.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((ascending[middle] as number) <= max) low = middle + 1
    else high = middle
  }
  return low
}

/** Counts the elements that are less than `min`, by binary search. */
export function countBelow(ascending: ArrayLike<number>, min: number): number {
  let low = 0
  let high = ascending.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((ascending[middle] as number) < min) low = middle + 1
    else high = middle
  }
  return low
}
