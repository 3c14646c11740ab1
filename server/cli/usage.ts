/** Invalid arguments, or a file that cannot be read or written. Reported as one line on stderr, with exit status 2. */
export class UsageError extends Error {
  override name = 'UsageError'

  constructor(message: string) {
    // File names and options in the message may contain control characters.
    super(message.replace(/\p{Cc}+/gu, '?'))
  }
}

/** Parses an option's value as an integer from `min` to `max`, inclusive. Throws `UsageError` otherwise. */
export function parseInteger(option: string, text: string, min: number, max: number): number {
  const value = /^[0-9]+$/.test(text) ? Number(text) : NaN
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value
  throw new UsageError(`--${option} must be a whole number from ${min} to ${max}, not ${JSON.stringify(text)}.`)
}

/** Returns `text` if it is one of `names`. Throws `UsageError` otherwise. */
export function parseChoice<T extends string>(option: string, text: string, names: readonly T[]): T {
  const match = names.find(name => name === text)
  if (match === undefined)
    throw new UsageError(`--${option} must be one of ${names.join(', ')}; not ${JSON.stringify(text)}.`)
  return match
}
