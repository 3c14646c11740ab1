/** Returns a table with the same keys, and the result of `map` for each value. */
export const mapValues = <T, R>(
  table: { readonly [key: string]: T },
  map: (value: T, key: string) => R,
): { readonly [key: string]: R } =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, map(value, key)]))
