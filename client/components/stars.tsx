import { texts as resultText } from '#text/results'

/** The outline of a star in a square of 20 units. */
export const STAR_PATH = 'M10 1.8l2.5 5.4 5.9.7-4.4 4 1.2 5.9-5.2-3-5.2 3 1.2-5.9-4.4-4 5.9-.7z'

/** Shows a round's stars at the current font size. An earned star is filled, and the others are outlined. */
export function Stars({ stars }: { stars: number }) {
  return (
    <svg class="stars" viewBox="0 0 60 20" role="img" aria-label={resultText.stars({ stars })}>
      {[0, 1, 2].map(index => (
        <path d={STAR_PATH} transform={`translate(${20 * index})`} fill={index < stars ? 'currentColor' : 'none'} />
      ))}
    </svg>
  )
}
