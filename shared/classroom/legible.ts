/**
 * Typed text as others may be shown it: with all that its script needs, and without what hides, reorders or climbs over
 * other lines. The first page loads this, in old browsers too: so no `Intl.Segmenter`, and no tables.
 */

const scripts = (codes: string): string => `[${codes.replace(/(\w+) ?/g, '\\p{sc=$1}')}]`

/** Scripts, by ISO 15924, in which a joiner or a non-joiner is part of the spelling (UTS #39, 3.1.1.1). */
const JOINING = scripts('Arab Syrc Nkoo Adlm Mong Deva Beng Guru Gujr Orya Taml Telu Knda Mlym Sinh Khmr Mymr')
/** Characters without a shape of their own, in the places where they change that of their neighbours. */
const SHAPING = [
  String.raw`(?<=${JOINING}\p{M}*)[\u200c\u200d]`,
  // Variants of a Mongolian letter, and of an ideograph, as Japanese family names have them.
  String.raw`(?<=[\u1820-\u18aa])[\u180b-\u180f]`,
  String.raw`(?<=\p{sc=Han})\p{Variation_Selector}`,
  // Emoji (UTS #51): drawn in colour, on a key, several as one, the flag of a region.
  String.raw`(?<=\p{ExtPict})[\ufe0e\ufe0f]`,
  String.raw`(?<=[\d#*])\ufe0f(?=\u20e3)`,
  String.raw`(?<=\p{ExtPict}[\ufe0f\p{Emoji_Modifier}]?)\u200d(?=\p{ExtPict})`,
  String.raw`(?<=\u{1f3f4})[\u{e0061}-\u{e007a}]{5}\u{e007f}`,
]
/** Control, format, private, unassigned and ignorable characters. The group holds those that shape. */
const UNSEEN = new RegExp(String.raw`(${SHAPING.join('|')})|[\p{C}\p{Default_Ignorable_Code_Point}]`, 'gu')
/** Blanks, and what is blank to the eye: Hangul fillers, the empty Braille cell, the null notehead. */
const BLANKS = /[\p{White_Space}\u115f\u1160\u3164\uffa0\u2800\u{1d159}]+/gu

/** All but the compatibility ideographs: NFC would make the usual forms of those, and family names have the older. */
const COMPOSED = /[^\uf900-\ufaff\u{2f800}-\u{2fa1f}]+/gu

/** Scripts that write most of a syllable as marks, and those that put no more than accents on a letter. */
const STACKING = new RegExp(scripts('Mymr Tibt Lana'), 'u')
const ACCENTED = new RegExp(scripts('Latn Grek Cyrl Hani Hira Kana Hang Zyyy'), 'u')
/** Marks of one letter. A pointed Hebrew letter has up to five, the tallest stack of Tibetan eight. */
const MARKS_MAX = { accented: 2, usual: 5, stacking: 8 } as const
/** Marks of no script in particular, beyond the second: heaps are made of these. */
const HEAPED = /((?:[\u0300-\u036f]|[\u1ab0-\u1aff]|[\u1dc0-\u1dff]|[\u20d0-\u20ff]){2})\p{M}+/gu

function withoutHeap(_: string, letter: string, marks: string): string {
  if (letter.trim() === '') return letter
  const most = MARKS_MAX[STACKING.test(letter) ? 'stacking' : ACCENTED.test(letter) ? 'accented' : 'usual']
  const kept = marks.replace(HEAPED, '$1').replace(/(.)\1{2,}/gu, '$1$1')
  return letter + [...kept].slice(0, most).join('')
}

/**
 * A short text on one line, composed (NFC), without outer blanks, heaps of marks, and unseen characters that shape
 * nothing; '' when nothing is left. Cleaning it again changes nothing. Never throws.
 */
export function legible(text: string): string {
  const cleaned = text
    .replace(BLANKS, ' ')
    .replace(UNSEEN, '$1')
    .replace(COMPOSED, part => part.normalize('NFC'))
    .replace(/(^|\P{M})([\p{M}\p{Join_Control}]+)/gu, withoutHeap)
    .trim()
  // What went may have been the neighbour for which a joiner stayed.
  return cleaned === text ? text : legible(cleaned)
}

/** A flag, an emoji of up to four parts, or any other character; each with its marks and joiners. */
const CHARACTER =
  /(?:\p{RI}{2}|(?:\p{ExtPict}[\ufe0f\p{Emoji_Modifier}]?\u200d){0,3}\p{ExtPict}\p{Emoji_Modifier}?|.)[\p{M}\p{Cf}]*/gu

/**
 * The characters of a legible text as a reader counts them: the grapheme clusters of UAX #29, but each consonant of a
 * conjunct counts, so that no character grows without end.
 */
export const charactersOf = (text: string): string[] => text.match(CHARACTER) ?? []
