/**
 * Returns a 1-minimal sublist that still passes `test`, by delta debugging (Zeller and Hildebrandt, "Simplifying and
 * isolating failure-inducing input", 2002). It tests ever smaller chunks and their complements, until removing any
 * single item fails the test. `items` itself is assumed to pass, and the order is preserved. `test` may also return
 * false for other reasons, such as an exhausted budget; the result is then the last list that passed.
 */
export function ddmin<T>(items: readonly T[], test: (subset: readonly T[]) => boolean): readonly T[] {
  if (items.length === 0 || test([])) return []
  let smallest = items
  let chunks = 2
  while (smallest.length >= 2) {
    const smaller = findSmaller(smallest, Math.min(chunks, smallest.length), test)
    if (smaller !== null) {
      chunks = smaller.source === 'chunk' ? 2 : Math.max(chunks - 1, 2)
      smallest = smaller.items
    } else {
      if (chunks >= smallest.length) break
      chunks = Math.min(chunks * 2, smallest.length)
    }
  }
  return smallest
}

/** Returns the first chunk that passes alone, or else the first complement of a chunk that passes, or null. */
function findSmaller<T>(
  items: readonly T[],
  chunks: number,
  test: (subset: readonly T[]) => boolean,
): { source: 'chunk' | 'rest'; items: readonly T[] } | null {
  const edge = (chunk: number): number => Math.floor((items.length * chunk) / chunks)
  for (let chunk = 0; chunk < chunks; chunk++) {
    const alone = items.slice(edge(chunk), edge(chunk + 1))
    if (test(alone)) return { source: 'chunk', items: alone }
  }
  // With two chunks, each is the other's complement and has already been tested.
  for (let chunk = 0; chunks > 2 && chunk < chunks; chunk++) {
    const rest = [...items.slice(0, edge(chunk)), ...items.slice(edge(chunk + 1))]
    if (test(rest)) return { source: 'rest', items: rest }
  }
  return null
}
