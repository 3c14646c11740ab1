/**
 * Every log observed so far, stored as one tree in plain JSON. A tree node represents an entry together with all
 * preceding entries, so a log is identified by a number and a snapshot of it is free. Jump pointers find any entry in
 * logarithmic time (Myers, "An applicative random-access stack", 1983). The arrays are indexed by tree node, and every
 * persisted entry adds one tree node.
 */
export interface LogTree {
  term: number[]
  length: number[]
  parent: number[]
  jump: number[]
}

/** The root of the tree. */
export const EMPTY_LOG = 0

export const newLogTree = (): LogTree => ({ term: [0], length: [0], parent: [0], jump: [0] })

/** Returns the id of `log` with one entry of `term` appended. O(1). */
export function appendEntry(tree: LogTree, log: number, term: number): number {
  const jump = tree.jump[log] as number
  const secondJump = tree.jump[jump] as number
  const useSecondJump =
    (tree.length[log] as number) - (tree.length[jump] as number) ===
    (tree.length[jump] as number) - (tree.length[secondJump] as number)
  const id = tree.term.push(term) - 1
  tree.length.push((tree.length[log] as number) + 1)
  tree.parent.push(log)
  tree.jump.push(useSecondJump ? secondJump : log)
  return id
}

/** Returns the id of `log` truncated to at most `length` entries. O(log n). */
export function truncateTo(tree: LogTree, log: number, length: number): number {
  let current = log
  while ((tree.length[current] as number) > length) {
    const jump = tree.jump[current] as number
    current = (tree.length[jump] as number) >= length ? jump : (tree.parent[current] as number)
  }
  return current
}

/** Returns the term of the entry at the 1-based `index`, or null if the log is shorter. O(log n). */
export function termAt(tree: LogTree, log: number, index: number): number | null {
  return index > (tree.length[log] as number) ? null : (tree.term[truncateTo(tree, log, index)] as number)
}
