// Encodes bits as text that survives chat, e-mail and dictation: Crockford's Base32 (crockford.com/base32.html) with a
// checksum, between two markers. Only letters and digits are significant, in either case, so the text may be wrapped or
// quoted.

import type { Bit } from './bits.ts'

/** Omits U, and also I, L and O, which are read as 1, 1 and 0. */
export const BASE32_ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const BITS_PER_CHAR = 5
/** Both markers contain letters outside the alphabet, and are unlikely to occur in the surrounding text. */
export const START_MARKER = 'NSPLIT'
export const END_MARKER = 'TILPSN'
/** Characters between spaces, which allow line breaks. */
export const GROUP_LENGTH = 10
/** Maximum length of a code: enough for a long round and several full worksheets. */
export const CODE_CHARS_MAX = 60_000

/**
 * CRC-30/CDMA. It detects every burst error of up to 30 bits, including one changed character or two swapped
 * neighbours. Other errors go undetected with probability 2^-30. It does not prevent forgery.
 */
const CRC = { width: 30, polynomial: 0x2030_b9c7, mask: 0x3fff_ffff }
const CRC_CHARS = CRC.width / BITS_PER_CHAR

/** How a code was damaged in transit. */
export type CodeDamage = { code: 'cut-off'; at: 'beginning' | 'end' } | { code: 'changed' } | { code: 'too-long' }
export type UnwrapResult = { ok: true; bits: readonly Bit[] } | { ok: false; refusal: CodeDamage }

function decodeBase32(chars: string): Bit[] {
  const bits: Bit[] = []
  for (const char of chars) {
    const value = BASE32_ALPHABET.indexOf(char)
    for (let bitIndex = BITS_PER_CHAR - 1; bitIndex >= 0; bitIndex--) bits.push(((value >> bitIndex) & 1) === 0 ? 0 : 1)
  }
  return bits
}

/** Pads the last character with zero bits. */
function encodeBase32(bits: readonly Bit[]): string {
  let chars = ''
  for (let from = 0; from < bits.length; from += BITS_PER_CHAR) {
    let value = 0
    for (let bitIndex = 0; bitIndex < BITS_PER_CHAR; bitIndex++) value = 2 * value + (bits[from + bitIndex] ?? 0)
    chars += BASE32_ALPHABET.charAt(value)
  }
  return chars
}

function checksumOf(bits: readonly Bit[]): string {
  let remainder = CRC.mask
  for (const bit of bits)
    remainder = ((remainder << 1) & CRC.mask) ^ (remainder >>> (CRC.width - 1) === bit ? 0 : CRC.polynomial)
  remainder ^= CRC.mask
  return encodeBase32(
    Array.from({ length: CRC.width }, (_, index) => (((remainder >>> (CRC.width - 1 - index)) & 1) === 0 ? 0 : 1)),
  )
}

/** Encodes bits as a code. Up to four zero bits are appended as padding. */
export function wrapCode(bits: readonly Bit[]): string {
  const content = encodeBase32(bits)
  const chars = content + checksumOf(decodeBase32(content))
  const groups = Array.from({ length: Math.ceil(chars.length / GROUP_LENGTH) }, (_, index) =>
    chars.slice(index * GROUP_LENGTH, (index + 1) * GROUP_LENGTH),
  )
  return [START_MARKER, ...groups, END_MARKER].join(' ')
}

/** Keeps only the letters and digits, in upper case. */
export const normalizeCode = (text: string): string => text.replaceAll(/[^0-9a-z]/gi, '').toUpperCase()

/** Decodes a code from `wrapCode` or `CodeFinder`, or reports its damage. Never throws. */
export function unwrapCode(code: string): UnwrapResult {
  const text = normalizeCode(code)
  if (!text.startsWith(START_MARKER)) return { ok: false, refusal: { code: 'cut-off', at: 'beginning' } }
  if (!text.endsWith(END_MARKER)) return { ok: false, refusal: { code: 'cut-off', at: 'end' } }
  const chars = text.slice(START_MARKER.length, -END_MARKER.length).replaceAll('O', '0').replaceAll(/[IL]/g, '1')
  if (chars.length > CODE_CHARS_MAX) return { ok: false, refusal: { code: 'too-long' } }
  const bits = decodeBase32(chars.slice(0, -CRC_CHARS))
  return !chars.includes('U') && checksumOf(bits) === chars.slice(-CRC_CHARS)
    ? { ok: true, bits }
    : { ok: false, refusal: { code: 'changed' } }
}
