import type { Bit } from './bits.ts'

/**
 * Encodes bits as text that survives chat, e-mail and dictation: Crockford's Base32 (crockford.com/base32.html) with a
 * checksum, between two markers. Only letters and digits are significant, in either case, so the text may be wrapped or
 * quoted.
 */

/** Omits U, and also I, L and O, which are read as 1, 1 and 0. */
export const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const BITS_PER_CHAR = 5
/** Both markers contain letters outside the alphabet, and are unlikely to occur in the surrounding text. */
const OPENING = 'NSPLIT'
const CLOSING = 'TILPSN'
/** Characters between spaces, which allow line breaks. */
const GROUP = 10
/** Maximum length of a code: enough for a long round and several full worksheets. */
export const CODE_CHARS_MAX = 60_000

/**
 * CRC-30/CDMA. It detects every burst error of up to 30 bits, including one changed character or two swapped
 * neighbours. Other errors go undetected with probability 2^-30. It does not prevent forgery.
 */
const CRC = { width: 30, polynomial: 0x2030_b9c7, mask: 0x3fff_ffff }
const CRC_CHARS = CRC.width / BITS_PER_CHAR

/** How a code was damaged in transit. */
export type Damage = { code: 'cut-off'; at: 'beginning' | 'end' } | { code: 'changed' } | { code: 'too-long' }
export type Unwrapped = { ok: true; bits: readonly Bit[] } | { ok: false; refusal: Damage }

function bitsOf(chars: string): Bit[] {
  const bits: Bit[] = []
  for (const char of chars) {
    const value = ALPHABET.indexOf(char)
    for (let place = BITS_PER_CHAR - 1; place >= 0; place--) bits.push(((value >> place) & 1) === 0 ? 0 : 1)
  }
  return bits
}

/** Pads the last character with zero bits. */
function encodeBase32(bits: readonly Bit[]): string {
  let chars = ''
  for (let from = 0; from < bits.length; from += BITS_PER_CHAR) {
    let value = 0
    for (let place = 0; place < BITS_PER_CHAR; place++) value = 2 * value + (bits[from + place] ?? 0)
    chars += ALPHABET.charAt(value)
  }
  return chars
}

function checksumOf(bits: readonly Bit[]): string {
  let rest = CRC.mask
  for (const bit of bits) rest = ((rest << 1) & CRC.mask) ^ (rest >>> (CRC.width - 1) === bit ? 0 : CRC.polynomial)
  rest ^= CRC.mask
  return encodeBase32(
    Array.from({ length: CRC.width }, (_, at) => (((rest >>> (CRC.width - 1 - at)) & 1) === 0 ? 0 : 1)),
  )
}

/** Encodes bits as a code. Up to four zero bits are appended as padding. */
export function wrap(bits: readonly Bit[]): string {
  const content = encodeBase32(bits)
  const chars = content + checksumOf(bitsOf(content))
  const groups = Array.from({ length: Math.ceil(chars.length / GROUP) }, (_, at) =>
    chars.slice(at * GROUP, (at + 1) * GROUP),
  )
  return [OPENING, ...groups, CLOSING].join(' ')
}

const bare = (text: string): string => text.replaceAll(/[^0-9a-z]/gi, '').toUpperCase()

/**
 * Extracts all codes from a text, in order. A code without its start or end marker is included, so that it is rejected
 * and not silently ignored.
 */
export function codesIn(text: string): string[] {
  const [before = '', ...opened] = bare(text).split(OPENING)
  const headless = (rest: string): string[] => Array.from({ length: rest.split(CLOSING).length - 1 }, () => CLOSING)
  return [
    ...headless(before),
    ...opened.flatMap(part => {
      const closedAt = part.indexOf(CLOSING)
      const end = closedAt < 0 ? part.length : closedAt + CLOSING.length
      return [OPENING + part.slice(0, end), ...headless(part.slice(end))]
    }),
  ]
}

/** Decodes a code from `wrapCode` or `findCodes`, or reports its damage. Never throws. */
export function unwrap(code: string): Unwrapped {
  const text = bare(code)
  if (!text.startsWith(OPENING)) return { ok: false, refusal: { code: 'cut-off', at: 'beginning' } }
  if (!text.endsWith(CLOSING)) return { ok: false, refusal: { code: 'cut-off', at: 'end' } }
  const chars = text.slice(OPENING.length, -CLOSING.length).replaceAll('O', '0').replaceAll(/[IL]/g, '1')
  if (chars.length > CODE_CHARS_MAX) return { ok: false, refusal: { code: 'too-long' } }
  const bits = bitsOf(chars.slice(0, -CRC_CHARS))
  return !chars.includes('U') && checksumOf(bits) === chars.slice(-CRC_CHARS)
    ? { ok: true, bits }
    : { ok: false, refusal: { code: 'changed' } }
}
