/** The default of the browser's font size setting. */
const DEFAULT_FONT_PX = 16

/** Converts px at the default font size to a CSS length that follows the browser's font size setting. */
export const toRem = (lengthPx: number): string => `${lengthPx / DEFAULT_FONT_PX}rem`
