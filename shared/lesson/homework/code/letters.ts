import type { Bit } from './bits.ts'

/**
 * Bits as a text that survives chats, mail and being read aloud: Crockford's Base32 (crockford.com/base32.html) between
 * two words, with a checksum. Only letters and digits count, in either case: a mail may wrap the text and quote it.
 */

/** Without I, L and O, which are read as 1, 1 and 0, and without U. */
export const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const BITS_PER_LETTER = 5
/** Both have letters that the alphabet lacks, and neither is a word that a mail around them would have. */
const OPENING = 'NSPLIT'
const CLOSING = 'TILPSN'
/** Letters between two spaces, where a line may break. */
const GROUP = 10
/** Letters of the longest code: a long round and several worksheets that are filled to their limits. */
export const LETTERS_MAX = 60_000

/**
 * CRC-30/CDMA. Like every CRC it finds all damage within as many bits as it has: one changed letter, and two neighbours
 * that changed places, always. Other damage slips through once in 2^30 times. It stops no forger.
 */
const CRC = { width: 30, polynomial: 0x2030_b9c7, mask: 0x3fff_ffff }
const CRC_LETTERS = CRC.width / BITS_PER_LETTER

/** What happened to a text on its way. */
export type Damage = { code: 'cut-off'; at: 'beginning' | 'end' } | { code: 'changed' } | { code: 'too-long' }
export type Unwrapped = { ok: true; bits: readonly Bit[] } | { ok: false; refusal: Damage }

function bitsOf(letters: string): Bit[] {
  const bits: Bit[] = []
  for (const letter of letters) {
    const value = ALPHABET.indexOf(letter)
    for (let place = BITS_PER_LETTER - 1; place >= 0; place--) bits.push(((value >> place) & 1) === 0 ? 0 : 1)
  }
  return bits
}

/** The last letter is filled up with zeros. */
function lettersOf(bits: readonly Bit[]): string {
  let letters = ''
  for (let from = 0; from < bits.length; from += BITS_PER_LETTER) {
    let value = 0
    for (let place = 0; place < BITS_PER_LETTER; place++) value = 2 * value + (bits[from + place] ?? 0)
    letters += ALPHABET.charAt(value)
  }
  return letters
}

function checksumOf(bits: readonly Bit[]): string {
  let rest = CRC.mask
  for (const bit of bits) rest = ((rest << 1) & CRC.mask) ^ (rest >>> (CRC.width - 1) === bit ? 0 : CRC.polynomial)
  rest ^= CRC.mask
  return lettersOf(Array.from({ length: CRC.width }, (_, at) => (((rest >>> (CRC.width - 1 - at)) & 1) === 0 ? 0 : 1)))
}

/** The text of some bits. Up to four zeros are added at their end. */
export function wrap(bits: readonly Bit[]): string {
  const content = lettersOf(bits)
  const letters = content + checksumOf(bitsOf(content))
  const groups = Array.from({ length: Math.ceil(letters.length / GROUP) }, (_, at) =>
    letters.slice(at * GROUP, (at + 1) * GROUP),
  )
  return [OPENING, ...groups, CLOSING].join(' ')
}

const bare = (text: string): string => text.replaceAll(/[^0-9a-z]/gi, '').toUpperCase()

/**
 * The codes in a text, in order, without what stands between them. One that lacks its beginning or its end is among
 * them, so that it is refused and not overlooked.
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

/** The bits of one code, as `wrap` or `codesIn` gives it, or what is wrong with it. Never throws. */
export function unwrap(code: string): Unwrapped {
  const text = bare(code)
  if (!text.startsWith(OPENING)) return { ok: false, refusal: { code: 'cut-off', at: 'beginning' } }
  if (!text.endsWith(CLOSING)) return { ok: false, refusal: { code: 'cut-off', at: 'end' } }
  const letters = text.slice(OPENING.length, -CLOSING.length).replaceAll('O', '0').replaceAll(/[IL]/g, '1')
  if (letters.length > LETTERS_MAX) return { ok: false, refusal: { code: 'too-long' } }
  const bits = bitsOf(letters.slice(0, -CRC_LETTERS))
  return !letters.includes('U') && checksumOf(bits) === letters.slice(-CRC_LETTERS)
    ? { ok: true, bits }
    : { ok: false, refusal: { code: 'changed' } }
}
