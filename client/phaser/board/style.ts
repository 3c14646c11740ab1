// The measures that a board's SVG picture and its Phaser textures share, so that the two look alike.

export const DASH_ARRAYS = { dashed: [7, 6], dotted: [0.1, 7] } as const

/** The side of the square that repeats in the `dots` and `hatch` fills. */
export const TILE_PX = 9
export const DOT_RADIUS_PX = 1.35
export const HATCH = { widthPx: 2, opacity: 0.6 } as const

/** `baselineOffset` is the distance from the middle of a line to its baseline, as a fraction of the font size. */
export const TEXT = { weight: 420, boldWeight: 750, baselineOffset: 0.35 } as const
