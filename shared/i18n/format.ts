/**
 * Lists, times and shares as text, for all pages, the server and the simulation. Each is written here once; where two
 * places write it differently on purpose, the difference has a name.
 */

/** Names as a sentence lists them: `A`, `A and B`, `A, B and C`; or with the word of another language or meaning. */
export const and = (names: readonly string[], last: 'and' | 'or' | 'y' = 'and'): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${last} ${names[names.length - 1]}`

/** A text that begins a sentence. */
export const capital = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`

/** A name such as `c2-7`, or a number with its unit, that stays on one line where there is little room. */
export const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0').replaceAll('-', '-\u2060')

/** `1:10`, `01:10`, `01:10.3` and `01:10.345`. */
export type ClockStyle = 'm:ss' | 'mm:ss' | 'mm:ss.t' | 'mm:ss.ttt'

/** A moment of a round as a clock shows it: never rounded up, so that nothing is told before its time. */
export function clockText(ms: number, style: ClockStyle = 'mm:ss.t'): string {
  const wholeMs = Math.max(0, Math.floor(ms))
  const digits = (value: number, width: number): string => String(value).padStart(width, '0')
  const [minutes = '', , decimals = ''] = style.split(/[:.]/)
  const fraction = decimals === '' ? '' : `.${digits(wholeMs % 1_000, 3).slice(0, decimals.length)}`
  return `${digits(Math.floor(wholeMs / 60_000), minutes.length)}:${digits(Math.floor(wholeMs / 1_000) % 60, 2)}${fraction}`
}

/** A length of time as a clock shows it, `1:11`: rounded up, so that a countdown says `0:00` only once it is over. */
export const lengthText = (ms: number): string => clockText(Math.ceil(ms / 1_000) * 1_000, 'm:ss')

/**
 * How exactly seconds are told. `short`: with a tenth where there is one, `2.5` and `12`. `tenths`: always with one,
 * `12.0`. `whole`: `12`. `left`: whole and rounded up, for a countdown. `running`: for what is watched as it grows,
 * with a tenth below ten seconds, `9.5` and `12`, and never below none. `hundredths`: as many as there are, `2.55`.
 * `exact`: to the ms, `12.345`.
 */
export type SecondsStyle = 'short' | 'tenths' | 'whole' | 'left' | 'running' | 'hundredths' | 'exact'

/** Milliseconds as a number of seconds. `point`: what stands before decimals, in Spanish a comma. */
export function inSeconds(ms: number, style: SecondsStyle = 'short', point: '.' | ',' = '.'): string {
  return secondsIn(ms, style).replace('.', point)
}

/** The same with its unit: `2.5 s`. */
export const secondsText = (ms: number, style?: SecondsStyle, point?: '.' | ','): string =>
  `${inSeconds(ms, style, point)} s`

function secondsIn(ms: number, style: SecondsStyle): string {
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
      return secondsIn(Math.max(0, ms), ms < 10_000 ? 'tenths' : 'whole')
    case 'hundredths':
      return String(Math.round(ms / 10) / 100)
    case 'exact':
      return String(ms / 1_000)
  }
}

/** A share of 0 to 1 as a number of hundredths: `95.1`. `down`: what is not all is never told as 100. */
export function inPercent(share: number, decimals = 1, round: 'nearest' | 'down' = 'nearest'): string {
  const unit = 10 ** decimals
  return (round === 'down' ? Math.floor(share * 100 * unit) / unit : share * 100).toFixed(decimals)
}

/** A count on its way to what is needed: `2 of 3`. Beyond that the count alone, since `4 of 3` looks broken. */
export const ofNeeded = (count: number, needed: number, of: 'of' | 'de' = 'of'): string =>
  count > needed ? String(count) : `${count} ${of} ${needed}`
