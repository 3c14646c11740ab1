/** Returns the value of `key`. If there is none, stores and returns the result of `create`. */
export function getOrInsert<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  create: () => NoInfer<V>,
): V {
  let value = map.get(key)
  if (value === undefined) map.set(key, (value = create()))
  return value
}

/** Returns how many items satisfy `predicate`, by binary search. Those that do must come before all others. */
export function partitionPoint<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (predicate(items[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
