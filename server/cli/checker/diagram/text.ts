/** An upper bound on the average character width in common fonts, as a fraction of the font size. */
const CHAR_WIDTH = 0.6
const CHAR_WIDTH_MONO = 0.61

export const estimateTextWidth = (text: string, size: number, mono = false): number =>
  text.length * size * (mono ? CHAR_WIDTH_MONO : CHAR_WIDTH)

/**
 * Escapes text for an SVG element or attribute. Characters that XML forbids, and control and formatting characters such
 * as bidirectional overrides, become `?`.
 */
export function escapeXml(text: string): string {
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
export function truncateToWidth(text: string, width: number, size: number, mono = false): string {
  if (estimateTextWidth(text, size, mono) <= width) return text
  const charsMax = Math.floor(width / (size * (mono ? CHAR_WIDTH_MONO : CHAR_WIDTH))) - 1
  return charsMax < 2 ? '' : `${Array.from(text).slice(0, charsMax).join('')}…`
}

/** Wraps text to `width`. Text beyond `linesMax` lines is truncated. */
export function wrapText(text: string, width: number, size: number, linesMax: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const token of text.split(/\s+/)) {
    const longer = line === '' ? token : `${line} ${token}`
    if (estimateTextWidth(longer, size) <= width) line = longer
    else {
      if (line !== '') lines.push(line)
      line = truncateToWidth(token, width, size)
    }
  }
  if (line !== '') lines.push(line)
  if (lines.length <= linesMax) return lines
  const visible = lines.slice(0, linesMax)
  return [
    ...visible.slice(0, -1),
    truncateToWidth(`${visible.at(-1) ?? ''} ${lines[linesMax] ?? ''} more`, width, size),
  ]
}

/** Formats a coordinate with at most one decimal. */
export const formatCoordinate = (value: number): string => String(Math.round(value * 10) / 10)
