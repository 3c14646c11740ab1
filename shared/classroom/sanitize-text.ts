/**
 * Sanitises typed text that other users will see. It keeps what each script needs, and removes characters that are
 * invisible, reorder text or stack up over other lines. The landing page loads this module, also in old browsers, so it
 * uses neither `Intl.Segmenter` nor Unicode tables.
 */

const scriptClass = (codes: string): string => `[${codes.replace(/(\w+) ?/g, '\\p{sc=$1}')}]`

/** Scripts (ISO 15924 codes) in which ZWJ and ZWNJ are part of the spelling (UTS #39, 3.1.1.1). */
const JOINING = scriptClass('Arab Syrc Nkoo Adlm Mong Deva Beng Guru Gujr Orya Taml Telu Knda Mlym Sinh Khmr Mymr')
/** Invisible characters, in the contexts where they change the shape of their neighbours. */
const SHAPING = [
  String.raw`(?<=${JOINING}\p{M}*)[\u200c\u200d]`,
  // Variation selectors for Mongolian letters, and for ideographs as used in Japanese family names.
  String.raw`(?<=[\u1820-\u18aa])[\u180b-\u180f]`,
  String.raw`(?<=\p{sc=Han})\p{Variation_Selector}`,
  // Emoji (UTS #51): presentation selectors, keycaps, ZWJ sequences and subdivision flags.
  String.raw`(?<=\p{ExtPict})[\ufe0e\ufe0f]`,
  String.raw`(?<=[\d#*])\ufe0f(?=\u20e3)`,
  String.raw`(?<=\p{ExtPict}[\ufe0f\p{Emoji_Modifier}]?)\u200d(?=\p{ExtPict})`,
  String.raw`(?<=\u{1f3f4})[\u{e0061}-\u{e007a}]{5}\u{e007f}`,
]
/** Control, format, private-use, unassigned and ignorable characters. Group 1 captures those that `SHAPING` allows. */
const INVISIBLE = new RegExp(String.raw`(${SHAPING.join('|')})|[\p{C}\p{Default_Ignorable_Code_Point}]`, 'gu')
/** Whitespace and characters that look blank: Hangul fillers, the empty Braille cell and the null notehead. */
const BLANKS = /[\p{White_Space}\u115f\u1160\u3164\uffa0\u2800\u{1d159}]+/gu

/** Everything except CJK compatibility ideographs. Family names use those forms, and NFC would replace them. */
const NORMALIZABLE = /[^\uf900-\ufaff\u{2f800}-\u{2fa1f}]+/gu

/** Scripts that write most of a syllable as combining marks, and scripts that use marks only for accents. */
const STACKING = new RegExp(scriptClass('Mymr Tibt Lana'), 'u')
const ACCENTED = new RegExp(scriptClass('Latn Grek Cyrl Hani Hira Kana Hang Zyyy'), 'u')
/** Maximum combining marks on one letter. Pointed Hebrew needs up to five, and the tallest Tibetan stack eight. */
const COMBINING_MARKS_MAX = { accented: 2, usual: 5, stacking: 8 } as const
/** Runs of marks after two generic combining marks, as in "Zalgo" text. Group 1 captures the first two. */
const STACKED_MARKS = /((?:[\u0300-\u036f]|[\u1ab0-\u1aff]|[\u1dc0-\u1dff]|[\u20d0-\u20ff]){2})\p{M}+/gu

function limitCombiningMarks(_: string, baseChar: string, marks: string): string {
  if (baseChar.trim() === '') return baseChar
  const max = COMBINING_MARKS_MAX[STACKING.test(baseChar) ? 'stacking' : ACCENTED.test(baseChar) ? 'accented' : 'usual']
  const reduced = marks.replace(STACKED_MARKS, '$1').replace(/(.)\1{2,}/gu, '$1$1')
  return baseChar + [...reduced].slice(0, max).join('')
}

/**
 * Sanitises a short text: returns it on one line, trimmed and in NFC, without excess combining marks or invisible
 * characters that have no shaping effect. The result may be empty. Idempotent, and never throws.
 */
export function sanitizeText(text: string): string {
  const cleaned = text
    .replace(BLANKS, ' ')
    .replace(INVISIBLE, '$1')
    .replace(NORMALIZABLE, part => part.normalize('NFC'))
    .replace(/(^|\P{M})([\p{M}\p{Join_Control}]+)/gu, limitCombiningMarks)
    .trim()
  // Repeat until stable: a removed character may have been the context that allowed a joiner.
  return cleaned === text ? text : sanitizeText(cleaned)
}

/** A flag, an emoji of up to four parts, or any other character, together with its marks and joiners. */
const CHARACTER =
  /(?:\p{RI}{2}|(?:\p{ExtPict}[\ufe0f\p{Emoji_Modifier}]?\u200d){0,3}\p{ExtPict}\p{Emoji_Modifier}?|.)[\p{M}\p{Cf}]*/gu

/**
 * Splits sanitised text into user-perceived characters. These are the grapheme clusters of UAX #29, except that each
 * consonant of a conjunct counts separately, which bounds the size of a character.
 */
export const splitCharacters = (text: string): string[] => text.match(CHARACTER) ?? []
