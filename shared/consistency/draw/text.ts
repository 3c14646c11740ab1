/** An upper bound on the average character width in common fonts, as a fraction of the font size. */
const WIDE = 0.6
const WIDE_MONO = 0.61

export const widthOf = (text: string, size: number, mono = false): number =>
  text.length * size * (mono ? WIDE_MONO : WIDE)

/**
 * Escapes text for an SVG element or attribute. Characters that XML forbids, and control and formatting characters such
 * as bidirectional overrides, become `?`.
 */
export function escaped(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu, '?')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;')
}

/**
 * Truncates text with an ellipsis to fit `width`. Returns an empty string if fewer than two characters would remain.
 */
export function cut(text: string, width: number, size: number, mono = false): string {
  if (widthOf(text, size, mono) <= width) return text
  const room = Math.floor(width / (size * (mono ? WIDE_MONO : WIDE))) - 1
  return room < 2 ? '' : `${Array.from(text).slice(0, room).join('')}…`
}

/** Wraps text to `width`. Text beyond `linesMax` lines is truncated. */
export function wrapped(text: string, width: number, size: number, linesMax: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/\s+/)) {
    const longer = line === '' ? word : `${line} ${word}`
    if (widthOf(longer, size) <= width) line = longer
    else {
      if (line !== '') lines.push(line)
      line = cut(word, width, size)
    }
  }
  if (line !== '') lines.push(line)
  if (lines.length <= linesMax) return lines
  const shown = lines.slice(0, linesMax)
  return [...shown.slice(0, -1), cut(`${shown.at(-1) ?? ''} ${lines[linesMax] ?? ''} more`, width, size)]
}
