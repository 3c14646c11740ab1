// The event queue: a binary heap in a plain array, so that it can be cloned as JSON. It is ordered by due time and then
// by sequence number, so events in the same millisecond run in the order in which they were scheduled.

export interface HeapEntry {
  atMs: number
  sequence: number
}

function precedes(a: HeapEntry, b: HeapEntry): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence)
}

/** Adds an item in logarithmic time. */
export function heapPush<T extends HeapEntry>(heap: T[], item: T): void {
  let index = heap.length
  heap.push(item)
  while (index > 0) {
    const parentIndex = (index - 1) >> 1
    const parent = heap[parentIndex] as T
    if (!precedes(item, parent)) break
    heap[index] = parent
    index = parentIndex
  }
  heap[index] = item
}

/** Removes and returns the earliest item, or undefined when the heap is empty; logarithmic time. */
export function heapPop<T extends HeapEntry>(heap: T[]): T | undefined {
  const first = heap[0]
  const last = heap.pop()
  if (first === undefined || last === undefined || heap.length === 0) return first
  let index = 0
  for (;;) {
    let childIndex = 2 * index + 1
    if (childIndex >= heap.length) break
    if (childIndex + 1 < heap.length && precedes(heap[childIndex + 1] as T, heap[childIndex] as T)) childIndex++
    if (!precedes(heap[childIndex] as T, last)) break
    heap[index] = heap[childIndex] as T
    index = childIndex
  }
  heap[index] = last
  return first
}

/** Removes an arbitrary item by rebuilding the heap, in O(n log n). Meant for rare use. */
export function heapRemove<T extends HeapEntry>(heap: T[], item: T): void {
  const rest = heap.filter(entry => entry !== item)
  heap.length = 0
  for (const entry of rest) heapPush(heap, entry)
}
