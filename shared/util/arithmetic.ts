/** Limits a value to the range from `min` to `max`. Returns `max` if the bounds cross. */
export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))
