import { parseArgs } from 'node:util'
import type { ParseArgsConfig } from 'node:util'

/** Invalid arguments, or a file that cannot be read or written. Reported as one line on stderr, with exit status 2. */
export class UsageError extends Error {
  override name = 'UsageError'

  constructor(message: string) {
    // File names and options in the message may contain control characters.
    super(message.replace(/\p{Cc}+/gu, '?'))
  }
}

type Options = NonNullable<ParseArgsConfig['options']>

/**
 * Calls `parseArgs` in strict mode, allowing at most `positionals` positional arguments. Throws a one-line
 * `UsageError`.
 */
export function parseOptions<const O extends Options>(
  args: readonly string[],
  options: O,
  positionals: number,
): ReturnType<typeof parseArgs<{ args: string[]; options: O; allowPositionals: true; strict: true }>> {
  let parsed: ReturnType<typeof parseArgs<{ args: string[]; options: O; allowPositionals: true; strict: true }>>
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true, strict: true })
  } catch (error) {
    throw new UsageError(formatParseError(error instanceof Error ? error.message : 'The arguments cannot be parsed'))
  }
  if (parsed.positionals.length > positionals)
    throw new UsageError(
      `Unexpected argument ${JSON.stringify(parsed.positionals[positionals])}. ${positionals === 0 ? 'No file is expected.' : 'One file is expected.'}`,
    )
  return parsed
}

/**
 * Shortens an error from `parseArgs` to its first sentence. If an option's value is missing or looks like an option,
 * explains how to write it instead.
 */
function formatParseError(message: string): string {
  const [, option] = /^Option '(?:-\w, )?--([\w-]+).*argument (?:missing|is ambiguous)/.exec(message) ?? []
  return option === undefined
    ? (message.split(/\.\s/)[0] ?? message).replace(/\.?$/, '.')
    : `--${option} needs a value; one that begins with a dash is written --${option}=-1, with an equals sign.`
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

/** Parses `--locale`, which defaults to the system locale. Throws `UsageError` for an unsupported one. */
export function parseLocale(text: string | undefined): string {
  if (text === undefined) return new Intl.NumberFormat().resolvedOptions().locale
  if (/^[a-z]{2,3}(?:-[a-z]{2}|-\d{3})?$/i.test(text) && Intl.NumberFormat.supportedLocalesOf(text).length > 0)
    return text
  throw new UsageError(`--locale must be a language such as en, es or es-MX, not ${JSON.stringify(text)}.`)
}
