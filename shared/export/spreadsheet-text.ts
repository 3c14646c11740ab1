// Stops spreadsheets from converting user-entered text. For example, the second student called Jan is named `Jan 2`,
// which must not become a date.

/**
 * Languages whose month names a spreadsheet may recognise. In other scripts, months are numbered or are not used as
 * personal names.
 */
const LOCALES = ['en', 'es', 'de', 'fr', 'it', 'pt', 'nl', 'sv', 'da', 'nb', 'fi', 'pl', 'cs', 'tr']
/** The length of the shortest month abbreviation. */
const MONTH_LENGTH_MIN = 3
/**
 * Other words that occur in numbers, dates and times: the exponent, AM and PM, ISO 8601's T, and German "Mrz" (March).
 */
const VALUE_TOKENS = ['e', 'a', 'p', 'am', 'pm', 't', 'mrz']
const BOOLEAN_PATTERN = /^\s*(true|false|wahr|falsch|verdadero|falso|vrai|faux|vero|verdadeiro|waar|onwaar)\s*$/i

let months: readonly string[] | undefined

function isMonth(token: string): boolean {
  months ??= LOCALES.flatMap(locale => {
    const names = new Intl.DateTimeFormat(locale, { month: 'long', timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, month) => names.format(Date.UTC(2000, month)).toLowerCase())
  })
  return token.length >= MONTH_LENGTH_MIN && months.some(month => month.startsWith(token))
}

/**
 * Prefixes text with an apostrophe if a spreadsheet would parse it as a date, time, number or boolean: `3-4`, `007`,
 * `1e5`, `Julio 2`, `true`. Formulas are escaped separately by `csvChunks`.
 */
export function escapeSpreadsheetText(text: string): string {
  const tokens = text.toLowerCase().match(/\p{L}+/gu) ?? []
  const isValue = /\d/.test(text) && tokens.every(token => VALUE_TOKENS.includes(token) || isMonth(token))
  return isValue || BOOLEAN_PATTERN.test(text) ? `'${text}` : text
}
