// Compares a typed name with a name on a list. The result only ranks suggestions: two people can have one name, and
// anybody can type it.

/**
 * From best to worst. `written`: equal as written, apart from case and spacing. `rearranged`: also, but with the family
 * name at the other end, or with the number that a class appends to a taken name. `folded`: equal without accents,
 * punctuation and word order. `partial`: one is a short form of the other.
 */
export const NAME_FITS = ['written', 'rearranged', 'folded', 'partial'] as const
export type NameFit = (typeof NAME_FITS)[number]

/** A name in the forms that `compareNames` needs. */
export interface ComparableName {
  written: string
  /** `written`, and the forms with the family name at the other end. */
  orders: readonly string[]
  /** `written` without an appended number. */
  unnumbered: string
  /** The words without accents: once with `ü` as `u`, and again if `ue` differs. They are sorted, longest first. */
  spellings: readonly (readonly string[])[]
}

/** Scripts that write the family name first, with no space after it. */
const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hangul}\p{scx=Hiragana}\p{scx=Katakana}]`
const UNSPACED_NAME = new RegExp(`^${UNSPACED}+$`, 'u')
const OPTIONAL_SPACE = new RegExp(`(?<=${UNSPACED}) (?=${UNSPACED})`, 'gu')

/** ASCII spellings of letters that Unicode does not decompose. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = { ß: 'ss', ø: 'o', æ: 'ae', œ: 'oe', ł: 'l', đ: 'd', ı: 'i' }
const DIGRAPHS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' }
/** A shorter prefix of a name is more often another name: Yu is not short for Yue. Initials are the exception. */
const PREFIX_LENGTH_MIN = 3

const collapseSpaces = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** Joins a given and a family name in the order of their script, and also in the other order. Either may be empty. */
export function joinName(given: string, family: string): { name: string; reversedName?: string } {
  const [first, last] = [collapseSpaces(given), collapseSpaces(family)]
  if (first === '' || last === '') return { name: first + last }
  return UNSPACED_NAME.test(first + last)
    ? { name: last + first, reversedName: first + last }
    : { name: `${first} ${last}`, reversedName: `${last} ${first}` }
}

function foldedWords(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    // Only accents: in Indic scripts and Thai, the combining marks are the vowels.
    .replace(/[\u0300-\u036f]|[\u0591-\u05c7]|[\u064b-\u065f]|['’]/g, '')
    .normalize('NFC')
    .replace(/./gu, char => PLAIN_LETTERS[char] ?? char)
  return plain.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
}

/** Prepares a name for `compareNames`. `García, Ana` is read as Ana García. */
export function toComparable({ name, reversedName }: { name: string; reversedName?: string }): ComparableName {
  const normalize = (text: string): string =>
    collapseSpaces(text.normalize('NFC').toLowerCase().replaceAll('’', "'")).replace(OPTIONAL_SPACE, '')
  const [, base = name, number = ''] = /^(.+?)( \d{1,3})?$/su.exec(name) ?? []
  const [beforeComma = '', ...afterComma] = base.split(',')
  const joined = joinName(afterComma.join(' '), beforeComma)
  const unnumbered = normalize(joined.name)
  const written = unnumbered + number
  const reversed = reversedName ?? joined.reversedName
  return {
    written,
    orders: reversed === undefined ? [written] : [written, normalize(reversed)],
    unnumbered,
    spellings: [...new Set([unnumbered, unnumbered.replace(/./gu, char => DIGRAPHS[char] ?? char)])].map(spelling =>
      foldedWords(spelling).toSorted((a, b) => b.length - a.length || (a < b ? -1 : 1)),
    ),
  }
}

/** Tests whether each of `short` is, or begins, a different word of `full`, and one is complete: `Ana G`. */
function isShortFormOf(short: readonly string[], full: readonly string[]): boolean {
  if (short.length > full.length) return false
  const remaining = [...full]
  for (const word of short) {
    const canBePrefix = word.length === 1 || word.length >= PREFIX_LENGTH_MIN
    const index = remaining.includes(word)
      ? remaining.indexOf(word)
      : remaining.findIndex(other => canBePrefix && other.startsWith(word))
    if (index < 0) return false
    remaining.splice(index, 1)
  }
  return short.some(word => full.includes(word))
}

/** Returns the forms and words of a name. Two names that fit have at least one of them in common. */
export const searchTermsOf = ({ orders, unnumbered, spellings }: ComparableName): Set<string> =>
  new Set([...orders, unnumbered, ...spellings.flat()])

/** Returns how well a typed name fits a listed one, or null if it does not. */
export function compareNames(typed: ComparableName, listed: ComparableName): NameFit | null {
  if (typed.written === listed.written) return 'written'
  if (
    typed.orders.some(form => listed.orders.includes(form)) ||
    listed.orders.includes(typed.unnumbered) ||
    typed.orders.includes(listed.unnumbered)
  )
    return 'rearranged'
  // `Student 1` is not a spelling of `Student 2`.
  if (typed.written !== typed.unnumbered && listed.written !== listed.unnumbered) return null
  const anySpelling = (test: (a: readonly string[], b: readonly string[]) => boolean): boolean =>
    typed.spellings.some(a => listed.spellings.some(b => test(a, b)))
  if (anySpelling((a, b) => a.length > 0 && a.length === b.length && a.every((word, index) => word === b[index])))
    return 'folded'
  return anySpelling((a, b) => isShortFormOf(a, b) || (b.length > 1 && isShortFormOf(b, a))) ? 'partial' : null
}
