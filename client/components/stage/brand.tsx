import { toRem } from '../../style/rem.ts'

/** The logo is a node's ring torn in two along these points, with the right half displaced. */
const TEAR_POINTS = '19,-2 15.5,8 20,13 12.5,19.5 17,24 13,34'

export function Logo({ sizePx = 28 }: { sizePx?: number }) {
  return (
    <svg class="mark" width={sizePx} height={sizePx} viewBox="0 0 32 32" aria-hidden="true">
      <clipPath id="mark-left">
        <polygon points={`-4,-4 ${TEAR_POINTS} -4,36`} />
      </clipPath>
      <clipPath id="mark-right">
        <polygon points={`36,-4 ${TEAR_POINTS} 36,36`} />
      </clipPath>
      <g clip-path="url(#mark-left)" fill="none">
        <circle cx="15" cy="15.5" r="10.5" stroke="var(--packet-edge)" stroke-width="8.4" />
        <circle cx="15" cy="15.5" r="10.5" stroke="var(--accent)" stroke-width="6" />
      </g>
      <g transform="translate(2.6 2.2)">
        <g clip-path="url(#mark-right)">
          <circle cx="15" cy="15.5" r="10.5" fill="none" stroke="var(--ink)" stroke-width="6" />
        </g>
      </g>
    </svg>
  )
}

export interface WordmarkProps {
  sizePx?: number
}

/** The logo with the product name on two baselines. `sizePx` is the logo's height. */
export function Wordmark({ sizePx = 30 }: WordmarkProps) {
  return (
    <span class="wordmark" role="img" aria-label="Netsplit" style={{ fontSize: toRem(sizePx * 0.8) }}>
      <Logo sizePx={sizePx} />
      <span class="wordmark-text" aria-hidden="true">
        <b>net</b>
        <b>split</b>
      </span>
    </span>
  )
}
