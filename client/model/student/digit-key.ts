/**
 * The figure that a key stands for, from 1 to 9; null for another key. By place as well as by character: on a French
 * keyboard the figures want Shift.
 */
export function figureOf({ code, key }: Pick<KeyboardEvent, 'code' | 'key'>): number | null {
  const figure = /^(?:Digit|Numpad)([1-9])$/.exec(code)?.[1] ?? (/^[1-9]$/.test(key) ? key : undefined)
  return figure === undefined ? null : Number(figure)
}

/**
 * A key's name, as `event.key` has it. On a Russian or a Greek keyboard, letters are the Latin ones of their places.
 */
export function latinKey({ code, key, shiftKey }: Pick<KeyboardEvent, 'code' | 'key' | 'shiftKey'>): string {
  const letter = /^Key([A-Z])$/.exec(code)?.[1]
  if (letter === undefined || !/^(?!\p{sc=Latin})[\p{L}\p{M}]/u.test(key)) return key
  return shiftKey ? letter : letter.toLowerCase()
}
