// Formatting of lists, times and percentages, shared by the pages, the server and the simulation. Each format is
// defined once, and intentional variants are named styles.

/** Joins names in English, alike in every engine: `A`, `A and B`, `A, B and C`. A page uses a message instead. */
export const formatList = (names: readonly string[], conjunction: 'and' | 'or' = 'and'): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${conjunction} ${names[names.length - 1]}`

/** A message may begin with marks of its direction: see `direction.ts`. */
const FIRST_LETTER = /^[\u200E\u2068]*./

/** Capitalises the first letter. */
export const capitalize = (text: string): string => text.replace(FIRST_LETTER, first => first.toUpperCase())

/** Puts the first letter in lower case, so that a sentence can continue another. */
export const uncapitalize = (text: string): string => text.replace(FIRST_LETTER, first => first.toLowerCase())

/** Formats such as `1:10`, `01:10`, `01:10.3` and `01:10.345`, respectively. */
export const CLOCK_STYLES = ['m:ss', 'mm:ss', 'mm:ss.t', 'mm:ss.ttt'] as const
export type ClockStyle = (typeof CLOCK_STYLES)[number]

/** Formats a time within a round. Rounds down, so that a time is never shown before it is reached. */
export function formatClock(ms: number, style: ClockStyle = 'mm:ss.t'): string {
  const wholeMs = Math.max(0, Math.floor(ms))
  const digits = (value: number, width: number): string => String(value).padStart(width, '0')
  const [minutes = '', , decimals = ''] = style.split(/[:.]/)
  const fraction = decimals === '' ? '' : `.${digits(wholeMs % 1_000, 3).slice(0, decimals.length)}`
  return `${digits(Math.floor(wholeMs / 60_000), minutes.length)}:${digits(Math.floor(wholeMs / 1_000) % 60, 2)}${fraction}`
}

/** Formats a duration as `1:11`. Rounds up, so that a countdown shows `0:00` only when it is over. */
export const formatDuration = (ms: number): string => formatClock(Math.ceil(ms / 1_000) * 1_000, 'm:ss')

/**
 * The precision of a number of seconds.
 * - `short`: one decimal unless it is zero (`2.5`, `12`).
 * - `tenths`: always one decimal (`12.0`).
 * - `whole`: the nearest integer (`12`).
 * - `left`: rounded up to an integer, for a countdown.
 * - `running`: one decimal below ten seconds and never negative (`9.5`, `12`), for a value that is counting up.
 * - `hundredths`: up to two decimals (`2.55`).
 * - `exact`: up to three decimals (`12.345`).
 */
export const SECONDS_STYLES = ['short', 'tenths', 'whole', 'left', 'running', 'hundredths', 'exact'] as const
export type SecondsStyle = (typeof SECONDS_STYLES)[number]

/** Formats milliseconds as seconds with the unit: `2.5 s`. */
export const formatSecondsWithUnit = (ms: number, style?: SecondsStyle): string => `${formatSeconds(ms, style)} s`

/** Formats milliseconds as a number of seconds, with a decimal point and without the unit. */
export function formatSeconds(ms: number, style: SecondsStyle = 'short'): string {
  switch (style) {
    case 'short':
      return String(Math.round(ms / 100) / 10)
    case 'tenths':
      return (Math.round(ms / 100) / 10).toFixed(1)
    case 'whole':
      return String(Math.round(ms / 1_000))
    case 'left':
      return String(Math.max(0, Math.ceil(ms / 1_000)))
    case 'running':
      return formatSeconds(Math.max(0, ms), ms < 10_000 ? 'tenths' : 'whole')
    case 'hundredths':
      return String(Math.round(ms / 10) / 100)
    case 'exact':
      return String(ms / 1_000)
  }
}

/**
 * Formats a fraction from 0 to 1 as a percentage without the % sign: `95.1`. If `round` is `down`, a fraction just
 * below 1 is never shown as 100.
 */
export function formatPercent(share: number, decimals = 1, round: 'nearest' | 'down' = 'nearest'): string {
  const unit = 10 ** decimals
  return (round === 'down' ? Math.floor(share * 100 * unit) / unit : share * 100).toFixed(decimals)
}
