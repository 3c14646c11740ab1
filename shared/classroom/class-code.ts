// Normalises class codes as people type or paste them: in any case or character width, with digits of any script, and
// with separators.

import { CODE_ALPHABET, CODE_LENGTH } from './limits.ts'

const DIGIT = /\p{Nd}/u
/** Separators to ignore: whitespace, all kinds of dashes, and invisible format characters. */
const SEPARATORS = /[\s\p{Pd}\p{Cf}\u30FC]/gu
/** `parseClassCode` rejects longer input without normalising it. */
const TYPED_LENGTH_MAX = CODE_LENGTH * 4

/**
 * Converts a digit of any script to ASCII. Each script's digits are contiguous from 0 to 9 (Unicode, chapter 4.6). Some
 * of these runs are adjacent, hence the modulo.
 */
function toAsciiDigit(digit: string): string {
  const point = digit.codePointAt(0) ?? 0
  let zero = point
  while (DIGIT.test(String.fromCodePoint(zero - 1))) zero--
  return String((point - zero) % 10)
}

/**
 * Maps full-width `ｈ` to `H` (NFKC) and Arabic `٥` to `5`. Only a to z are upper-cased, so `ß` does not become `SS`.
 */
const normalizeCode = (typed: string): string =>
  typed
    .normalize('NFKC')
    .replace(SEPARATORS, '')
    .replace(/\p{Nd}/gu, toAsciiDigit)
    .replace(/[a-z]/g, char => char.toUpperCase())

/** Returns true if `text` is a well-formed class code without any normalisation. */
export const isClassCode = (text: string): boolean =>
  text.length === CODE_LENGTH && [...text].every(char => CODE_ALPHABET.includes(char))

/** Normalises a typed code. Returns null if the result is not a well-formed code. */
export function parseClassCode(typed: string): string | null {
  const code = typed.length > TYPED_LENGTH_MAX ? '' : normalizeCode(typed)
  return isClassCode(code) ? code : null
}

/** Returns true if `typed` normalises to six letters and digits, even ones outside the code alphabet. */
export const looksLikeCode = (typed: string): boolean => /^[A-Z\d]{6}$/.test(normalizeCode(typed))

/** Extracts the code from a pasted class URL. Returns any other text unchanged. */
const extractCodeFromUrl = (typed: string): string =>
  /[?&]code=(\w+)/.exec(typed)?.[1] ?? /[.:].*[/#](\w{6})\/?(?:[?#]\S*)?\s*$/.exec(typed)?.[1] ?? typed

/** Returns the partial code typed or pasted so far, without characters outside the code alphabet. */
export const extractPartialCode = (typed: string): string =>
  [...normalizeCode(extractCodeFromUrl(typed))]
    .filter(char => CODE_ALPHABET.includes(char))
    .slice(0, CODE_LENGTH)
    .join('')

/** The distinct characters that `extractPartialCode` drops, and the reason. */
export interface DroppedChars {
  reason: 'lookAlike' | 'otherScript'
  chars: string
}

/**
 * Returns the characters that the user should be warned about, or null if `extractPartialCode` drops no letter or
 * digit.
 */
export function findDroppedChars(typed: string): DroppedChars | null {
  const all = [...new Set(normalizeCode(extractCodeFromUrl(typed)))].join('')
  const foreign = all.match(/(?![A-Z])[\p{L}\p{M}]/gu)
  const lookAlikes = all.match(/[0O1IL]/g)
  if (foreign !== null) return { reason: 'otherScript', chars: foreign.slice(0, CODE_LENGTH).join('') }
  return lookAlikes === null ? null : { reason: 'lookAlike', chars: lookAlikes.join('') }
}
