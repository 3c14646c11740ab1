/** The default of the browser's font size setting. */
const DEFAULT_FONT_PX = 16

/** Converts px at the default font size to a CSS length that follows the browser's font size setting. */
export const toRem = (lengthPx: number): string => `${lengthPx / DEFAULT_FONT_PX}rem`

/** Returns the browser's font size setting as a multiple of its default. */
export const readFontScale = (): number =>
  Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / DEFAULT_FONT_PX
