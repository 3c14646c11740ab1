// The only module that reads which key was pressed, so that every shortcut works on every keyboard layout.

type KeyPress = Pick<KeyboardEvent, 'code' | 'key'> &
  Partial<Pick<KeyboardEvent, 'shiftKey' | 'isComposing' | 'keyCode' | 'getModifierState'>>

/** The key code of a press that an input method handled. Safari sends it after the composition has ended. */
const INPUT_METHOD_KEY_CODE = 229

/** What an English keyboard types, without and with Shift, where other alphabets have further letters. */
const PUNCTUATION: { readonly [code: string]: string } = {
  Comma: ',<',
  Period: '.>',
  BracketLeft: '[{',
  BracketRight: ']}',
}

/**
 * Returns the key as `event.key` would name it on an English keyboard, or '' if the press belongs to an input method.
 * The digit row is read by position, because a French keyboard needs Shift for digits. So are the letters of non-Latin
 * layouts such as Russian or Greek.
 */
export function readKey(event: KeyPress): string {
  const { code, key, shiftKey = false } = event
  if (event.isComposing === true || event.keyCode === INPUT_METHOD_KEY_CODE) return ''
  if (event.getModifierState?.('AltGraph') === true) return key
  if (code.startsWith('Digit') && !shiftKey) return code.slice(-1)
  // The French minus is in the digit row, so the key at the English position stands in for it.
  if (code === 'Minus' && key === ')') return '-'
  if (!/^(?!\p{sc=Latin})[\p{L}\p{M}]/u.test(key)) return key
  if (code.startsWith('Key')) return shiftKey ? code.slice(-1) : code.slice(-1).toLowerCase()
  return PUNCTUATION[code]?.[Number(shiftKey)] ?? key
}

/** Returns the key as `readKey` does, but in lower case, and disregards Shift and Num Lock on the keys for digits. */
export function shortcutOf(event: KeyPress): string {
  const key = readKey(event)
  return key === '' ? '' : (/^(?:Digit|Numpad)(\d)$/.exec(event.code)?.[1] ?? key.toLowerCase())
}

/** Returns the digit (1 to 9) of a key, or null. */
export function digitOf(event: KeyPress): number | null {
  const digit = shortcutOf(event)
  return /^[1-9]$/.test(digit) ? Number(digit) : null
}

/** Returns 1 for the right and down arrows, -1 for the left and up arrows, and 0 for any other key. */
export function arrowDirectionOf(event: KeyPress): -1 | 0 | 1 {
  const key = readKey(event)
  return key === 'ArrowRight' || key === 'ArrowDown' ? 1 : key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 0
}
