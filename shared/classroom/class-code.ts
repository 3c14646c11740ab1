import { CODE_ALPHABET, CODE_LENGTH } from './limits.ts'

/**
 * A class code as people write it: in any case and width, with the figures of their own script, with blanks between.
 */

const FIGURE = /\p{Nd}/u
/** What people and their programs put between the letters: blanks, dashes of any kind, and marks that nobody sees. */
const BETWEEN = /[\s\p{Pd}\p{Cf}\u30FC]/gu
/** Longer texts are not looked at. */
const TYPED_LENGTH_MAX = CODE_LENGTH * 4

/** The figures of a script stand in one row, from 0 to 9 (Unicode, chapter 4.6). Some rows follow each other. */
function valueOf(figure: string): string {
  const point = figure.codePointAt(0) ?? 0
  let zero = point
  while (FIGURE.test(String.fromCodePoint(zero - 1))) zero--
  return String((point - zero) % 10)
}

/** Full-width `ｈ` is `H` (NFKC), and Arabic `٥` is `5`. Only a to z become capitals: `ß` must not become `SS`. */
const folded = (typed: string): string =>
  typed
    .normalize('NFKC')
    .replace(BETWEEN, '')
    .replace(/\p{Nd}/gu, valueOf)
    .replace(/[a-z]/g, letter => letter.toUpperCase())

/** Whether a text is a class code, letter for letter. */
export const isCode = (text: string): boolean =>
  text.length === CODE_LENGTH && [...text].every(letter => CODE_ALPHABET.includes(letter))

/** The code that somebody typed; null when the text cannot be one. */
export function readCode(typed: string): string | null {
  const code = typed.length > TYPED_LENGTH_MAX ? '' : folded(typed)
  return isCode(code) ? code : null
}

/** Whether a text was meant as a code: six letters and figures, though some of them may stand in no code. */
export const looksLikeCode = (typed: string): boolean => /^[A-Z\d]{6}$/.test(folded(typed))

/** Of a pasted address of a class, the code; any other text as it is. */
const withoutAddress = (typed: string): string =>
  /[?&]code=(\w+)/.exec(typed)?.[1] ?? /[.:].*[/#](\w{6})\/?(?:[?#]\S*)?\s*$/.exec(typed)?.[1] ?? typed

/** As much of a code as has been typed or pasted so far. What stands in no code is left out. */
export const cleanCode = (typed: string): string =>
  [...folded(withoutAddress(typed))]
    .filter(letter => CODE_ALPHABET.includes(letter))
    .slice(0, CODE_LENGTH)
    .join('')

/** Letters that `cleanCode` leaves out, each once, and why. */
export interface LeftOut {
  why: 'lookAlike' | 'otherScript'
  letters: string
}

/** What to tell whoever typed this; null when no letter of it is lost. */
export function leftOut(typed: string): LeftOut | null {
  const all = [...new Set(folded(withoutAddress(typed)))].join('')
  const foreign = all.match(/(?![A-Z])[\p{L}\p{M}]/gu)
  const alike = all.match(/[0O1IL]/g)
  if (foreign !== null) return { why: 'otherScript', letters: foreign.slice(0, CODE_LENGTH).join('') }
  return alike === null ? null : { why: 'lookAlike', letters: alike.join('') }
}
