/** `$$…$$`, or `\[…\]` unless it only escapes the brackets of a reference such as [1]. */
export const DISPLAY_FORMULA = /\$\$[^]+?\$\$|\\\[(?!\w+\\\])[^]+?\\\]/

/**
 * `$…$` or `\(…\)`. As in Pandoc, no space may be just inside a dollar sign, and no digit may follow the second one, so
 * "$5 and $10" is no formula. Nor is "5$, 10$".
 */
const INLINE_FORMULA = /\$(?![\s,.;/)])(?:\\.|[^$\\`\n])+(?<!\s)\$(?!\d)|\\\(.+?\\\)/

/** Matches TeX in an instructor's text, with its delimiters. */
export const FORMULA = new RegExp(`${DISPLAY_FORMULA.source}|${INLINE_FORMULA.source}`)

/** Takes the delimiters off a match of `FORMULA`. */
export function parseFormula(formula: string): { tex: string; isDisplay: boolean } {
  const isDisplay = formula.startsWith('$$') || formula.startsWith('\\[')
  const delimiterLength = isDisplay || formula.startsWith('\\(') ? 2 : 1
  return { tex: formula.slice(delimiterLength, -delimiterLength), isDisplay }
}
