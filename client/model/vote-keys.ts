// The keys that choose the options of a vote. A key must not look like an answer: beside the options 0, 1 and 2,
// the key 2 would vote for "1".

/** An option with more words is a sentence, which nobody takes for a key. */
const SHORT_OPTION_WORDS_MAX = 3

/** Returns a key for each option: digits, or letters if an option is a number. The letters avoid the names of nodes. */
export function voteKeysOf(options: readonly string[]): string[] {
  const short = options.filter(option => option.split(' ').length <= SHORT_OPTION_WORDS_MAX)
  const hasNumber = options.some(option => /^\d/.test(option)) || short.some(option => /\d/.test(option))
  const letters = short.some(option => /\b[A-E]\b/.test(option)) ? 'VWXYZ' : 'ABCDE'
  return options.map((_, index) => (hasNumber ? letters.charAt(index) : String(index + 1)))
}

/** Returns the index of the option that a key chooses, in either case, or -1. */
export const optionOfKey = (options: readonly string[], key: string): number =>
  voteKeysOf(options).indexOf(key.toUpperCase())
