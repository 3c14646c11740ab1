import { CODE_ALPHABET, CODE_LENGTH } from './limits.ts'

/**
 * Normalises class codes as people type or paste them: in any case or character width, with digits of any script, and
 * with separators.
 */

const DIGIT = /\p{Nd}/u
/** Separators to ignore: whitespace, all kinds of dashes, and invisible format characters. */
const BETWEEN = /[\s\p{Pd}\p{Cf}\u30FC]/gu
/** `parseClassCode` rejects longer input without normalising it. */
const TYPED_LENGTH_MAX = CODE_LENGTH * 4

/**
 * Converts a digit of any script to ASCII. Each script's digits are contiguous from 0 to 9 (Unicode, chapter 4.6). Some
 * of these runs are adjacent, hence the modulo.
 */
function valueOf(digit: string): string {
  const point = digit.codePointAt(0) ?? 0
  let zero = point
  while (DIGIT.test(String.fromCodePoint(zero - 1))) zero--
  return String((point - zero) % 10)
}

/**
 * Maps full-width `ｈ` to `H` (NFKC) and Arabic `٥` to `5`. Only a to z are upper-cased, so `ß` does not become `SS`.
 */
const folded = (typed: string): string =>
  typed
    .normalize('NFKC')
    .replace(BETWEEN, '')
    .replace(/\p{Nd}/gu, valueOf)
    .replace(/[a-z]/g, char => char.toUpperCase())

/** Returns true if `text` is a well-formed class code without any normalisation. */
export const isCode = (text: string): boolean =>
  text.length === CODE_LENGTH && [...text].every(char => CODE_ALPHABET.includes(char))

/** Normalises a typed code. Returns null if the result is not a well-formed code. */
export function readCode(typed: string): string | null {
  const code = typed.length > TYPED_LENGTH_MAX ? '' : folded(typed)
  return isCode(code) ? code : null
}

/** Returns true if `typed` normalises to six letters and digits, even ones outside the code alphabet. */
export const looksLikeCode = (typed: string): boolean => /^[A-Z\d]{6}$/.test(folded(typed))

/** Extracts the code from a pasted class URL. Returns any other text unchanged. */
const withoutAddress = (typed: string): string =>
  /[?&]code=(\w+)/.exec(typed)?.[1] ?? /[.:].*[/#](\w{6})\/?(?:[?#]\S*)?\s*$/.exec(typed)?.[1] ?? typed

/** Returns the partial code typed or pasted so far, without characters outside the code alphabet. */
export const cleanCode = (typed: string): string =>
  [...folded(withoutAddress(typed))]
    .filter(char => CODE_ALPHABET.includes(char))
    .slice(0, CODE_LENGTH)
    .join('')

/** The distinct characters that `cleanCode` drops, and the reason. */
export interface LeftOut {
  why: 'lookAlike' | 'otherScript'
  chars: string
}

/** Returns the characters that the user should be warned about, or null if `cleanCode` drops no letter or digit. */
export function leftOut(typed: string): LeftOut | null {
  const all = [...new Set(folded(withoutAddress(typed)))].join('')
  const foreign = all.match(/(?![A-Z])[\p{L}\p{M}]/gu)
  const alike = all.match(/[0O1IL]/g)
  if (foreign !== null) return { why: 'otherScript', chars: foreign.slice(0, CODE_LENGTH).join('') }
  return alike === null ? null : { why: 'lookAlike', chars: alike.join('') }
}
