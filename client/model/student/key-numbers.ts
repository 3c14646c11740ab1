import type { Choice, KeyNumbers } from './desk.ts'

/** Never more than six keys at once. */
export const KEYS_MAX = 6

/**
 * The numbers that each part of the screen takes, the most wanted first. With two keys in each part they stand in
 * reading order, and they are the same on every laptop of a class.
 */
const WANTED = { letter: [1, 2, 3, 4, 5, 6], request: [3, 4, 2, 5, 1, 6], dock: [6, 5, 4, 3, 2, 1] }

/**
 * A number for each key on the screen, by its verb. A verb keeps the number that it had `before`: a card that comes
 * late does not move Lead. Keys beyond `KEYS_MAX` get none.
 */
export function numberKeys(
  shown: { readonly [part in keyof typeof WANTED]: readonly Pick<Choice, 'verb'>[] },
  before: KeyNumbers,
): KeyNumbers {
  const numbers = new Map<string, number>()
  for (const { verb } of Object.values(shown).flat()) {
    const kept = before[verb]
    if (kept !== undefined) numbers.set(verb, kept)
  }
  for (const part of ['dock', 'letter', 'request'] as const) {
    const taken = new Set(numbers.values()),
      fresh = shown[part].filter(({ verb }) => !numbers.has(verb)),
      free = WANTED[part].filter(number => !taken.has(number)).slice(0, fresh.length)
    free.sort((a, b) => a - b)
    for (const { verb } of fresh) {
      const number = free.shift()
      if (number !== undefined) numbers.set(verb, number)
    }
  }
  return Object.fromEntries(numbers)
}
