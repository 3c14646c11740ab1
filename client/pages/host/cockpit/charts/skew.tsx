import { formatSeconds } from '#shared/i18n/format.ts'
import { texts as all } from '../../../../texts/cockpit.ts'

const texts = all.metrics
/** Extent of the axis on each side of zero. */
const skewReachS = 5
/** Clocks closer than this fraction of the axis share one label. */
const skewNearShare = 0.09

interface SkewGroup {
  label: string
  shares: number[]
}

/** Plots all clock offsets on one axis, with true time in the middle. */
export function Skew({ nodes, offsetsMs }: { nodes: readonly string[]; offsetsMs: readonly number[] }) {
  const spreadMs = Math.max(...offsetsMs) - Math.min(...offsetsMs)
  const places = nodes
    .map((node, at) => ({
      node,
      share: 0.5 + Math.max(-1, Math.min(1, (offsetsMs[at] ?? 0) / 1_000 / skewReachS)) * 0.46,
    }))
    .toSorted((a, b) => a.share - b.share)
  const groups: SkewGroup[] = []
  for (const { node, share } of places) {
    const last = groups.at(-1)
    if (last !== undefined && share - (last.shares.at(-1) ?? 0) < skewNearShare) {
      last.label += node
      last.shares.push(share)
    } else groups.push({ label: node, shares: [share] })
  }
  return (
    <div class="chart-cell">
      <h3>
        <span>{texts.skew}</span>
        <b>{formatSeconds(spreadMs, 'tenths')}</b>
      </h3>
      <div
        class="chart-skew"
        role="img"
        aria-label={texts.perNode(
          texts.skew,
          nodes.map((node, at) => `${node} ${formatSeconds(offsetsMs[at] ?? 0, 'tenths')}`).join(', '),
        )}
      >
        {groups.map(({ label, shares }) => (
          <b key={label} style={{ left: `${(((shares[0] ?? 0) + (shares.at(-1) ?? 0)) / 2) * 100}%` }}>
            {label}
          </b>
        ))}
        {places.map(({ node, share }) => (
          <span key={node} style={{ left: `${share * 100}%` }} />
        ))}
        <i>−{skewReachS}</i>
        <i>0</i>
        <i>+{skewReachS}</i>
      </div>
    </div>
  )
}
