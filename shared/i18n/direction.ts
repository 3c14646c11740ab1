// The direction of text. The layout always runs from left to right. In a right-to-left language, each piece of text
// takes the direction of its first letter, so that a translation and the English in its gaps are both in order.

/** The living scripts that run from right to left, by their ISO 15924 codes. */
const RIGHT_TO_LEFT_SCRIPTS = ['Adlm', 'Arab', 'Hebr', 'Mand', 'Nkoo', 'Rohg', 'Syrc', 'Thaa']
const RIGHT_TO_LEFT_LETTER = new RegExp(RIGHT_TO_LEFT_SCRIPTS.map(script => `\\p{sc=${script}}`).join('|'), 'u')

/** Returns whether the likely script of a language runs from right to left. Throws if the tag is not valid. */
export const isRightToLeft = (language: string): boolean =>
  RIGHT_TO_LEFT_SCRIPTS.includes(new Intl.Locale(language).maximize().script ?? '')

/**
 * Returns the invisible mark that counts as a letter of a text's direction, or '' if it has no letters. Any
 * right-to-left letter decides, because such a text often has Latin names too.
 */
export function directionMarkOf(text: string): string {
  if (RIGHT_TO_LEFT_LETTER.test(text)) return '\u200F'
  return /\p{L}/u.test(text) ? '\u200E' : ''
}

/** Makes a text take the direction of its first letter on a canvas, where no style sheet can. */
export const isolateDirection = (text: string): string =>
  RIGHT_TO_LEFT_LETTER.test(text) ? `\u2068${text}\u2069` : text
