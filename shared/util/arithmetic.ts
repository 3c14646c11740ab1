/** Limits a value to the range from `min` to `max`. Returns `max` if the bounds cross. */
export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** Adds up the number that `valueOf` returns for each item. */
export const sumBy = <T>(items: readonly T[], valueOf: (item: T) => number): number =>
  items.reduce((total, item) => total + valueOf(item), 0)
