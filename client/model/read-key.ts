/**
 * Returns the digit (1 to 9) of a key, or null. Matches by position as well as by character, because a French keyboard
 * needs Shift for digits.
 */
export function digitOf({ code, key }: Pick<KeyboardEvent, 'code' | 'key'>): number | null {
  const digit = /^(?:Digit|Numpad)([1-9])$/.exec(code)?.[1] ?? (/^[1-9]$/.test(key) ? key : undefined)
  return digit === undefined ? null : Number(digit)
}

/**
 * Returns `event.key`, mapping letters of non-Latin layouts such as Russian or Greek to the Latin letter at that
 * position.
 */
export function latinKey({ code, key, shiftKey }: Pick<KeyboardEvent, 'code' | 'key' | 'shiftKey'>): string {
  const char = /^Key([A-Z])$/.exec(code)?.[1]
  if (char === undefined || !/^(?!\p{sc=Latin})[\p{L}\p{M}]/u.test(key)) return key
  return shiftKey ? char : char.toLowerCase()
}
