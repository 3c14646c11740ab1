// Tells a key from a random generator from one that a person chose. A chosen key may be guessable, so after too many
// wrong guesses even the right one has to be refused. A generated key needs no such lockout, which a stranger at the
// same address could provoke.
//
// A key counts as generated if it has the exact form of a generator's output, and none of the patterns that people
// produce. About 1 in 50,000 of the shortest random keys shows such a pattern by chance, and about 1 in a million
// of the longer ones. The server logs that as it starts. No test can tell the hash of a password from a random key.

/** At least 96 bits, as from `openssl rand -hex 12`. */
const HEX = /^(?:[\da-f]{24,}|[\dA-F]{24,})$/
/** Exactly 256 bits, as from `openssl rand -base64 32` and Render. Without a fixed length, phrases would match. */
const BASE64 = /^[\dA-Za-z+/]{42}[AEIMQUYcgkosw048]=$/

const countMatches = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Returns whether a part of the key recurs, or it has a sequence such as `12345678`, or is mostly like `aabc321`. */
function isRepetitive(key: string): boolean {
  const steps = Array.from(key.slice(1), (_, index) => key.charCodeAt(index + 1) - key.charCodeAt(index))
  const hasSequence = steps.slice(6).some((last, index) => steps.slice(index, index + 6).every(step => step === last))
  return /(.{8}).*\1/.test(key) || hasSequence || steps.filter(step => Math.abs(step) <= 1).length > 0.7 * steps.length
}

/** Returns whether the key is the encoding of a text. */
const encodesText = (key: string, encoding: 'hex' | 'base64'): boolean =>
  /^[ -~\n]+$/.test(Buffer.from(key, encoding).toString('latin1'))

/** Returns whether a key comes from a random generator, so that it cannot be guessed. */
export function isGeneratedKey(key: string): boolean {
  // Dates and telephone numbers have no letters, and words such as `decaf` have no digits.
  if (HEX.test(key)) return /\d/.test(key) && /\D/.test(key) && !isRepetitive(key) && !encodesText(key, 'hex')
  // In a phrase, most letters have the same case.
  const isPhrase = Math.max(countMatches(key, /[a-z]/g), countMatches(key, /[A-Z]/g)) > 0.77 * key.length
  return BASE64.test(key) && !isPhrase && !isRepetitive(key) && !encodesText(key, 'base64')
}
