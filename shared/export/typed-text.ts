/** Text that somebody typed, kept from a spreadsheet's guesses: the second Jan of a class is `Jan 2`, and no date. */

/** Languages whose months a spreadsheet may know. Months in other scripts are numbers, or nobody's name. */
const LOCALES = ['en', 'es', 'de', 'fr', 'it', 'pt', 'nl', 'sv', 'da', 'nb', 'fi', 'pl', 'cs', 'tr']
/** No month is written with fewer letters. */
const MONTH_LETTERS_MIN = 3
/** What values have besides digits: an exponent, the halves of a day, the T of ISO 8601, a German March. */
const IN_VALUES = ['e', 'a', 'p', 'am', 'pm', 't', 'mrz']
const TRUTH = /^\s*(true|false|wahr|falsch|verdadero|falso|vrai|faux|vero|verdadeiro|waar|onwaar)\s*$/i

let months: readonly string[] | undefined

function isMonth(word: string): boolean {
  months ??= LOCALES.flatMap(locale => {
    const names = new Intl.DateTimeFormat(locale, { month: 'long', timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, month) => names.format(Date.UTC(2000, month)).toLowerCase())
  })
  return word.length >= MONTH_LETTERS_MIN && months.some(month => month.startsWith(word))
}

/**
 * A text for a cell, with an apostrophe in front where a spreadsheet would take it for a date, a time, a number or a
 * truth value: `3-4`, `007`, `1e5`, `Julio 2`, `true`. Formulas are the writer's business (`csvParts`).
 */
export function typedText(text: string): string {
  const words = text.toLowerCase().match(/\p{L}+/gu) ?? []
  const isValue = /\d/.test(text) && words.every(word => IN_VALUES.includes(word) || isMonth(word))
  return isValue || TRUTH.test(text) ? `'${text}` : text
}
